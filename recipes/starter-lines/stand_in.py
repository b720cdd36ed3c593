# A placeholder server with one node, which stores each key in a file. Delete it once your own server runs.
#     stand_in.py lines|http PORT FOLDER [no-sync]
import http.server
import os
import pathlib
import socketserver
import sys
import threading
from typing import Optional

FOLDER = pathlib.Path(sys.argv[3])
lock = threading.RLock()


def sync(path: pathlib.Path) -> None:
    if "no-sync" not in sys.argv:  # no-sync is the deliberate bug that losses.json must catch
        file = os.open(path, os.O_RDONLY)
        os.fsync(file)
        os.close(file)


def put(key: str, value: str) -> None:
    with lock:
        (FOLDER / "new").write_text(value)
        sync(FOLDER / "new")
        (FOLDER / "new").rename(FOLDER / f"key-{key}")
        sync(FOLDER)


def get(key: str) -> Optional[str]:
    with lock:
        return (FOLDER / f"key-{key}").read_text() if (FOLDER / f"key-{key}").exists() else None


def append(key: str, value: str) -> None:
    with lock:
        put(key, f"{get(key) or ''} {value}".lstrip())


class Lines(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        for line in self.rfile:
            if not line.endswith(b"\n"):
                return  # the connection broke in the middle of the line
            command, key, *value = line.decode().split()
            if command in ("SET", "APPEND"):
                (put if command == "SET" else append)(key, value[0])
                self.wfile.write(b"OK\n")
            else:
                found = get(key)
                self.wfile.write(b"MISSING\n" if found is None else f"VALUE {found}\n".encode())


class Http(http.server.BaseHTTPRequestHandler):
    def do_PUT(self) -> None:
        size = int(self.headers["Content-Length"])
        body = self.rfile.read(size)
        if len(body) == size:
            (put if self.command == "PUT" else append)(self.path[1:], body.decode())
            self.answer(200, "")

    do_POST = do_PUT

    def do_GET(self) -> None:
        found = get(self.path[1:])
        self.answer(404 if found is None else 200, found or "")

    def answer(self, status: int, body: str) -> None:
        self.wfile.write(f"HTTP/1.0 {status} -\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())


sync(FOLDER)  # a killed process may have left a write that is not durable yet
socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer(("127.0.0.1", int(sys.argv[2])), Http if sys.argv[1] == "http" else Lines).serve_forever()
