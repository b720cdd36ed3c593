"""n0 takes the appends to a list, and passes them on to n1. That applies them after DELAY seconds.

    late_replica.py server ID PORTS DELAY
    late_replica.py client ID PORTS MOVES

Reads go to n1. With MOVES `idle`, a client moves on to n0 after two idle seconds, and with `for-good` every client does after five seconds
of the run. With `proxy`, they go to n0, which forwards them to n1 during the first five seconds. With `pool`, it does so in every
second period of ten seconds.
"""
import json
import socket
import sys
import time

role, me, ports, setting = sys.argv[1], int(sys.argv[2]), [int(port) for port in sys.argv[3].split(",")], sys.argv[4]
UPTIME_AT_START = 1000
updates = []


def age():
    return time.monotonic() - UPTIME_AT_START


def ask(node, request):
    with socket.create_connection(("127.0.0.1", ports[node]), 1) as link:
        link.sendall(json.dumps(request).encode() + b"\n")
        return json.loads(link.makefile().readline())


def serve(request):
    if request["op"] == "append":
        updates.append((age() + me * float(setting), request["value"]))
        return ask(1, request) if me == 0 else {}
    if me == 0 and {"proxy": age() < 5, "pool": age() % 20 < 10}.get(request["moves"]):
        return ask(1, request)
    return {"value": [value for due, value in updates if due <= age()]} if request["op"] == "read" else {}


if role == "server":
    listener = socket.create_server(("127.0.0.1", ports[me]))
    while True:
        with listener.accept()[0] as client:
            client.sendall(json.dumps(serve(json.loads(client.makefile().readline()))).encode() + b"\n")

reads_at, used = int(setting in ("idle", "for-good")), age()
for line in sys.stdin:
    request = json.loads(line)
    if age() > (5 if setting == "for-good" else used + 2):
        reads_at = 0
    used = age()
    answer = ask(reads_at if request["op"] == "read" else 0, {**request, "moves": setting})
    print(json.dumps({"id": request["id"], "status": "ok", **answer}), flush=True)
