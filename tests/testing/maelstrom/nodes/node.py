#!/usr/bin/env python3
"""usage: node.py WORKLOAD [BUG]

A node for each of Maelstrom's workloads, on one thread. Without a bug it is correct under every nemesis.
workloads.go has the same algorithms and bugs. cases.txt says what catches each bug.
"""
import heapq
import itertools
import json
import os
import select
import sys
import time
import types

WORKLOAD, BUG = (*sys.argv[1:], "", "")[:2]
UNAVAILABLE, CRASH, NO_SUCH_KEY, CONFLICT = 11, 13, 20, 30
RETRY_SECONDS = 0.5


class Refusal(Exception):
    """Its argument is the error code for the client."""


# Messages and tasks. A task is a coroutine that waits for a number: a msg_id, or the number of a sleep.

me, nodes = "", []
numbers = itertools.count(int.from_bytes(os.urandom(5), "big"))  # a reply to the process before a kill must match no request
waiting, timers = {}, []


def send(dest, body):
    sys.stdout.write(json.dumps({"src": me, "dest": dest, "body": body}) + "\n")


def run(task, reply=None):
    try:
        waiting[task.send(reply)] = task
    except StopIteration:
        pass


@types.coroutine
def wait(number, seconds):
    if seconds:
        heapq.heappush(timers, (time.monotonic() + seconds, number))
    return (yield number)


async def sleep(seconds):
    await wait(next(numbers), seconds)


async def call(dest, body, timeout=None):
    """The reply's body, or None after the timeout. The services always answer."""
    number = next(numbers)
    send(dest, {**body, "msg_id": number})
    return await wait(number, timeout)


async def answer(server, src, request):
    request["src"], request["unique"] = src, f"{src}-{request['msg_id']}"
    try:
        reply = {"type": request["type"] + "_ok", **(await getattr(server, request["type"])(request) or {})}
    except Refusal as refusal:
        reply = {"type": "error", "code": refusal.args[0]}
    send(src, {**reply, "in_reply_to": request["msg_id"]})


# The key-value services

async def get(store, key):
    return (await call(store, {"type": "read", "key": key})).get("value")


async def put(store, key, value):
    await call(store, {"type": "write", "key": key, "value": value})


async def swap(store, key, old, new):
    if BUG == "no-cas":
        await put(store, key, new)
        return True
    return (await call(store, {"type": "cas", "key": key, "from": old, "to": new, "create_if_not_exists": True}))["type"] == "cas_ok"


async def update(store, key, change):
    """Applies `change` atomically and returns the new value. A missing key is None."""
    while True:
        old = await get(store, key)
        new = change(old)
        if await swap(store, key, old, new):
            return new


class Replica:
    """A map that only grows. An entry is written to a file, and then sent to each peer until that acknowledges it."""
    relays = False

    def __init__(self):
        self.entries, self.peers = {}, []
        self.file = open(os.devnull if BUG == "no-disk" else "entries.jsonl", "a+", encoding="utf-8")
        self.file.seek(0)
        for line in self.file:
            self.absorb(json.loads(line))
        if not self.relays:
            self.connect(node for node in nodes if node != me)

    def connect(self, peers):
        self.peers = [peer for peer in peers if not (BUG == "skip-first" and peer == nodes[0])]
        self.spread(dict(self.entries))

    def apply(self, name, entry):
        pass

    def absorb(self, entries):
        self.entries.update(entries)
        for name, entry in entries.items():
            self.apply(name, entry)

    def store(self, entries):
        fresh = {name: entry for name, entry in entries.items() if name not in self.entries or BUG == "not-idempotent"}
        if fresh:
            self.file.write(json.dumps(fresh) + "\n")
            self.file.flush()
            self.absorb(fresh)
        return fresh

    def spread(self, entries, source=None):
        for peer in self.peers:
            if entries and peer != source:
                run(self.push(peer, entries))

    async def push(self, peer, entries):
        while not await call(peer, {"type": "gossip", "entries": entries}, RETRY_SECONDS):
            if BUG in ("no-retry", "give-up"):
                return False
        return True

    async def gossip(self, request):
        fresh = self.store(request["entries"])
        if self.relays:
            self.spread(fresh, request["src"])


