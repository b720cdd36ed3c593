#!/usr/bin/env python3
"""Times `clio check` on histories with scans (docs/speed.md).

    scans.py CLIO [OPERATIONS ...] [--shape NAME] [--variant NAME] [--clients N] [--timeout SECONDS]

The shapes queue, keys, booking and threshold are correct histories with times and unique values, of single operations and of transactions.
They get a plain `clio check`, in three variants: as they are, with a read in place of each scan, and with one row dropped from one scan.

In the shape wide, each transaction scans a tenth of the keys, deletes up to two rows that it found, and inserts a new key. So there are as
many keys as transactions, and about fifteen exist at a time. The store is simulated at three levels of isolation, and only that is checked.
"""
import argparse
import bisect
import collections
import itertools
import json
import os
import random
import subprocess
import tempfile
from typing import Any, Callable, Dict, Iterable, Iterator, List, Set, Tuple

Json = Dict[str, Any]
CLIENTS = 8
LEVELS = ("serializable", "snapshot-isolation", "read-committed")
VARIANTS = ("scans", "reads", "dropped")


class Store:
    """A correct store. Its methods run an operation and return the record of it."""

    def __init__(self, reads_instead: bool) -> None:
        self.dice = random.Random(1)
        self.reads_instead = reads_instead
        self.rows: Dict[int, int] = {}
        self.keys: List[int] = []  # sorted
        self.written = 0
        self.found: List[List[int]] = []  # by the last scan

    def write(self, key: int) -> Json:
        if key not in self.rows:
            bisect.insort(self.keys, key)
        self.written += 1
        self.rows[key] = self.written
        return {"op": "write", "key": key, "value": self.written}

    def delete(self, key: int) -> Json:
        if self.rows.pop(key, None) is not None:
            self.keys.remove(key)
        return {"op": "delete", "key": key}

    def scan(self, request: Json) -> Json:
        first, end = (bisect.bisect_left(self.keys, bound) for bound in (request.get("from", 0), request.get("to", 1 << 60)))
        keys = self.keys[first:end]
        least = request["where"][1] if "where" in request else 0
        self.found = [[key, self.rows[key]] for key in keys[: request.get("limit")] if self.rows[key] >= least]
        if not self.reads_instead:
            return {"op": "scan", **request, "value": self.found}
        key = self.found[0][0] if self.found else request.get("from", 0)
        return {"op": "read", "key": key, "value": self.rows.get(key)}


def queue(store: Store) -> Iterator[Json]:
    if store.dice.random() < (0.6 if len(store.keys) < 10 else 0.3):
        yield store.write(store.written + 1)
        return
    scan, found = store.scan({"limit": 1}), store.found
    yield scan
    if found:
        yield store.delete(found[0][0])


def hundred_keys(store: Store) -> Iterator[Json]:
    start = store.dice.randrange(90)
    yield store.scan({"from": start, "to": start + store.dice.randrange(1, 30)})
    yield store.write(store.dice.randrange(100))
    yield (store.write if store.dice.random() < 0.3 else store.delete)(store.dice.randrange(100))


def booking(store: Store) -> Iterator[Json]:
    start = store.dice.randrange(1000)
    scan, found = store.scan({"from": start, "to": start + 10}), store.found
    yield scan
    yield store.delete(found[0][0]) if found else store.write(start + store.dice.randrange(10))


def threshold(store: Store) -> Iterator[Json]:
    yield store.scan({"where": [">=", store.written - store.dice.randrange(10)]})
    yield store.write(store.dice.randrange(100))


Shape = Callable[[Store], Iterator[Json]]
SHAPES: Dict[str, Shape] = {"queue": queue, "keys": hundred_keys, "booking": booking, "threshold": threshold}


