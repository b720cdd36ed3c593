import json
import socket
import sys

for line in sys.stdin:
    asked = json.loads(line)
    answer = {"id": asked["id"], "status": "fail"}
    try:
        with socket.create_connection(("127.0.0.1", int(sys.argv[1])), 1) as link:
            answer["status"] = "unknown"
            link.sendall(f"{asked.get('key')} {asked['value'] if asked['op'] == 'append' else ''}\n".encode())
            items = json.loads(link.makefile().readline())
            answer["status"] = "ok"
            if asked["op"] == "read":
                answer["value"] = items
    except (OSError, ValueError):
        pass
    print(json.dumps(answer), flush=True)
