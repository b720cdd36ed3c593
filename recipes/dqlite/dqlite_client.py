# A client for dqlite-demo, which answers 200 to everything and puts errors into the body.
#     dqlite_client.py ADDRESS    lists need the trigger of lists.sh
import contextlib
import sys
from typing import Any, List

from clio_client import Connection, Refused, Unknown, serve, value_of


class Client:
    def write(self, key: str, value: int) -> None:
        answer = self.ask("PUT", key, str(value))
        if answer != "done":
            raise Unknown(answer)

    def read(self, key: str) -> Any:
        answer = self.ask("GET", key)
        if "no rows in result set" in answer:
            return None
        if answer.startswith("Error: "):
            raise Refused(answer)
        return value_of(answer)

    def append(self, key: str, value: int) -> None:
        self.write("list-" + key, value)

    def read_list(self, key: str) -> List[Any]:
        found = self.read("list-" + key)
        return [] if found is None else [value_of(item) for item in str(found).split(",")]

    def ask(self, method: str, key: str, body: str = "") -> str:
        try:
            server = Connection(sys.argv[1])
        except OSError as error:
            raise Refused(error)
        with contextlib.closing(server):
            server.send(f"{method} /{key} HTTP/1.0\r\nContent-Length: {len(body)}\r\n\r\n{body}")
            while server.line():
                pass
            return server.line()


serve(Client)
