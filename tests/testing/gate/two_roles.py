"""A store of two roles: one gateway keeps registers on a majority of the volumes.

    two_roles.py volume PORT FOLDER | gateway PORT HOST:PORT,... [FLAW] | client HOST:PORT

A hasty gateway asks only until one volume has answered, and a greedy one needs them all.
"""
import json
import os
import socket
import sys


def serve(port, answer):
    listener = socket.create_server(("", int(port)) if socket.gethostname().startswith(("volume-", "gateway-")) else ("127.0.0.1", int(port)))
    print("listening on", socket.gethostname(), flush=True)
    while True:
        with listener.accept()[0] as connection:
            connection.settimeout(0.1)
            try:
                connection.sendall(json.dumps(answer(json.loads(connection.makefile().readline()))).encode() + b"\n")
            except (OSError, ValueError):
                pass


def ask(address, request, timeout):
    host, port = address.split(":")
    try:
        with socket.create_connection((host, int(port)), timeout) as connection:
            connection.sendall(json.dumps(request).encode() + b"\n")
            return json.loads(connection.makefile().readline())
    except (OSError, ValueError):
        return None


def volume(port, folder):
    def answer(request):
        path, held = os.path.join(folder, request["key"]), [0, None]
        if os.path.exists(path):
            with open(path) as file:
                held = json.load(file)
        if request["entry"][0] > held[0]:
            with open(path + ".new", "w") as file:
                json.dump(request["entry"], file)
            os.rename(path + ".new", path)
        return held

    serve(port, answer)


def gateway(port, volumes, flaw=""):
    addresses, versions = volumes.split(","), iter(range(1, 10**9))
    needed = {"hasty": 1, "greedy": len(addresses)}.get(flaw, len(addresses) // 2 + 1)

    def quorum(key, entry):
        answers = []
        for address in addresses:
            if len(answers) < needed and (held := ask(address, {"key": key, "entry": entry}, 0.05)):
                answers.append(held)
        return max(answers, key=lambda held: held[0]) if len(answers) == needed else None

    def answer(request):
        entry = [next(versions), request["value"]] if request["op"] == "write" else quorum(request["key"], [0, None])
        if not entry or not quorum(request["key"], entry):
            return {"status": "unknown"}
        return {"status": "ok", **({"value": entry[1]} if request["op"] == "read" else {})}

    serve(port, answer)


def client(address):
    for line in sys.stdin:
        request = json.loads(line)
        answer = {"status": "fail"} if request["op"] == "cas" else ask(address, request, 1.5) or {"status": "unknown"}
        print(json.dumps({"id": request["id"], **answer}), flush=True)


{"volume": volume, "gateway": gateway, "client": client}[sys.argv[1]](*sys.argv[2:])
