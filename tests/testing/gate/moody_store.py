"""A store of registers and locks that passes requests on to its first node.

    python3 -S moody_store.py server PORT PORTS [FLAW...]
    python3 -S moody_store.py client PORTS

Flaws: `always-swaps` never compares, `dies-of-cas` exits over one, `needs-all` changes nothing while a node is away,
`first-only` refuses everything at the other nodes, `stays-locked` answers no release after it has granted a lock.
`conflicts` refuses every put of a versioned register, and `swaps-in-secret` says fail to a cas that writes.
With `alone`, each node serves by itself.
"""

import json
import os
import socket
import sys
import threading

flaws = sys.argv[4:]
keys = {}
turn = threading.Lock()


def ask(port, request, patience):
    with socket.create_connection(("127.0.0.1", port), patience) as link:
        link.sendall(json.dumps(request).encode() + b"\n")
        return json.loads(link.makefile().readline())


def update(request, ports):
    op, key = request["op"], request["key"]
    if op == "cas" and "dies-of-cas" in flaws:
        os._exit(7)
    if op == "cas" and keys.get(key) != request["expected"] and "always-swaps" not in flaws:
        return {"status": "ok", "success": False}
    if op == "put" and "conflicts" in flaws:
        return {"status": "ok", "result": "conflict"}
    if op == "acquire" and keys.get(key) is not None:
        return {"status": "fail", "why": "held"}
    if op == "append" or (op == "release" and "stays-locked" in flaws):
        return {"status": "fail", "why": "no"}
    for other in ports[1:] if "needs-all" in flaws else []:
        try:
            ask(other, {"op": "ready"}, 0.1)
        except (OSError, ValueError):
            return {"status": "fail", "why": "a node is away"}
    keys[key] = True if op == "acquire" else request.get("value")
    if op == "cas" and "swaps-in-secret" in flaws:
        return {"status": "fail"}
    return {"status": "ok", "success": True} if op == "cas" else {"status": "ok"}


def answer(request, port, ports):
    if request["op"] == "ready":
        return {"status": "ok"}
    if port != ports[0] and "first-only" in flaws:
        return {"status": "fail", "why": "internal error"}
    if port != ports[0] and "alone" not in flaws:
        return ask(ports[0], request, 0.8)
    if request["op"] == "get":
        return {"status": "ok", "result": None}
    with turn:
        return {"status": "ok", "value": keys.get(request["key"])} if request["op"] == "read" else update(request, ports)


def serve(link, port, ports):
    with link:
        try:
            link.sendall(json.dumps(answer(json.loads(link.makefile().readline()), port, ports)).encode() + b"\n")
        except (OSError, ValueError):
            pass


def run_server(port, ports):
    listener = socket.create_server(("127.0.0.1", port))
    listener.settimeout(600)
    while True:
        threading.Thread(target=serve, args=(listener.accept()[0], port, ports), daemon=True).start()


def run_client(ports):
    at = int(os.environ["CLIO_SESSION"])
    for line in sys.stdin:
        request = json.loads(line)
        try:
            reply = ask(ports[at % len(ports)], request, 1)
        except (OSError, ValueError):
            reply, at = {"status": "unknown"}, at + 1
        print(json.dumps({"id": request["id"], **reply}), flush=True)


if sys.argv[1] == "server":
    run_server(int(sys.argv[2]), [int(port) for port in sys.argv[3].split(",")])
else:
    run_client([int(port) for port in sys.argv[2].split(",")])
