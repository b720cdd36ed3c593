#!/usr/bin/env python3
"""A key-value store for the workload lin-kv, replicated with Raft (Ongaro and Ousterhout, 2014).

Every request, reads included, goes through the log. The node that receives a request forwards it to the leader,
and responds when it applies the entry itself. The term, the vote and the log are kept in the working directory.

`--bug NAME` plants a bug:
  stale-read   The leader serves reads from its local state. --nemesis partition reveals it.
  no-flush     The end of the log stays in a buffer. Only --nemesis kill reveals it.
  apply-twice  A request that is in the log twice takes effect twice. --nemesis duplication reveals it.
"""
import contextlib
import json
import os
import random
import select
import sys
import time
from typing import Any

Json = dict[str, Any]
BUGS = ("stale-read", "no-flush", "apply-twice")
HEARTBEAT = 0.1  # seconds
ELECTION_TIMEOUT = (0.3, 0.6)


class Raft:
    def __init__(self, me: str, nodes: list[str], bug: str) -> None:
        self.me, self.bug = me, bug
        self.peers = [node for node in nodes if node != me]
        self.majority = len(nodes) // 2 + 1

        self.term = 0
        self.vote: str | None = None
        self.log: list[Json] = [{"term": 0}]  # entry 0 is a placeholder
        self.disk = open("raft.jsonl", "a+", encoding="utf-8")
        self.recover()

        self.leader: str | None = None
        self.voters: set[str] = set()  # empty unless this node is a candidate
        self.sent: dict[str, int] = {}  # leader only: the last index sent to each peer
        self.matched: dict[str, int] = {}  # leader only: the last index that each peer has confirmed
        self.committed = 0  # entries are applied as soon as they are committed
        self.values: dict[Any, Any] = {}
        self.applied: dict[str, int] = {}  # each client's highest msg_id that was applied
        self.waiting: dict[str, int] = {}  # for each client, the msg_id that this node must respond to
        self.postpone_election()

    def send(self, dest: str, kind: str, **fields: Any) -> None:
        sys.stdout.write(json.dumps({"src": self.me, "dest": dest, "body": {"type": kind, **fields}}) + "\n")

    def receive(self, src: str, body: Json) -> None:
        if src not in self.peers:
            self.on_client(src, body)
            return
        if body["term"] > self.term:
            self.term, self.vote, self.leader, self.voters = body["term"], None, None, set()
            self.save()
        if body["term"] == self.term:  # an old leader learns the term from the next heartbeat or election
            getattr(self, "on_" + body["type"])(src, body)

    # The disk. A node saves before it sends anything that relies on the change.

    def save(self, start: int | None = None) -> None:
        """Appends a record of the term, the vote and the entries from `start` on."""
        start = start or len(self.log)
        self.disk.write("\n" + json.dumps([self.term, self.vote, start, self.log[start:]]))
        if self.bug != "no-flush":
            self.disk.flush()
            os.fsync(self.disk.fileno())

    def recover(self) -> None:
        self.disk.seek(0)
        for line in self.disk:
            with contextlib.suppress(json.JSONDecodeError):  # a crash may have truncated a record
                self.term, self.vote, start, entries = json.loads(line)
                self.log[start:] = entries

    # Elections

    def postpone_election(self) -> None:
        self.deadline = time.monotonic() + random.uniform(*ELECTION_TIMEOUT)

    def on_deadline(self) -> None:
        if self.leader == self.me:
            self.replicate()
            return
        self.term, self.vote, self.leader, self.voters = self.term + 1, self.me, None, {self.me}
        self.save()
        self.postpone_election()
        for peer in self.peers:
            self.send(peer, "request_vote", term=self.term, last=[self.log[-1]["term"], len(self.log) - 1])
        self.count_votes()

    def on_request_vote(self, src: str, body: Json) -> None:
        if self.vote in (None, src) and body["last"] >= [self.log[-1]["term"], len(self.log) - 1]:
            self.vote = src
            self.save()
            self.postpone_election()
            self.send(src, "vote", term=self.term)

    def on_vote(self, src: str, body: Json) -> None:
        if self.voters:
            self.voters.add(src)
            self.count_votes()

    def count_votes(self) -> None:
        if len(self.voters) >= self.majority:
            self.leader, self.voters = self.me, set()
            self.sent = dict.fromkeys(self.peers, len(self.log) - 1)
            self.matched = dict.fromkeys(self.peers, 0)
            self.propose({})  # entries of earlier terms are committed only together with an entry of this term

    # Replication

    def propose(self, entry: Json) -> None:
        self.log.append({"term": self.term, **entry})
        self.save(len(self.log) - 1)
        self.advance()
        self.replicate()

    def replicate(self) -> None:
        for peer, previous in self.sent.items():
            self.send(peer, "append", term=self.term, previous=previous, previous_term=self.log[previous]["term"],
                      entries=self.log[previous + 1:], committed=self.committed)
            self.sent[peer] = len(self.log) - 1
        self.deadline = time.monotonic() + HEARTBEAT

    def has(self, index: int, term: int) -> bool:
        return index < len(self.log) and self.log[index]["term"] == term

    def on_append(self, src: str, body: Json) -> None:
        self.leader, self.voters = src, set()
        self.postpone_election()
        previous, entries = body["previous"], body["entries"]
        if not self.has(previous, body["previous_term"]):
            self.send(src, "mismatch", term=self.term, committed=self.committed)
            return
        last = previous + len(entries)
        if entries and not self.has(last, entries[-1]["term"]):  # a late or repeated message must not shorten the log
            self.log[previous + 1:] = entries
            self.save(previous + 1)
        self.commit(min(body["committed"], last))
        if entries or last > self.committed:
            self.send(src, "appended", term=self.term, last=last)

    def on_mismatch(self, src: str, body: Json) -> None:
        if self.leader == self.me:
            self.sent[src] = min(self.sent[src], body["committed"])

    def on_appended(self, src: str, body: Json) -> None:
        if self.leader == self.me:
            self.matched[src] = max(self.matched[src], body["last"])
            if self.advance():
                self.replicate()

    def advance(self) -> bool:
        """Commits the entries that a majority has stored. Returns True if the commit index advanced."""
        index = sorted([len(self.log) - 1, *self.matched.values()])[-self.majority]
        if index <= self.committed or not self.has(index, self.term):
            return False
        self.commit(index)
        return True

    # Clients and the key-value store

    def on_client(self, client: str, request: Json) -> None:
        if self.leader is None:
            self.send(client, "error", in_reply_to=request["msg_id"], code=11, text="there is no leader")
        elif self.bug == "stale-read" and self.leader == self.me and request["type"] == "read":
            self.send(client, **self.execute(request), in_reply_to=request["msg_id"])
        else:
            self.waiting[client] = request["msg_id"]
            entry = {"client": client, "request": request}
            if self.leader == self.me:
                self.propose(entry)
            else:
                self.send(self.leader, "forward", term=self.term, entry=entry)

    def on_forward(self, src: str, body: Json) -> None:
        if self.leader == self.me:  # otherwise stay silent: an error would be wrong if a copy of this message got into the log
            self.propose(body["entry"])

    def commit(self, index: int) -> None:
        for entry in self.log[self.committed + 1:index + 1]:
            self.committed += 1
            if "client" not in entry:
                continue
            client, number = entry["client"], entry["request"]["msg_id"]
            if number > self.applied.get(client, -1) or self.bug == "apply-twice":
                self.applied[client] = number
                reply = self.execute(entry["request"])
                if self.waiting.get(client) == number:
                    del self.waiting[client]
                    self.send(client, **reply, in_reply_to=number)

    def execute(self, request: Json) -> Json:
        kind, key = request["type"], request["key"]
        if kind != "write" and key not in self.values:
            return {"kind": "error", "code": 20, "text": "no such key"}
        if kind == "read":
            return {"kind": "read_ok", "value": self.values[key]}
        if kind == "cas" and self.values[key] != request["from"]:
            return {"kind": "error", "code": 22, "text": f"the value is {self.values[key]}"}
        self.values[key] = request["to" if kind == "cas" else "value"]
        return {"kind": kind + "_ok"}


def main() -> None:
    if sys.argv[1:] not in [[], *(["--bug", bug] for bug in BUGS)]:
        sys.exit(__doc__)
    bug = sys.argv[2] if sys.argv[1:] else ""
    node: Raft | None = None
    unfinished = b""  # select() cannot see into the buffer of sys.stdin, so this loop splits the lines itself
    while True:
        if select.select([0], [], [], max(0, node.deadline - time.monotonic()) if node else None)[0]:
            if not (chunk := os.read(0, 1 << 16)):
                return
            *lines, unfinished = (unfinished + chunk).split(b"\n")
            for message in map(json.loads, lines):
                src, body = message["src"], message["body"]
                if node:
                    node.receive(src, body)
                elif body["type"] == "init":
                    node = Raft(body["node_id"], body["node_ids"], bug)
                    node.send(src, "init_ok", in_reply_to=body["msg_id"])
        if node and time.monotonic() >= node.deadline:
            node.on_deadline()
        sys.stdout.flush()


if __name__ == "__main__":
    main()
