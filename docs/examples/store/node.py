# A linearizable store of registers and lists, with three bugs that you can enable (docs/own-server.md).
#     python3 node.py ID FOLDER PORT,PORT,... [early-ack | no-fsync | wall-clock]
#
# A majority elects one leader for each epoch, and then rejects older epochs. The leader takes over the newest registers of that majority,
# and acknowledges a write once a majority has it on disk. Any two majorities share a node, so no acknowledged write is lost.
# The leader serves reads locally while it holds a lease. A majority grants the lease, and elects no other leader until it expires.
# Nodes print the three log lines that the cross-node rules of docs/assertions.md check. There, a term is an epoch, and an entry is an update.
import contextlib
import json
import os
import random
import select
import socket
import sys
import time
import zlib
from typing import Any

ID, FOLDER, PORTS = int(sys.argv[1]), sys.argv[2], [int(port) for port in sys.argv[3].split(",")]
BUG = sys.argv[4] if len(sys.argv) > 4 else None
LEASE, MARGIN, TIMEOUT = 1.0, 0.1, 0.2  # seconds; the margin covers clock drift
Message = dict[str, Any]


class Replica:
    """Votes on requests from leaders and candidates."""

    def __init__(self) -> None:
        self.state: Message = {"epoch": 0, "version": [0, 0], "registers": {}, "index": 0, "entry": ""}
        self.log = open(os.path.join(FOLDER, "log"), "a+b")
        self.log.seek(0)
        for line in self.log:
            checksum, text = line[:8], line[8:].rstrip(b"\n")
            if checksum == b"%08x" % zlib.crc32(text):  # a power failure may have torn the line
                self.state = json.loads(text)
        self.save(self.state)
        os.fsync(os.open(FOLDER, os.O_RDONLY))
        self.granted_until = time.monotonic() + LEASE + MARGIN  # it may have granted a lease just before a crash

    def save(self, state: Message) -> None:
        self.state = state
        text = json.dumps(state).encode()
        self.log.write(b"\n%08x%s\n" % (zlib.crc32(text), text))  # a torn line must not run into the one before or after it
        self.log.flush()
        if BUG != "no-fsync":
            os.fsync(self.log)

    def vote(self, message: Message) -> Message | None:
        """Returns the replica's state if it agrees."""
        if message["op"] == "elect":
            if message["epoch"] <= self.state["epoch"] or time.monotonic() < self.granted_until:
                return None
            self.save({**self.state, "epoch": message["epoch"]})
            return self.state
        if message["state"]["epoch"] < self.state["epoch"]:
            return None
        if message["state"]["version"] > self.state["version"]:
            self.save(message["state"])
        left = message["sent"] + LEASE - time.time() if BUG == "wall-clock" else LEASE
        self.granted_until = time.monotonic() + left + MARGIN
        return self.state


