# A client for `clio record --client` that asks a Redis server, with nothing but Python (docs/clients.md).
#     clio record --client 'python3 docs/examples/redis_client.py localhost 6379' --cas-ratio 0.3 -o run.jsonl
import io
import json
import socket
import sys
from typing import Any

CAS = "if (redis.call('get', KEYS[1]) or '') ~= ARGV[1] then return 0 end redis.call('set', KEYS[1], ARGV[2]) return 1"


class Refused(Exception):
    """The server has answered that it did not do it."""


def call(server: io.BufferedIOBase, *command: object) -> Any:
    """Sends a command and returns its reply. OSError is indefinite: the server may have carried it out."""
    words = [str(word).encode() for word in command]
    server.write(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words))
    server.flush()
    reply = server.readline()
    if not reply:
        raise ConnectionError("the server has closed the connection")
    kind, rest = reply[:1], reply[1:].strip()
    if kind == b"-":
        raise Refused(rest.decode())
    if kind == b"$":
        return None if rest == b"-1" else server.read(int(rest) + 2)[:-2].decode()
    return int(rest) if kind == b":" else rest.decode()


def ask(server: io.BufferedIOBase, request: dict[str, Any]) -> dict[str, Any]:
    if request["op"] == "read":
        found = call(server, "GET", request["key"])
        return {"value": None if found is None else int(found)}
    if request["op"] == "write":
        call(server, "SET", request["key"], request["value"])
        return {}
    expected = "" if request["expected"] is None else request["expected"]
    return {"success": call(server, "EVAL", CAS, 1, request["key"], expected, request["value"]) == 1}


server = None
for line in sys.stdin:
    request = json.loads(line)
    answer = {"id": request["id"], "status": "ok"}
    try:
        server = server or socket.create_connection((sys.argv[1], int(sys.argv[2])), timeout=1).makefile("rwb")
        try:
            answer.update(ask(server, request))
        except OSError as error:  # a time-out, a broken connection: it may have happened, or may yet happen
            answer.update(status="unknown", why=str(error))
            server = None
    except (OSError, Refused) as error:  # no connection, so nothing was sent; or the server said no
        answer.update(status="fail", why=str(error))
    print(json.dumps(answer), flush=True)
