# A Clio client for a TCP server whose requests and responses are single lines of text.
#     lines_client.py HOST:PORT
import sys
from typing import Any, List

from clio_client import Connection, Refused, Unknown, serve, value_of


class Client:
    def __init__(self) -> None:
        self.server = Connection(sys.argv[1])
        # EDIT: if your server sends a greeting, read it here with self.server.line(). Then log in, if necessary.

    # EDIT: send your server's request for writing a key.
    def write(self, key: str, value: int) -> None:
        self.update(f"SET {key} {value}")

    # EDIT: send the request for reading a key. Return the number that was written, or None if the key is missing.
    def read(self, key: str) -> Any:
        answer = self.ask(f"GET {key}")
        if answer == "MISSING":
            return None
        if not answer.startswith("VALUE "):
            raise Unknown(answer)
        return value_of(answer[len("VALUE "):])

    # EDIT: append to a list, and read a list. Delete both methods if your server cannot append atomically.
    def append(self, key: str, value: int) -> None:
        self.update(f"APPEND {key} {value}")

    def read_list(self, key: str) -> List[Any]:
        found = self.read(key)
        return [] if found is None else [value_of(item) for item in str(found).split()]

    # If your server supports compare-and-set, add cas(self, key, expected, value), which returns True or False.

    def update(self, line: str) -> None:
        answer = self.ask(line)
        if answer.startswith("REFUSED"):  # EDIT: match only responses that guarantee that the update had no effect
            raise Refused(answer)
        if answer != "OK":
            raise Unknown(answer)

    def ask(self, line: str) -> str:
        self.server.send(line + "\n")
        return self.server.line()


serve(Client)
