"""Sockets, timers and the log file of the causal and the sequential store. An idle node makes no system calls."""
from __future__ import annotations

import heapq
import json
import os
import selectors
import socket
import time
import zlib
from collections.abc import Callable
from functools import partial

Json = dict
Respond = Callable[..., None]  # takes a status, the fields of the body, and any extra headers
Receive = Callable[[Json], None]  # takes a message from a peer
Dispatch = Callable[[str, str, Respond], None]  # takes the head and the body of an HTTP request


class Host:
    """One node's event loop. No mode changes anything here."""

    def __init__(self, me: int, folder: str, addresses: list[str]) -> None:
        self.addresses = [(host, int(port)) for host, port in (address.split(":") for address in addresses)]
        self.selector = selectors.DefaultSelector()
        self.timers: list[tuple[float, int, Callable[[], None]]] = []
        self.timer_count = 0
        self.inboxes: dict[socket.socket, bytes] = {}
        self.lanes: dict[tuple[int, int], socket.socket] = {}
        self.outboxes: dict[tuple[int, int], bytes] = {}
        self.file = open(os.path.join(folder, "log"), "a+b", buffering=0)
        os.fsync(os.open(folder, os.O_RDONLY))
        self.listener = socket.create_server(self.addresses[me], backlog=128)
        self.listener.setblocking(False)
        self.selector.register(self.listener, selectors.EVENT_READ)

    def recover(self) -> list[Json]:
        """Returns the log's records. A torn end was never shown to anyone, and is cut off."""
        self.file.seek(0)
        records, intact = [], 0
        for line in self.file.read().split(b"\n")[:-1]:
            if line[:8] != b"%08x" % zlib.crc32(line[8:]):
                break
            records += json.loads(line[8:])
            intact += len(line) + 1
        self.file.truncate(intact)
        os.fsync(self.file)
        return records

    def log(self, records: list[Json]) -> None:
        line = json.dumps(records).encode()
        self.file.write(b"%08x%s\n" % (zlib.crc32(line), line))
        os.fsync(self.file)

    def wall_clock(self) -> int:
        return time.time_ns() // 1000

    def after(self, seconds: float, action: Callable[[], None]) -> None:
        self.timer_count += 1
        heapq.heappush(self.timers, (time.monotonic() + seconds, self.timer_count, action))

    def send(self, peer: int, lane: int, message: Json) -> None:
        """Each lane is a connection of its own. If it breaks, its messages are lost."""
        name = peer, lane
        if name not in self.lanes:
            self.lanes[name], self.outboxes[name] = socket.socket(), b""
            self.lanes[name].setblocking(False)
            self.lanes[name].connect_ex(self.addresses[peer])
            self.selector.register(self.lanes[name], selectors.EVENT_READ, name)
        self.outboxes[name] += json.dumps(message).encode() + b"\n"
        self.flush(name)

    def flush(self, name: tuple[int, int]) -> None:
        try:
            self.outboxes[name] = self.outboxes[name][self.lanes[name].send(self.outboxes[name]):]
        except BlockingIOError:
            pass
        except OSError:
            return self.close(self.lanes.pop(name))
        self.selector.modify(self.lanes[name], selectors.EVENT_READ | (selectors.EVENT_WRITE if self.outboxes[name] else 0), name)

    def close(self, connection: socket.socket) -> None:
        self.selector.unregister(connection)
        self.inboxes.pop(connection, None)
        connection.close()

    def serve(self, receive: Receive, dispatch: Dispatch) -> None:
        while True:
            for key, events in self.selector.select(max(0.0, self.timers[0][0] - time.monotonic()) if self.timers else None):
                if key.fileobj is self.listener:
                    self.accept()
                elif key.data is None:
                    self.read(key.fileobj, receive, dispatch)
                elif self.lanes.get(key.data) is key.fileobj:  # A peer never writes to a lane, so a readable lane is closed.
                    self.close(self.lanes.pop(key.data)) if events & selectors.EVENT_READ else self.flush(key.data)
            while self.timers and self.timers[0][0] <= time.monotonic():
                heapq.heappop(self.timers)[2]()

    def accept(self) -> None:
        try:
            connection = self.listener.accept()[0]
        except OSError:
            return
        self.inboxes[connection] = b""
        self.selector.register(connection, selectors.EVENT_READ)

    def read(self, connection: socket.socket, receive: Receive, dispatch: Dispatch) -> None:
        """Peers send lines of JSON, and clients send one HTTP request, to the same port."""
        try:
            data = connection.recv(1 << 16, socket.MSG_DONTWAIT)
        except BlockingIOError:
            return
        except OSError:
            data = b""
        if not data:
            return self.close(connection)
        data = self.inboxes[connection] = self.inboxes[connection] + data
        if data.startswith(b"{"):
            *lines, self.inboxes[connection] = data.split(b"\n")
            for line in lines:
                receive(json.loads(line))
            return
        head, is_whole, body = data.decode(errors="replace").partition("\r\n\r\n")
        length = head.lower().partition("content-length:")[2].partition("\r")[0].strip()
        if not is_whole or len(body.encode()) < (int(length) if length.isdecimal() else 0):
            return
        self.selector.unregister(connection)
        del self.inboxes[connection]
        dispatch(head, body, partial(self.respond, connection))

    def respond(self, connection: socket.socket, status: int, fields: Json, *headers: str) -> None:
        body = json.dumps(fields)
        lines = [f"HTTP/1.0 {status} -", "Content-Type: application/json", f"Content-Length: {len(body)}", *headers, "", body]
        with connection:
            try:
                connection.sendall("\r\n".join(lines).encode())
            except OSError:
                pass
