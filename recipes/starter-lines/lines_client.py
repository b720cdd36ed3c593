# A client for a server that answers each line with a line.
#     lines_client.py HOST:PORT
import sys
from typing import Any, List

from clio_client import Connection, Refused, Unknown, serve, value_of


class Client:
    def __init__(self) -> None:
        self.server = Connection(sys.argv[1])
        # EDIT: if your server greets, read that here with self.server.line(). If it wants a login, send it.

    # EDIT: how your server writes a key.
    def write(self, key: str, value: int) -> None:
        self.update(f"SET {key} {value}")

    # EDIT: how it reads one. Return None if the key is missing, and otherwise the number that was written.
    def read(self, key: str) -> Any:
        answer = self.ask(f"GET {key}")
        if answer == "MISSING":
            return None
        if not answer.startswith("VALUE "):
            raise Unknown(answer)
        return value_of(answer[len("VALUE "):])

    # EDIT: how it appends to a list, and reads one. Delete both methods if it cannot append in one atomic step.
    def append(self, key: str, value: int) -> None:
        self.update(f"APPEND {key} {value}")

    def read_list(self, key: str) -> List[Any]:
        found = self.read(key)
        return [] if found is None else [value_of(item) for item in str(found).split()]

    # If it has compare-and-set, add cas(self, key, expected, value), which returns True or False.

    def update(self, line: str) -> None:
        answer = self.ask(line)
        if answer.startswith("REFUSED"):  # EDIT: the answers after which the update has certainly not happened
            raise Refused(answer)
        if answer != "OK":
            raise Unknown(answer)

    def ask(self, line: str) -> str:
        self.server.send(line + "\n")
        return self.server.line()


serve(Client)
