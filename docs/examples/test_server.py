"""Tests a key-value server with four concurrent clients, and checks that the history is linearizable."""
import concurrent.futures
import socket
import socketserver
import tempfile
import threading
from typing import Any, Dict

import clio


class Server(socketserver.StreamRequestHandler):
    """The server under test. It responds to `set x 1` and `get x` with the value of x."""
    values: Dict[str, str] = {}

    def handle(self) -> None:
        for line in self.rfile:
            command, key, *value = line.decode().split()
            if command == "set":
                self.values[key] = value[0]
            self.wfile.write(f"{self.values[key]}\n".encode())


def client(number: int, address: Any, recorder: clio.Recorder) -> None:
    with socket.create_connection(address, timeout=5) as connection, connection.makefile("rw") as lines:
        def ask(request: str) -> int:
            print(request, file=lines, flush=True)
            return int(lines.readline())
        for value in range(number * 1000, number * 1000 + 200):  # each value is written once
            with recorder.invoke(number, "write", "x", value) as write:  # unknown if the block raises
                ask(f"set x {value}")
                recorder.ok(write)
            with recorder.invoke(number, "read", "x") as read:
                recorder.ok(read, ask("get x"))


def test_server() -> None:
    with tempfile.TemporaryDirectory() as folder, clio.Recorder(folder + "/history.rec") as recorder, concurrent.futures.ThreadPoolExecutor() as clients:
        with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Server) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            list(clients.map(lambda number: client(number, server.server_address, recorder), range(4)))
            server.shutdown()
        verdict = clio.check(recorder, "linearizable")
        assert verdict, verdict.explanation


if __name__ == "__main__":
    test_server()
