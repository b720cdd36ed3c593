"""A multi-leader store with vector clocks and last-writer-wins. ../README.md describes its requests and modes.

    python3 -S node.py ID FOLDER ADDRESS,ADDRESS,... [MODE [API]]
"""
from __future__ import annotations

import json
import sys
from collections.abc import Callable
from functools import partial

from host import Host, Json, Respond

MODE = 0
DATA_LANES, CONTROL_LANE = 2, 2  # Writes take the data lanes in turn.
PROBE_MIN, PROBE_MAX, TIMEOUT = 0.2, 2.0, 0.5  # seconds
BATCH_MAX = 200


def number_of(write: Json) -> int:
    return write["clock"][write["origin"]]


def covers(clock: list[int], other: list[int]) -> bool:
    return all(mine >= theirs for mine, theirs in zip(clock, other))


def merged(clock: list[int], other: list[int]) -> list[int]:
    return list(map(max, clock, other))


class Replica:
    """The protocol. A write is durable before it is shown, sent or acknowledged."""

    def __init__(self, me: int, nodes: int, host: Host) -> None:
        self.me, self.host = me, host
        self.peers = [node for node in range(nodes) if node != me]
        self.clock = [0] * nodes  # how many writes of each origin are applied
        self.data: dict[str, Json] = {}  # the winning write of each key
        self.own: list[Json] = []
        self.waiting: dict[tuple[int, int], Json] = {}  # writes that have arrived but are not applied, by origin and number
        self.parked: list[tuple[list[int], Callable[[], None]]] = []  # requests whose token is ahead of the clock
        self.confirmed = dict.fromkeys(self.peers, 0)
        self.probe_pause, self.is_probing = PROBE_MIN, False
        for write in host.recover():
            self.count(write)
            self.store(write)
        for peer in self.peers:
            self.confirm(peer, sys.maxsize)
        self.keep_probing()

    def count(self, write: Json) -> None:
        self.clock[write["origin"]] = number_of(write)
        if write["origin"] == self.me:
            self.own.append(write)

    def store(self, write: Json) -> None:
        if write["key"] not in self.data or write["stamp"] > self.data[write["key"]]["stamp"]:
            self.data[write["key"]] = write

    # Clients.

    def get(self, key: str, token: list[int], respond: Respond) -> None:
        def answer() -> None:
            context = merged(token, self.clock)
            if MODE == 12 and key in self.data:  # The clock of the value replaces the token, instead of being merged into it.
                context = self.data[key]["clock"]
            if key in self.data:
                return respond(200, {"context": context, "value": self.data[key]["value"]})
            respond(404, {"context": context, "error": "no such key"})

        needed = token
        if MODE == 6 and key in self.data:  # Only the token's entry for the writer of this key is checked.
            needed = [count if node == self.data[key]["origin"] else 0 for node, count in enumerate(token)]
        self.once_covered(needed, answer, respond)

    def put(self, key: str, value: object, token: list[int], respond: Respond) -> None:
        def answer() -> None:
            clock = [count + (node == self.me) for node, count in enumerate(self.clock)]
            write = {"origin": self.me, "clock": clock, "stamp": [sum(clock), self.me], "key": key, "value": value}
            if MODE == 4:  # The wall clock decides which write is the last.
                write["stamp"] = [self.host.wall_clock(), self.me]
            self.host.log([write])
            self.count(write)
            self.store(write)
            for peer in self.peers:
                self.host.send(peer, number_of(write) % DATA_LANES, {"kind": "write", "writes": [write]})
            self.keep_probing()
            respond(200, {"context": clock, "result": "saved"})

        self.once_covered(token, answer, respond)

    def once_covered(self, token: list[int], answer: Callable[[], None], respond: Respond) -> None:
        def give_up() -> None:
            if (token, answer) in self.parked:
                self.parked.remove((token, answer))
                respond(503, {"error": "this node is behind the context"})

        if covers(self.clock, token):
            return answer()
        self.parked.append((token, answer))
        self.host.after(TIMEOUT, give_up)

    # Peers.

    def receive(self, message: Json) -> None:
        if message["kind"] == "probe":
            return self.confirm(message["from"], message["head"])
        if message["kind"] == "have":
            return self.catch_up(message["from"], message["have"], message["head"])
        for write in message["writes"]:
            if number_of(write) > self.clock[write["origin"]]:
                self.waiting[write["origin"], number_of(write)] = write
        due = self.take_due()
        if due:
            self.host.log(due)
        if MODE == 8 and message["kind"] == "catch-up":  # A catch-up goes key by key, and lets requests in between.
            while due:
                self.host.after(0.005 * (len(due) - 1), partial(self.store, due.pop(due.index(max(due, key=lambda write: write["key"])))))
        for write in due:
            self.store(write)
        for request in [request for request in self.parked if covers(self.clock, request[0])]:
            self.parked.remove(request)
            request[1]()

    def take_due(self) -> list[Json]:
        """Counts the waiting writes that can be applied, and returns them in a causal order."""
        due, count = [], -1
        while count < len(due):
            count = len(due)
            for origin in self.peers:
                write = self.waiting.get((origin, self.clock[origin] + 1))
                if write and self.has_dependencies(write):
                    due.append(self.waiting.pop((origin, number_of(write))))
                    self.count(write)
        return due

    def has_dependencies(self, write: Json) -> bool:
        have = list(self.clock)
        if MODE == 1:  # Off by one.
            have = [count + 1 for count in have]
        if MODE == 2:  # It is enough that a direct dependency has arrived, although that one waits for its own.
            for origin in set(self.peers) - {write["origin"]}:
                have = merged(have, self.waiting.get((origin, write["clock"][origin]), {"clock": have})["clock"])
        have[write["origin"]] = number_of(write)
        return covers(have, write["clock"])

    # Retransmission. An origin asks its peers what they have, and sends the rest in one batch. An idle node has no timer.

    def keep_probing(self) -> None:
        if not self.is_probing and any(count < len(self.own) for count in self.confirmed.values()):
            self.is_probing = True
            self.host.after(self.probe_pause, self.probe)

    def probe(self) -> None:
        for peer in self.peers:
            if self.confirmed[peer] < len(self.own):
                self.host.send(peer, CONTROL_LANE, {"kind": "probe", "from": self.me, "head": len(self.own)})
        self.probe_pause, self.is_probing = min(2 * self.probe_pause, PROBE_MAX), False
        self.keep_probing()

    def confirm(self, peer: int, head: int) -> None:
        self.host.send(peer, CONTROL_LANE, {"kind": "have", "from": self.me, "have": self.clock[peer], "head": head})

    def catch_up(self, peer: int, have: int, head: int) -> None:
        self.confirmed[peer], self.probe_pause = have, PROBE_MIN
        if have < min(head, len(self.own)):
            writes = self.own[have:have + BATCH_MAX]
            if MODE == 11:  # A catch-up is compacted: a write becomes a no-op if a later one in the batch has the same key.
                newest = {write["key"]: write for write in writes}
                writes = [write if newest[write["key"]] is write else {**write, "key": None, "value": None} for write in writes]
            self.host.send(peer, CONTROL_LANE, {"kind": "catch-up", "writes": writes})
        self.keep_probing()


