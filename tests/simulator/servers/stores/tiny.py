# A store for the tests of real time, and its client. Node 0 keeps registers in its folder and copies each write to the others.
#     python3 tiny.py ID FOLDER PORTS     a server
#     python3 tiny.py PORTS               a client, which asks node 0
import json
import os
import socket
import sys
import _thread

kept: list[object] = []


def connect(port: str) -> socket.socket:
    return socket.create_connection(("127.0.0.1", int(port)), timeout=60)


def serve(connection: socket.socket, folder: str, peers: list[str]) -> None:
    with connection:
        for line in connection.makefile():
            request = json.loads(line)
            path = os.path.join(folder, request["key"])
            answer = {"id": request["id"], "status": "ok"}
            if request["op"] == "write":
                with open(path + ".new", "w") as file:
                    json.dump(request["value"], file)
                os.rename(path + ".new", path)
                for peer in peers:
                    try:
                        with connect(peer) as other:
                            other.sendall(line.encode())
                            other.shutdown(socket.SHUT_WR)
                            other.recv(100)
                    except OSError:
                        pass
            else:
                answer["value"] = json.load(open(path)) if os.path.exists(path) else None
            connection.sendall((json.dumps(answer) + "\n").encode())


def server(node: int, folder: str, ports: list[str]) -> None:
    print("found", sorted(os.listdir(folder)))
    listener = socket.create_server(("127.0.0.1", int(ports[node])))
    if pipe := os.environ.get("TELLS_ITS_OWN_PORT"):  # so node 1 goes round the proxy of node 0
        with open(pipe, "r" if node else "w") as told:
            kept.append(connect(told.read()) if node else told.write(ports[0]))
    while True:
        _thread.start_new_thread(serve, (listener.accept()[0], folder, ports[1:] if node == 0 else []))


def client(port: str) -> None:
    connection = None
    for line in sys.stdin:
        status = "fail"
        try:
            connection = connection or connect(port)
            status = "unknown"
            connection.sendall(line.encode())
            answer = json.loads(connection.recv(1000))
        except (OSError, ValueError) as error:
            connection = None
            answer = {"id": json.loads(line)["id"], "status": status, "why": type(error).__name__}
        print(json.dumps(answer), flush=True)


if len(sys.argv) == 4:
    server(int(sys.argv[1]), sys.argv[2], sys.argv[3].split(","))
else:
    client(sys.argv[1].split(",")[0])
