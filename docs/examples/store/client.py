# The client of node.py (docs/own-server.md). After any answer but "ok", it moves on to the next node.
#     python3 client.py PORT,PORT,...
import json
import socket
import sys
import time
from typing import Any

ports = [int(port) for port in sys.argv[1].split(",")]
connection = None


def ask(line: str) -> Any:
    global connection
    try:
        connection = connection or socket.create_connection(("127.0.0.1", ports[0]), timeout=0.5).makefile("rw")
    except OSError as error:
        return {"status": "fail", "why": str(error)}  # nothing was sent: it certainly did not happen
    try:
        print(line, end="", file=connection, flush=True)
        return json.loads(connection.readline())
    except (OSError, ValueError) as error:
        return {"status": "unknown", "why": str(error)}  # no answer: it may have happened, or may yet happen


for line in sys.stdin:
    until = time.monotonic() + 0.8
    while (answer := ask(line))["status"] != "ok":
        connection, ports = None, ports[1:] + ports[:1]
        if answer["status"] == "unknown" or time.monotonic() > until:
            break
        time.sleep(0.1)
    print(json.dumps({"id": json.loads(line)["id"], **answer}), flush=True)
