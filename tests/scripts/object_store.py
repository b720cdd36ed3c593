"""A store of one node. It keeps nothing on disk, so a crash loses acknowledged updates.

    python3 -S object_store.py server PORT [--collections]    with the option, a key starts as an empty list or set
    python3 -S object_store.py client PORT

It has registers, scans, lists, sets, locks and transactions. The client hands each request of docs/clients.md to the server.
"""
import _socket
import json
import sys

role, address = sys.argv[1], ("127.0.0.1", int(sys.argv[2]))
empty = [] if "--collections" in sys.argv else None
values = {}


def apply(request):
    """Carries out the request, and returns the members of its answer."""
    key, name = request.get("key"), request["op"]
    if name == "txn":
        return {"txn": [{**step, **apply(step)} for step in request["txn"]]}
    if name == "read":
        return {"value": values.get(key, empty)}
    if name == "scan":
        return {"value": sorted(row for row in values.items() if request["from"] <= row[0] < request["to"])}
    if name == "contains":
        return {"success": request["value"] in values.get(key, [])}
    if name == "get":
        return {"result": values.get(key)}
    if name in ("acquire", "release"):
        if bool(values.get(key)) == (name == "acquire"):
            return {"status": "fail"}
        values[key] = name == "acquire"
    elif name in ("write", "put"):
        values[key] = request["value"]
    elif name in ("append", "add"):
        values[key] = [*values.get(key, []), request["value"]]
    elif name == "remove":
        values[key] = [value for value in values.get(key, []) if value != request["value"]]
    elif name != "ready":
        return {"status": "fail", "why": f"there is no operation {name}"}
    return {}


def serve():
    listener = _socket.socket()
    listener.setsockopt(_socket.SOL_SOCKET, _socket.SO_REUSEADDR, 1)
    listener.bind(address)
    listener.listen()
    print("listening", flush=True)
    while True:
        connection = _socket.socket(fileno=listener._accept()[0])
        try:
            if line := connection.recv(1 << 16):
                connection.sendall(json.dumps({"status": "ok", **apply(json.loads(line))}).encode())
        except OSError:
            pass
        connection.close()


def ask():
    for line in sys.stdin:
        answer = {"status": "fail"}
        connection = _socket.socket()
        connection.settimeout(0.5)
        try:
            connection.connect(address)
            answer = {"status": "unknown"}
            connection.sendall(line.encode())
            answer = json.loads(connection.recv(1 << 16))
        except (OSError, ValueError):
            pass
        connection.close()
        print(json.dumps({"id": json.loads(line)["id"], **answer}), flush=True)


serve() if role == "server" else ask()
