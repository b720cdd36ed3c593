# A client for store.go. It stays with a node until that refuses or is silent, and then asks the next.
#     raft_client.py ADDRESSES
import itertools
import json
import sys
from typing import Any, Optional

from clio_client import Connection, Refused, Unknown, serve

ADDRESSES = sys.argv[1].split(",")
TURNS = itertools.cycle(ADDRESSES)


class Client:
    def __init__(self) -> None:
        self.node: Optional[Connection] = None

    def read(self, key: str) -> Any:
        return next(iter(self.read_list(key)), None)

    def read_list(self, key: str) -> Any:
        return self.ask(op="read", key=key)

    def write(self, key: str, value: int) -> None:
        self.ask(op="write", key=key, value=value)

    def append(self, key: str, value: int) -> None:
        self.ask(op="append", key=key, value=value)

    def cas(self, key: str, expected: Optional[int], value: int) -> Any:
        return self.ask(op="cas", key=key, expected=expected, value=value)

    def ask(self, **request: object) -> Any:
        for _ in ADDRESSES:
            try:
                self.node = self.node or Connection(next(TURNS))
            except OSError:
                continue
            self.node.send(json.dumps(request) + "\n")
            reply = json.loads(self.node.line())
            if "unknown" in reply:
                raise Unknown(reply["unknown"])
            if "refused" not in reply:
                return reply["result"]
            self.close()
        raise Refused("no node leads")

    def close(self) -> None:
        if self.node:
            self.node.close()
        self.node = None


serve(Client, timeout=0.5)
