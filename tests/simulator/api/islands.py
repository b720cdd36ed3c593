"""A store without replication, for lines of text and for RESP. It is causally consistent only for clients that stay at one node.

    islands.py serve PORT
    islands.py ask ADDRESS WORD...
"""
import socket
import sys

if sys.argv[1] == "ask":
    with socket.create_connection(("127.0.0.1", int(sys.argv[2].split(",")[0].split(":")[1]))) as link:
        link.sendall(" ".join(sys.argv[3:]).encode() + b"\n")
        sys.exit(print(link.recv(999).decode(), end=""))

data, listener = {}, socket.create_server(("127.0.0.1", int(sys.argv[2])))
listener.settimeout(3600)
while True:
    with listener.accept()[0] as link:
        _, key, *value = [word for word in link.recv(999).decode().split() if word[0] not in "*$"] or ["GET", ""]
        data.update({key: value[0]} if value else {})
        link.sendall(b"+OK\r\n" if value else f"+{data.get(key, 'NONE')}\r\n".encode())