class Node:
    """Serves clients while it is the leader, and tries to become the leader when there is none."""

    def __init__(self) -> None:
        self.replica = Replica()
        self.listener = socket.create_server(("127.0.0.1", PORTS[ID]))
        self.unread: dict[socket.socket, bytes] = {}  # buffered input of each connection
        self.peers: dict[int, socket.socket] = {}  # by port
        self.requests: list[tuple[socket.socket, Message]] = []
        self.votes: list[Message] = []
        self.state: Message = {}  # the state that this node has acknowledged as the leader
        self.round, self.lease_until, self.commit_index = 0, 0.0, 0

    def send(self, connection: socket.socket, message: Message) -> None:
        """Sends without blocking, so the message may be lost."""
        line = json.dumps(message).encode() + b"\n"
        with contextlib.suppress(OSError):
            if connection.send(line, socket.MSG_DONTWAIT) < len(line):
                connection.shutdown(socket.SHUT_RDWR)

    def receive(self, until: float) -> None:
        for connection in select.select([self.listener, *self.unread], [], [], max(0, until - time.monotonic()))[0]:
            if connection is self.listener:
                self.unread[connection.accept()[0]] = b""
                continue
            data = b""
            with contextlib.suppress(OSError):
                data = connection.recv(65536)
            *lines, self.unread[connection] = (self.unread[connection] + data).split(b"\n")
            for message in map(json.loads, lines):
                if "key" in message:
                    self.requests.append((connection, message))
                elif message["op"] == "vote":
                    self.votes += [message["state"]] if message["round"] == self.round else []
                elif state := self.replica.vote(message):
                    self.send(connection, {"op": "vote", "round": message["round"], "state": state})
            if not data:
                del self.unread[connection]
                connection.close()

    def ask(self, message: Message) -> list[Message]:
        """Returns the votes of a majority, or an empty list. This node votes last, so it does not raise its epoch while it is partitioned."""
        self.round, self.votes, until = self.round + 1, [], time.monotonic() + TIMEOUT
        message = {**message, "round": self.round, "sent": time.time()}
        for port in PORTS[:ID] + PORTS[ID + 1:]:
            if self.peers.get(port) not in self.unread:
                peer = self.peers[port] = socket.socket(type=socket.SOCK_STREAM | socket.SOCK_NONBLOCK)
                peer.connect_ex(("127.0.0.1", port))
                self.unread[peer] = b""
            self.send(self.peers[port], message)
        while len(self.votes) < len(PORTS) // 2 and time.monotonic() < until:
            self.receive(until)
        own = self.replica.vote(message) if len(self.votes) >= len(PORTS) // 2 else None
        return [*self.votes, own] if own else []

    def commit(self, state: Message) -> bool:
        """Returns True if a majority has stored the state. Its last entry is then final, even if an earlier leader created it."""
        if not self.ask({"op": "store", "state": state}):
            return False
        if state["index"] != self.commit_index:
            self.commit_index = state["index"]
            print(f"entry {state['index']} is {state['entry']}\ncommit index {state['index']}", flush=True)
        return True

    def lead(self) -> None:
        """Sends the registers to renew the lease. If the lease has expired, runs an election first."""
        if time.monotonic() >= self.lease_until:
            epoch = self.replica.state["epoch"] + 1
            if time.monotonic() < self.replica.granted_until or not (votes := self.ask({"op": "elect", "epoch": epoch})):
                return
            newest = max(votes, key=lambda vote: list(vote["version"]))
            self.state = {**newest, "epoch": epoch, "version": [epoch, 0]}
            print(f"elected with version {newest['version']}, leads term {epoch}", flush=True)
        asked = time.monotonic()
        if self.commit(self.state):
            self.lease_until = asked + LEASE

    def serve(self, request: Message) -> Message:
        if time.monotonic() >= self.lease_until:
            return {"status": "fail", "why": "not the leader"}
        if request["op"] == "read":
            return {"status": "ok", "node": ID, "value": self.state["registers"].get(request["key"])}
        if request["op"] not in ("write", "append"):
            return {"status": "fail", "why": "this store only reads, writes and appends"}
        value = request["value"] if request["op"] == "write" else [*self.state["registers"].get(request["key"], []), request["value"]]
        registers = {**self.state["registers"], request["key"]: value}
        epoch, index = self.state["epoch"], self.state["index"] + 1
        entry = f"term {epoch}: {request['op']} {request['key']} {request['value']}"
        state = {"epoch": epoch, "version": [epoch, self.round], "registers": registers, "index": index, "entry": entry}
        if BUG != "early-ack" and not self.commit(state):
            return {"status": "unknown", "why": "no majority"}
        self.state = state
        return {"status": "ok", "node": ID}


node = Node()
while True:
    node.lead()
    next_lead = time.monotonic() + random.uniform(0.1, 0.4) * LEASE
    while time.monotonic() < next_lead:
        if node.requests:
            client, request = node.requests.pop(0)
            node.send(client, node.serve(request))
        else:
            node.receive(next_lead)
