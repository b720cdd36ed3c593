# An example store for docs/own-server.md: GET, PUT and POST (append) on /KEY. Reads see a write only after LAG seconds, as on a lagging replica.
#     python3 docs/examples/http_server.py 8080 0.1
import http.server
import sys
import time

writes: dict[str, list[tuple[float, bytes]]] = {}  # the time and value of each write, by key
lists: set[str] = set()


class Store(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        seen = [value for when, value in writes.get(self.path, []) if when + float(sys.argv[2]) <= time.monotonic()]
        self.answer(200 if seen else 404, b" ".join(seen if self.path in lists else seen[-1:]))

    def do_PUT(self) -> None:
        value = self.rfile.read(int(self.headers["Content-Length"]))
        writes.setdefault(self.path, []).append((time.monotonic(), value))
        self.answer(200, b"")

    def do_POST(self) -> None:
        lists.add(self.path)
        self.do_PUT()

    def answer(self, status: int, text: bytes) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *_: object) -> None:
        pass


http.server.ThreadingHTTPServer.request_queue_size = 100  # allow many clients to connect at the same time
server = http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Store)
print(server.server_port, flush=True)
server.serve_forever()
