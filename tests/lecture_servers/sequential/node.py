"""A sequentially consistent store. Node 0 orders the writes, and every node serves reads. ../README.md describes its requests and modes.

    python3 -S node.py ID FOLDER ADDRESS,ADDRESS,... [MODE]
"""
from __future__ import annotations

import json
import os
import sys
from functools import partial

from host import Host, Json, Respond

MODE = 0
PRIMARY = 0
DATA_LANES, CONTROL_LANE = 2, 2  # The key selects an entry's data lane.
PROBE_MIN, PROBE_MAX, TIMEOUT = 0.2, 2.0, 0.5  # seconds
BATCH_MAX = 200


class Replica:
    """The protocol. An entry is durable at a node before that node shows it, sends it or acknowledges it."""

    def __init__(self, me: int, nodes: int, host: Host) -> None:
        self.me, self.host = me, host
        self.entries: list[Json] = []  # the applied prefix of the primary's log; positions begin at 1
        self.data: dict[str, Json] = {}  # the newest entry of each key
        self.waiting: dict[int, Json] = {}  # entries behind a gap, by position
        self.pending: dict[str, Json] = {}  # the unanswered writes of this node's clients, by id
        self.life, self.requests = os.urandom(8).hex(), 0
        self.confirmed = {node: 0 for node in range(nodes) if me == PRIMARY and node != me}
        self.probe_pause, self.is_probing = PROBE_MIN, False
        for entry in host.recover():
            self.entries.append(entry)
            self.store(entry)
        if me != PRIMARY:
            self.confirm(sys.maxsize)
        self.keep_probing()

    def store(self, entry: Json) -> None:
        if entry["key"] not in self.data or entry["position"] > self.data[entry["key"]]["position"]:
            self.data[entry["key"]] = entry

    # Clients.

    def get(self, key: str, respond: Respond) -> None:
        entry = self.data.get(key)
        respond(200, {"value": entry["value"]}) if entry else respond(404, {"error": "no such key"})

    def put(self, key: str, value: object, respond: Respond) -> None:
        """A write is forwarded only once, so it is never ordered twice."""
        self.requests += 1
        write = {"id": f"{self.life}-{self.requests}", "from": self.me, "have": len(self.entries), "key": key, "value": value}
        self.pending[write["id"]] = {**write, "respond": respond, "position": sys.maxsize}
        if self.me == PRIMARY:
            return self.order(write)
        self.host.send(PRIMARY, CONTROL_LANE, {"kind": "forward", "write": write})
        if MODE == 11:  # A slow write is forwarded again. The primary detects the duplicate only until the key is overwritten.
            self.host.after(TIMEOUT / 2, partial(self.forward_again, write))
        self.host.after(TIMEOUT, partial(self.answer, write["id"], 504, {"error": "timeout, the outcome is unknown"}))

    def forward_again(self, write: Json) -> None:
        if write["id"] in self.pending:
            self.host.send(PRIMARY, CONTROL_LANE, {"kind": "retry", "write": write})

    def answer(self, name: str, status: int, fields: Json) -> None:
        if name in self.pending:
            self.pending.pop(name)["respond"](status, fields)

    # The primary.

    def order(self, write: Json) -> None:
        entry = {**write, "position": len(self.entries) + 1}
        self.apply([entry])
        for peer in self.confirmed:
            self.host.send(peer, sum(entry["key"].encode()) % DATA_LANES, {"kind": "entries", "entries": [entry]})
        if write["from"] == self.me:
            self.answer(write["id"], 200, {"result": "saved"})
        else:
            self.confirmed[write["from"]] = write["have"]
            self.host.send(write["from"], CONTROL_LANE, {"kind": "ordered", "id": write["id"], "position": entry["position"]})
        self.keep_probing()

    # All nodes.

    def receive(self, message: Json) -> None:
        if message["kind"] == "forward":
            self.order(message["write"])
        elif message["kind"] == "retry":  # only in mode 11
            if self.data.get(message["write"]["key"], {}).get("id") != message["write"]["id"]:
                self.order(message["write"])
        elif message["kind"] == "probe":
            self.confirm(message["head"])
        elif message["kind"] == "have":
            self.catch_up(message["from"], message["have"], message["head"])
        elif message["kind"] == "entries":
            self.apply(message["entries"])
        elif message["id"] in self.pending:
            self.pending[message["id"]]["position"] = message["position"]
            if MODE == 1:  # The write returns once it is ordered, before this node has applied it.
                self.answer(message["id"], 200, {"result": "saved"})
            self.apply([])

    def apply(self, entries: list[Json]) -> None:
        applied = len(self.entries)
        for entry in entries:
            if entry["position"] > applied:
                self.waiting[entry["position"]] = entry
            if MODE == 3:  # Each key is a log of its own, so an entry does not wait for those of other keys.
                self.store(entry)
        while len(self.entries) + 1 in self.waiting:
            self.entries.append(self.waiting.pop(len(self.entries) + 1))
            self.store(self.entries[-1])
        if len(self.entries) > applied:
            self.host.log(self.entries[applied:])
        for name in [name for name, write in self.pending.items() if write["position"] <= len(self.entries)]:
            self.answer(name, 200, {"result": "saved"})

    # Retransmission. The primary asks the others what they have, and sends the rest in one batch. An idle node has no timer.

    def keep_probing(self) -> None:
        if not self.is_probing and any(count < len(self.entries) for count in self.confirmed.values()):
            self.is_probing = True
            self.host.after(self.probe_pause, self.probe)

    def probe(self) -> None:
        for peer, count in self.confirmed.items():
            if count < len(self.entries):
                self.host.send(peer, CONTROL_LANE, {"kind": "probe", "head": len(self.entries)})
        self.probe_pause, self.is_probing = min(2 * self.probe_pause, PROBE_MAX), False
        self.keep_probing()

    def confirm(self, head: int) -> None:
        self.host.send(PRIMARY, CONTROL_LANE, {"kind": "have", "from": self.me, "have": len(self.entries), "head": head})

    def catch_up(self, peer: int, have: int, head: int) -> None:
        self.confirmed[peer], self.probe_pause = have, PROBE_MIN
        if have < min(head, len(self.entries)):
            self.host.send(peer, CONTROL_LANE, {"kind": "entries", "entries": self.entries[have:have + BATCH_MAX]})
        self.keep_probing()


def dispatch(replica: Replica, head: str, body: str, respond: Respond) -> None:
    """A body is either a JSON object with the field `value`, or the bare value."""
    try:
        method, path, _ = head.partition("\r")[0].split(" ")
        fields = json.loads(body) if body.startswith("{") else {"value": body} if body else {}
    except ValueError:
        return respond(400, {"error": "malformed request"})
    if path.startswith("/kv/") and method == "GET":
        replica.get(path[4:], respond)
    elif path.startswith("/kv/") and method == "PUT" and "value" in fields:
        replica.put(path[4:], fields["value"], respond)
    else:
        respond(400, {"error": "malformed request"})


if __name__ == "__main__":
    ME, ADDRESSES, MODE = int(sys.argv[1]), sys.argv[3].split(","), int(sys.argv[4]) if len(sys.argv) > 4 else 0
    HOST = Host(ME, sys.argv[2], ADDRESSES)
    REPLICA = Replica(ME, len(ADDRESSES), HOST)
    HOST.serve(REPLICA.receive, partial(dispatch, REPLICA))
