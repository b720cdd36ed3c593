"""A small replicated key-value store with an HTTP API, for `clio try` (docs/try.md).

    python3 http_store.py ID FOLDER ADDRESS,ADDRESS,... [primary-reads]

    PUT /kv/KEY    sets the key to the request's body
    GET /kv/KEY    returns its value, or 404

Node 0 is the primary. It saves a write, acknowledges it, and then copies it to the other nodes. Those nodes forward writes to the
primary, but serve reads from their own copy, which may be stale. With `primary-reads` they forward reads too, and the store is
linearizable.
"""
import contextlib
import http.client
import http.server
import json
import os
import sys
import threading

ID, FOLDER, ADDRESSES = int(sys.argv[1]), sys.argv[2], sys.argv[3].split(",")
PRIMARY_READS = "primary-reads" in sys.argv[4:]
FILE = os.path.join(FOLDER, "data.json")
lock = threading.Lock()
data: dict[str, str] = {}


def send(address: str, method: str, path: str, body: str = "") -> tuple[int, str]:
    try:
        with contextlib.closing(http.client.HTTPConnection(address, timeout=0.5)) as connection:
            connection.request(method, path, body)
            response = connection.getresponse()
            return response.status, response.read().decode()
    except (OSError, http.client.HTTPException):
        return 503, "the primary is unavailable"


def sync_folder() -> None:
    folder = os.open(FOLDER, os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def save(key: str, value: str) -> None:
    with lock:
        data[key] = value
        with open(FILE + ".new", "w") as file:
            json.dump(data, file)
            file.flush()
            os.fsync(file)
        os.rename(FILE + ".new", FILE)
        sync_folder()


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        if ID != 0 and PRIMARY_READS:
            return self.respond(*send(ADDRESSES[0], "GET", self.path))
        with lock:
            value = data.get(self.path.removeprefix("/kv/"))
        self.respond(*((404, "no such key") if value is None else (200, value)))

    def do_PUT(self) -> None:
        length = int(self.headers["Content-Length"])
        kind, key = self.path[1:].split("/", 1)
        value = self.rfile.read(length).decode()
        if len(value) < length:
            return  # the sender has crashed
        if ID != 0 and kind == "kv":
            return self.respond(*send(ADDRESSES[0], "PUT", self.path, value))
        save(key, value)
        self.respond(200, "saved")
        for address in ADDRESSES[1:] if ID == 0 else []:
            send(address, "PUT", "/copy/" + key, value)

    def respond(self, status: int, body: str) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())


if os.path.exists(FILE):
    sync_folder()  # a crash may have interrupted save()
    with open(FILE) as saved:
        data.update(json.load(saved))
host, port = ADDRESSES[ID].split(":")
http.server.ThreadingHTTPServer((host, int(port)), Handler).serve_forever()