# The workloads. A method answers the requests of its name.

class Echo:
    bugs = ["truncate"]

    async def echo(self, request):
        return {"echo": request["echo"][:14] if BUG == "truncate" else request["echo"]}


class UniqueIds:
    bugs = ["no-disk", "wall-clock"]
    second = count = 0

    async def generate(self, request):
        if not BUG:
            return {"id": (await call("lin-tso", {"type": "ts"}))["ts"]}
        if BUG == "wall-clock" and (now := int(time.time())) != self.second:
            self.second, self.count = now, 0
        self.count += 1
        return {"id": f"{me}-{self.second}-{self.count}"}


class Broadcast(Replica):
    bugs = ["no-retry", "no-disk", "skip-first"]
    relays = True

    async def topology(self, request):
        self.connect(request["topology"].get(me, []))

    async def broadcast(self, request):
        self.spread(self.store({request["unique"]: request["message"]}))

    async def read(self, request):
        return {"messages": list(self.entries.values())}


class GSet(Replica):
    bugs = Broadcast.bugs

    async def add(self, request):
        self.spread(self.store({request["unique"]: request["element"]}))

    async def read(self, request):
        return {"value": list(self.entries.values())}


class GCounter:
    bugs = ["no-cas", "stale-read"]

    async def add(self, request):
        await update("seq-kv", "sum", lambda old: (old or 0) + request["delta"])

    async def read(self, request):
        if BUG != "stale-read":
            await put("seq-kv", "barrier", request["unique"])  # a write of a new value moves this node to the newest state
        return {"value": await get("seq-kv", "sum") or 0}


class PnCounter(Replica):
    bugs = ["not-idempotent", "give-up"]
    total = 0

    def apply(self, name, entry):
        self.total += entry

    async def add(self, request):
        fresh = self.store({request["unique"]: request["delta"]})
        if BUG != "give-up":
            self.spread(fresh)
            return
        for peer in self.peers:  # The error is honest, but the nodes never agree on this addition.
            if not await self.push(peer, fresh):
                raise Refusal(CRASH)

    async def read(self, request):
        return {"value": self.total}


class LinKv:
    """A proxy of the service. With the bug `lease`, only the holder of a lease serves, and it caches reads."""
    bugs = ["seq-kv", "lease"]

    def __init__(self):
        self.serving, self.cache = BUG != "lease", {}
        if BUG == "lease":
            run(self.keep_lease())

    async def keep_lease(self):
        while True:
            lease, now = await get("lin-kv", "lease"), int(time.time() * 1000)
            free = not lease or lease["holder"] == me or lease["until"] < now
            self.serving = free and await swap("lin-kv", "lease", lease, {"holder": me, "until": now + 300})
            if not self.serving:
                self.cache.clear()
            await sleep(0.1)

    async def forward(self, request):
        kind, key = request["type"], request["key"]
        if not self.serving:  # The lease may have expired since keep_lease() last ran.
            raise Refusal(UNAVAILABLE)
        if kind == "read" and key in self.cache:
            return self.cache[key]
        body = {name: request[name] for name in ("type", "key", "value", "from", "to") if name in request}
        reply = await call("seq-kv" if BUG == "seq-kv" else "lin-kv", body)
        if BUG == "lease" and reply["type"] == "read_ok":
            self.cache[key] = reply
        elif reply["type"] != "error":
            self.cache.pop(key, None)
        return reply

    read = write = cas = forward


class Transactions:
    async def txn(self, request):
        steps = request["txn"]
        if BUG == "no-isolation":
            for place, step in enumerate(steps):
                await self.transact([step], f"{request['unique']}-{place}")
                await sleep(0.01)
        else:
            await self.transact(steps, request["unique"])
        return {"txn": [step for step in steps if step[2] is not None or BUG != "drop-steps"]}


