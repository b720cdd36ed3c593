# A client for pysyncobj_node.py. It asks one node, which passes the request on to the leader.
#     pysyncobj_client.py ADDRESS
import json
import sys
from typing import Any

from clio_client import Connection, Unknown, serve


class Client(Connection):
    def __init__(self) -> None:
        super().__init__(sys.argv[1])

    def read(self, key: str) -> Any:
        return self.ask("read", key)

    def read_list(self, key: str) -> Any:
        return self.read(key) or []

    def write(self, key: str, value: int) -> None:
        self.ask("write", key, value)

    def append(self, key: str, value: int) -> None:
        self.ask("append", key, value)

    def cas(self, key: str, expected: Any, value: int) -> Any:
        return self.ask("cas", key, expected, value)

    def ask(self, *request: object) -> Any:
        self.send(json.dumps(request) + "\n")
        reply = json.loads(self.line())
        if "error" in reply:
            raise Unknown(f"FAIL_REASON {reply['error']}")
        return reply["result"]


serve(Client, timeout=1.5)
