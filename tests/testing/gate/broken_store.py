"""A correct store, and the flaws of gallery_test.cpp. Node 0 keeps the data, and the others forward requests to it.

    python3 -S broken_store.py server FLAW PORTS ID FOLDER
    python3 -S broken_store.py client FLAW PORTS
"""
import _socket
import json
import os
import sys
import time

role, flaw, ports = sys.argv[1], sys.argv[2], [int(port) for port in sys.argv[3].split(",")]
SILENCE = None
values = {}
served = 0
last_write = 0.0


def call(node, request, timeout):
    answer = {"status": "fail"}
    connection = _socket.socket()
    connection.settimeout(timeout)
    try:
        connection.connect(("127.0.0.1", ports[node]))
        answer = {"status": "unknown"}
        connection.sendall(json.dumps(request).encode())
        answer = json.loads(connection.recv(1 << 16))
    except (OSError, ValueError):
        pass
    connection.close()
    return answer


def apply(request):
    key, name = request.get("key"), request["op"]
    if name == "txn":
        return {"txn": [{**step, **apply(step)} for step in request["txn"]]}
    if name == "read":
        return {"value": values.get(key, [] if flaw == "null-for-a-list" and served < 4 else None)}
    if name == "cas" and values.get(key) != request["expected"]:
        return {"success": False}
    if name in ("write", "cas"):
        values[key] = request["value"]
    if name == "acquire" and flaw == "lease-in-value":
        return {"value": 1}
    return {"success": True} if name == "cas" else {}


def of_primary(request, disk, restarted):
    name, running = request["op"], served > 8  # the reads before the run are over
    refuses = {
        "writes-fail": name == "write",
        "reads-fail": name == "read" and running,
        "read-only-after-restart": name == "write" and restarted,
        "old-keys-read-only": name == "write" and restarted and request.get("key") in ("k0", "k1"),
        "read-only-in-the-end": name == "write" and served > 30,
        "cas-fails": name == "cas",
        "cas-never-swaps": name == "cas" and values.get(request["key"]) == request["expected"],
        "takes-one-write": name == "write" and request["key"] in values,
        "writing-transactions-abort": len(steps := request.get("txn", [])) > 1 and any(step["op"] != "read" for step in steps),
        "transactions-abort": len(request.get("txn", [])) > 1,
    }
    ignores = {
        "writes-time-out": name == "write",
        "reads-time-out": name == "read" and running,
        "reads-starve": name == "read" and running and time.monotonic() - last_write < 3,
        "one-key-unreadable": name == "read" and running and request.get("key") == "k1",
        "mostly-silent": running and served % 4 != 0,
        "hangs-after-restart": restarted,
    }
    if refuses.get(flaw):
        return {"status": "fail"}
    if ignores.get(flaw):
        return SILENCE
    if flaw == "exits" and served > 20:
        sys.exit("out of memory")
    if flaw == "garbage" and name == "read" and running and served % 3 == 0:
        return {"status": "ok", "value": {"error": "busy"}}
    answer = {"status": "ok", **apply(request)}
    if flaw == "drops-writes":
        values.clear()
    if flaw != "keeps-nothing":
        print(json.dumps(values), file=disk, flush=True)
        os.fsync(disk)
    return {"status": "fail"} if flaw == "fails-but-writes" and name == "write" and served % 2 else answer


def serve(node, folder):
    global served, last_write
    path = os.path.join(folder, "log")
    restarted = os.path.exists(path) and os.path.getsize(path) > 0
    with open(path, "a+") as disk:
        os.fsync(os.open(folder, os.O_RDONLY))
        disk.seek(0)
        for line in disk:
            values.update(json.loads(line))
        listener = _socket.socket()
        listener.setsockopt(_socket.SOL_SOCKET, _socket.SO_REUSEADDR, 1)
        listener.bind(("127.0.0.1", ports[node]))
        listener.listen()
        while True:
            connection = _socket.socket(fileno=listener._accept()[0])
            try:
                if line := connection.recv(1 << 16):
                    served += 1
                    request = json.loads(line)
                    last_write = time.monotonic() if request["op"] == "write" else last_write
                    if flaw == "two-nodes-die" and node > 0 and served > 5:
                        time.sleep(1e6)
                    answer = call(0, request, 0.2) if node > 0 else of_primary(request, disk, restarted)
                    if answer is not SILENCE:
                        connection.sendall(json.dumps(answer).encode())
            except OSError:
                pass
            connection.close()


def ask():
    node = 0 if flaw == "only-the-primary" else int(os.environ["CLIO_SESSION"]) % len(ports)
    for line in sys.stdin:
        request = json.loads(line)
        answer = {"status": "ok", **apply(request)} if flaw == "client-answers-itself" else call(node, request, 0.5)
        if flaw == "client-forgets-values" and request["id"] > 4:
            answer.pop("value", None)
        if flaw == "client-exits" and request["id"] == 9:
            sys.exit("cannot parse the reply")
        wrong = flaw == "client-mixes-up-ids" and request["id"] % 5 == 0
        print(json.dumps({"id": request["id"] + wrong, **answer}), flush=True)


serve(int(sys.argv[4]), sys.argv[5]) if role == "server" else ask()
