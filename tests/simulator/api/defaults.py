"""An HTTP store for defaults_test.py. It is correct, except for its quirk.

    defaults.py QUIRK ID FOLDER PORTS     serves PUT /KEY/VALUE and GET /KEY on 127.0.0.1 for at most an hour
"""
import os
import socket
import sys
import time

quirk, node, folder, ports = sys.argv[1], int(sys.argv[2]), sys.argv[3], [int(port) for port in sys.argv[4].split(",")]
began, has_restarted = time.monotonic(), os.path.exists(folder + "/started")
open(folder + "/started", "w").close()
writes = 0


def forwarded(method, path):
    with socket.create_connection(("127.0.0.1", ports[0]), 1) as link:
        link.sendall(f"{method} {path} HTTP/1.1\r\n\r\n".encode())
        head, _, body = link.makefile().read().partition("\n\n")
        return int(head.split()[1]), body


def write(key, value):
    global writes
    writes += 1
    if quirk == "buffers" and writes % 3 == 0:
        return 200, '{"buffered":true,"ok":true}'
    if quirk == "slow-writes":
        time.sleep(4)
    if quirk != "keeps-first" or not os.path.exists(f"{folder}/{key}"):
        with open(f"{folder}/new", "w") as file:
            file.write(value)
        os.rename(f"{folder}/new", f"{folder}/{key}")
    return 200, {"long-code": "rc 0x00000000", "names-itself": ["saved", "noted"][node % 2]}.get(quirk, '{"ok":true}')


def respond(method, path, head):
    if has_restarted and time.monotonic() < began + {"refuses-45": 45, "refuses-for-ever": 3600}.get(quirk, 0):
        return 503, "unavailable"
    if quirk == "joins-late" and node > 0 and time.monotonic() < began + 5:
        return (404, "no such key") if method == "GET" else (503, "unavailable")
    if quirk == "joins-late" and node > 0:
        return forwarded(method, path)
    if quirk == "keeps-first":
        print(head, flush=True)
        if "a+b/c-secret" not in head or "a%2Bb%2Fc-secret" not in path:
            return 401, "no entry"
    _, key, *value = path.split("?")[0].split("/")
    if value:
        return write(key, *value)
    if not os.path.exists(f"{folder}/{key}"):
        return 404, "no such key"
    if has_restarted and quirk.startswith("then-"):
        return int(quirk.split("-")[1]), " ".join(quirk.split("-")[2:])
    return 200, open(f"{folder}/{key}").read()


if quirk == "starts-45" and has_restarted:
    time.sleep(45)
listener = socket.create_server(("127.0.0.1", ports[node]))
listener.settimeout(3600)
while time.monotonic() < began + 3600:
    try:
        with listener.accept()[0] as link:
            head = link.recv(9999).decode()
            status, body = respond(*head.split()[:2], head)
            link.sendall(f"HTTP/1.1 {status} X\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
    except (OSError, TypeError):
        pass
