# The client of node.py (docs/own-server.md). It tries the nodes in random order until it finds the leader.
#     python3 client.py PORT,PORT,...
import json
import random
import socket
import sys
from typing import Any

ports = [int(port) for port in sys.argv[1].split(",")]
connections: dict[int, socket.socket] = {}


def ask(port: int, request: str) -> Any:
    try:
        connection = connections.pop(port, None) or socket.create_connection(("127.0.0.1", port), timeout=0.3)
    except OSError as error:
        return {"status": "fail", "why": str(error)}  # nothing was sent: the operation cannot have taken effect
    try:
        connection.sendall(request.encode())
        answer = json.loads(connection.makefile().readline())
    except (OSError, ValueError):
        return {"status": "unknown", "why": "no answer"}  # it may have taken effect, or may do so later
    connections[port] = connection  # reuse it only now, so a late response is not mistaken for the next one
    return answer


lists = False
for line in sys.stdin:
    request = json.loads(line)
    if request["op"] == "ready":  # Clio sends this first in a run on lists, but not on registers
        lists = True
        print(json.dumps({"id": request["id"], "status": "ok"}), flush=True)
        continue
    for port in random.sample(ports, len(ports)):
        if (answer := ask(port, line))["status"] != "fail":
            break
    if lists and "value" in answer:
        answer["value"] = answer["value"] or []  # a missing key is an empty list
    print(json.dumps({"id": request["id"], **answer}), flush=True)
