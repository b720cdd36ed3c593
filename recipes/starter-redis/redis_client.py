# A Clio client for a server that uses the Redis protocol.
#     redis_client.py HOST:PORT
import sys
from typing import Any, List, Optional

from clio_client import Connection, Refused, Unknown, serve, value_of

CAS = "if (redis.call('get', KEYS[1]) or '') ~= ARGV[1] then return 0 end redis.call('set', KEYS[1], ARGV[2]) return 1"
# EDIT: list only errors that guarantee that the command had no effect.
REFUSALS = ("READONLY", "LOADING", "MOVED", "NOAUTH", "ERR unknown command")


class Client:
    def __init__(self) -> None:
        self.server = Connection(sys.argv[1])

    # EDIT: use your server's commands. Delete cas if your server does not support compare-and-set.
    def write(self, key: str, value: int) -> None:
        self.ask("SET", key, value)

    def read(self, key: str) -> Any:
        return value_of(self.ask("GET", key))

    def cas(self, key: str, expected: Optional[int], value: int) -> bool:
        return bool(self.ask("EVAL", CAS, 1, key, "" if expected is None else expected, value))

    # EDIT: append to a list, and read a list. Delete both methods if your server cannot append atomically.
    def append(self, key: str, value: int) -> None:
        self.ask("RPUSH", key, value)

    def read_list(self, key: str) -> List[Any]:
        return [value_of(item) for item in self.ask("LRANGE", key, 0, -1)]

    def ask(self, *command: object) -> Any:
        try:
            return self.server.redis(*command)
        except Unknown as error:
            raise Refused(error) if str(error).startswith(REFUSALS) else error


serve(Client)
