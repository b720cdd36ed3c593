# The client of the small stores. Each has a primary, n0, which copies its registers to the backups now and then.
# They answer the lines "put KEY VALUE" with "ok", and "get KEY" with the value or "null".
#     python3 client.py PORT,PORT,...
import json
import random
import socket
import sys

ports = [int(port) for port in sys.argv[1].split(",")]
for line in sys.stdin:
    request = json.loads(line)
    reads = request["op"] == "read"
    node = random.randrange(len(ports)) if reads else 0
    answer = {"id": request["id"], "node": node, "status": "fail"}
    try:
        with socket.create_connection(("localhost", ports[node]), timeout=0.5) as connection:
            answer["status"] = "unknown"
            connection.sendall((f"get {request['key']}\n" if reads else f"put {request['key']} {request['value']}\n").encode())
            reply = connection.makefile().readline()
        if reply.endswith("\n"):
            answer.update({"status": "ok", "value": json.loads(reply)} if reads else {"status": "ok"})
    except OSError as error:
        answer["why"] = str(error)
    print(json.dumps(answer), flush=True)