def correct_history(shape: Shape, count: int, in_transactions: bool, variant: str, clients: int) -> Iterator[Json]:
    """Each line takes effect at a random moment between its call and its return, and all clients are busy nearly all the time."""
    store = Store(variant == "reads")
    tasks: List[Iterator[Json]] = [iter(()) for _ in range(clients)]
    free = [0] * clients
    to_drop = variant == "dropped"
    done = 0
    for now in itertools.count(10, 10):
        client = store.dice.choice([one for one in range(clients) if free[one] < now])
        if in_transactions:
            operations = list(shape(store))
        elif not (operations := list(itertools.islice(tasks[client], 1))):
            tasks[client] = shape(store)
            operations = [next(tasks[client])]
        if to_drop and done > count // 2 and operations[0]["op"] == "scan" and operations[0]["value"]:
            operations[0]["value"] = operations[0]["value"][1:]
            to_drop = False
        call, free[client] = free[client] + 1, now + store.dice.randrange(10 * clients)
        yield {"process": client, **({"txn": operations} if in_transactions else operations[0]), "call": call, "return": free[client]}
        done += len(operations)
        if done >= count:
            return


def transactions(count: int, level: str) -> Iterator[Json]:
    dice = random.Random(1)
    fresh = dice.sample(range(count), count)
    rows: Dict[int, int] = {}
    running: Dict[int, Tuple[int, List[Json]]] = {}  # by client: the call, and the operations so far

    def scan(start: int) -> Json:
        end = start + count // 10
        return {"op": "scan", "from": start, "to": end, "value": sorted([key, value] for key, value in rows.items() if start <= key < end)}

    now = 0
    free = [0] * CLIENTS
    while fresh:
        now += 1
        client = dice.randrange(CLIENTS)
        if now <= free[client]:
            continue
        if client not in running:
            running[client] = (now, [scan(dice.randrange(-count // 10, count))])
            continue
        call, operations = running.pop(client)
        if level == "serializable":
            operations = [scan(operations[0]["from"])]
        if level == "read-committed":
            operations.append(scan(operations[0]["from"]))
        found: Set[int] = {key for key, _ in operations[-1]["value"] if key in rows}
        for key in sorted(found)[:2]:
            operations.append({"op": "delete", "key": key})
            del rows[key]
        key = fresh.pop()
        delay = dice.randrange(25)  # so answers do not arrive in the order of the commits
        free[client] = now + delay // 10
        rows[key] = now
        yield {"process": client, "txn": [*operations, {"op": "write", "key": key, "value": now}], "call": call * 10, "return": now * 10 + delay}


def measure(command: List[str], name: str, history: Iterable[Json]) -> None:
    with tempfile.NamedTemporaryFile("w", suffix=".jsonl") as file:
        file.writelines(json.dumps(one, separators=(",", ":")) + "\n" for one in history)
        file.flush()
        process = subprocess.Popen([*command, file.name], stdout=subprocess.PIPE)
        assert process.stdout is not None
        verdicts = collections.Counter(result["verdict"] for result in json.load(process.stdout)["results"])
        usage = os.wait4(process.pid, 0)[2]
    counts = ", ".join(f"{count} {verdict}" for verdict, count in verdicts.items())
    print(f"{name}: {counts} in {usage.ru_utime + usage.ru_stime:.1f} CPU s, {usage.ru_maxrss // 1024} MiB", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clio")
    parser.add_argument("operations", type=int, nargs="*", default=[100_000, 1_000_000])
    parser.add_argument("--shape", choices=[*SHAPES, "wide"], action="append")
    parser.add_argument("--variant", choices=VARIANTS, action="append")
    parser.add_argument("--clients", type=int, default=CLIENTS)
    parser.add_argument("--timeout", default="60", help="of the shape wide")
    given = parser.parse_args()
    command = [given.clio, "check", "--json"]
    for count, shape in itertools.product(given.operations, given.shape or [*SHAPES, "wide"]):
        if shape == "wide":
            for level in LEVELS:
                measure([*command, "--timeout", given.timeout, "-m", level], f"{count} wide {level}", transactions(count, level))
            continue
        for in_transactions, variant in itertools.product((False, True), given.variant or VARIANTS):
            name = f"{count} {shape} {'in transactions' if in_transactions else 'alone'}, {variant}"
            measure(command, name, correct_history(SHAPES[shape], count, in_transactions, variant, given.clients))


if __name__ == "__main__":
    main()