def dispatch(replica: Replica, api: str, head: str, body: str, respond: Respond) -> None:
    """A body is either a JSON object with the field `value`, or the bare value. The API determines where the token is."""
    prefix = "/kvs/" if api == "assignment" else "/kv/"
    try:
        method, path, _ = head.partition("\r")[0].split(" ")
        fields = json.loads(body) if body.startswith("{") else {"value": body} if body else {}
        token = [int(count) for count in token_of(api, head, fields, len(replica.clock)) or [0] * len(replica.clock)]
    except (ValueError, TypeError, OverflowError, AttributeError):
        return respond(400, {"error": "malformed request"})
    key = path[len(prefix):]
    respond = partial(respond_in, api, key in replica.data, respond)
    if not path.startswith(prefix) or len(token) != len(replica.clock):
        respond(400, {"error": "malformed request"})
    elif method == "GET":
        replica.get(key, token, respond)
    elif method == "PUT" and "value" in fields:
        replica.put(key, fields["value"], token, respond)
    else:
        respond(400, {"error": "malformed request"})


def token_of(api: str, head: str, fields: Json, nodes: int) -> list | None:
    """Returns the counts in a request's token, or None if it has no token."""
    if api == "body":
        return fields.get("context")
    if api == "assignment":
        metadata = fields.get("causal-metadata")
        return None if metadata is None else [metadata.get(f"n{node}", 0) for node in range(nodes)]
    headers = {name.lower(): text.strip() for name, _, text in (line.partition(":") for line in head.split("\r\n")[1:])}
    cookies = {name.strip(): text for name, _, text in (cookie.partition("=") for cookie in headers.get("cookie", "").split(";"))}
    text = headers.get("x-context", "") if api == "header" else cookies.get("context", "")
    return None if text in ("", "null") else text.split(".")


def respond_in(api: str, key_existed: bool, respond: Respond, status: int, fields: Json) -> None:
    """Translates a response of the API `body` into another API."""
    if api == "assignment" and status in (404, 503):
        return respond(status, {"error": "Key does not exist" if status == 404 else "Causal dependencies not satisfied; try again later"})
    if api == "body" or "context" not in fields:
        return respond(status, fields)
    context = fields.pop("context")
    if api == "assignment":
        result = "found" if "value" in fields else "replaced" if key_existed else "created"
        metadata = {f"n{node}": count for node, count in enumerate(context) if count}
        return respond(201 if result == "created" else 200, {**fields, "result": result, "causal-metadata": metadata})
    text = ".".join(map(str, context))
    respond(status, fields, f"X-Context: {text}" if api == "header" else f"Set-Cookie: context={text}; Path=/; HttpOnly")


if __name__ == "__main__":
    ME, ADDRESSES, MODE = int(sys.argv[1]), sys.argv[3].split(","), int(sys.argv[4]) if len(sys.argv) > 4 else 0
    API = sys.argv[5] if len(sys.argv) > 5 else "body"
    if API not in ("body", "header", "cookie", "assignment"):
        sys.exit(f"unknown API: {API}")
    HOST = Host(ME, sys.argv[2], ADDRESSES)
    REPLICA = Replica(ME, len(ADDRESSES), HOST)
    HOST.serve(REPLICA.receive, partial(dispatch, REPLICA, API))