class ListAppend(Transactions):
    """Strictly serializable. Lists are immutable values in lww-kv. One value in lin-kv, the root, names the current list of each key."""
    bugs = ["no-cas", "trust-lww", "no-isolation", "drop-steps"]

    async def load(self, name):
        while name and (found := await get("lww-kv", name)) is None:
            if BUG == "trust-lww":
                return None
        return name and found

    async def transact(self, steps, unique):
        for attempt in range(20):
            root = await get("lin-kv", "root") or {}
            lists, written = {}, {}
            for step in steps:
                key = str(step[1])
                if key not in lists:
                    lists[key] = await self.load(root.get(key))
                if step[0] == "r":
                    step[2] = lists[key]
                else:
                    lists[key], written[key] = [*(lists[key] or []), step[2]], f"{unique}-{attempt}-{key}"
            for key, name in written.items():
                await put("lww-kv", name, lists[key])
            if not written or await swap("lin-kv", "root", root, {**root, **written}):
                return
        raise Refusal(CRASH if BUG == "no-isolation" else CONFLICT)


class RwRegister(Transactions, Replica):
    """Read committed and totally available. A transaction runs on one node. Of two writes, the one with the later Lamport time wins."""
    bugs = ["no-isolation", "drop-steps"]

    def __init__(self):
        self.clock, self.registers = 0, {}
        super().__init__()

    def apply(self, name, entry):
        self.clock = max(self.clock, entry["clock"])
        for key, value in entry["writes"].items():
            self.registers[key] = max(self.registers.get(key, ()), (entry["clock"], name, value))

    async def transact(self, steps, unique):
        writes = {}
        for step in steps:
            key = str(step[1])
            if step[0] == "r":
                step[2] = writes.get(key, self.registers.get(key, [None])[-1])
            else:
                writes[key] = step[2]
        if writes:
            self.spread(self.store({unique: {"clock": self.clock + 1, "writes": writes}}))


class Kafka:
    """Each log is one value in lin-kv."""
    bugs = ["no-cas", "poll-skips"]

    async def send(self, request):
        return {"offset": len(await update("lin-kv", "log-" + request["key"], lambda log: [*(log or []), request["msg"]])) - 1}

    async def poll(self, request):
        found = {}
        for key, offset in request["offsets"].items():
            first = offset + 1 if BUG == "poll-skips" and offset else offset
            found[key] = list(enumerate(await get("lin-kv", "log-" + key) or []))[first:]
        return {"msgs": found}

    async def commit_offsets(self, request):
        for key, offset in request["offsets"].items():
            await update("lin-kv", "committed-" + key, lambda old: max(old or 0, offset))

    async def list_committed_offsets(self, request):
        return {"offsets": {key: offset for key in request["keys"] if (offset := await get("lin-kv", "committed-" + key)) is not None}}


SERVERS = {"echo": Echo, "unique-ids": UniqueIds, "broadcast": Broadcast, "g-set": GSet, "g-counter": GCounter, "pn-counter": PnCounter,
           "lin-kv": LinKv, "txn-list-append": ListAppend, "txn-rw-register": RwRegister, "kafka": Kafka}


def messages():
    """Yields what comes in, and runs the timers meanwhile."""
    unfinished = b""
    while True:
        while timers and (timers[0][1] not in waiting or timers[0][0] <= time.monotonic()):
            if task := waiting.pop(heapq.heappop(timers)[1], None):
                run(task)
        sys.stdout.flush()
        if select.select([0], [], [], max(0, timers[0][0] - time.monotonic()) if timers else None)[0]:
            if not (chunk := os.read(0, 1 << 16)):
                return
            *lines, unfinished = (unfinished + chunk).split(b"\n")
            yield from map(json.loads, lines)


def main():
    global me, nodes
    if WORKLOAD not in SERVERS or BUG not in ["", *SERVERS[WORKLOAD].bugs]:
        sys.exit(__doc__)
    for message in messages():
        src, body = message["src"], message["body"]
        if "in_reply_to" in body:
            if task := waiting.pop(body["in_reply_to"], None):
                run(task, body)
        elif body["type"] == "init":
            me, nodes = body["node_id"], body["node_ids"]
            send(src, {"type": "init_ok", "in_reply_to": body["msg_id"]})
            server = SERVERS[WORKLOAD]()
        elif me:
            run(answer(server, src, body))


if __name__ == "__main__":
    main()
