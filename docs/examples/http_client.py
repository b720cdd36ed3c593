# A client for `clio record --client` that asks a server over HTTP: GET and PUT of /KEY (docs/own-server.md).
#     clio record --client 'python3 docs/examples/http_client.py localhost:8080' -o run.jsonl
import http.client
import json
import sys
from typing import Any


def ask(server: str, request: dict[str, Any]) -> dict[str, Any]:
    """Carries out one operation at the server and says what became of it."""
    if request["op"] == "cas":
        return {"status": "fail", "why": "this server has no compare-and-set"}
    connection = http.client.HTTPConnection(server, timeout=1)
    try:
        connection.connect()
    except OSError as error:
        return {"status": "fail", "why": str(error)}  # nothing was sent: it certainly did not happen
    try:
        if request["op"] == "read":
            connection.request("GET", "/" + request["key"])
        else:
            connection.request("PUT", "/" + request["key"], json.dumps(request["value"]))
        reply = connection.getresponse()
        text = reply.read()
    except (OSError, http.client.HTTPException) as error:
        return {"status": "unknown", "why": repr(error)}  # no answer: it may have happened, or may yet happen
    finally:
        connection.close()
    if request["op"] == "read" and reply.status == 404:
        return {"status": "ok", "value": None}  # an observation: the key holds nothing
    if reply.status >= 300:
        return {"status": "fail" if reply.status < 500 else "unknown", "why": f"HTTP {reply.status}"}
    return {"status": "ok", "value": json.loads(text)} if request["op"] == "read" else {"status": "ok"}


for line in sys.stdin:
    request = json.loads(line)
    print(json.dumps({"id": request["id"], **ask(sys.argv[1], request)}), flush=True)
