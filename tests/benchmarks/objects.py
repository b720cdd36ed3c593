#!/usr/bin/env python3
"""Times `clio check -m linearizable` on histories of objects, as a whole process, and optionally a peer on the same files.

Each history comes from a correct object: clients call it at random times, and some calls time out. In a violated history,
one late answer is wrong. Times are only printed; the script fails if two programs give different verdicts.

A peer is any finished program, kept outside this repository. Its exit status is ignored. It is started as

    PROGRAM SECONDS FILE

FILE is in Clio's native format (adapters/formats/native/README.md): a header that names the object, then one operation a line.

    {"clio":1,"object":"queue"}
    {"process":0,"key":0,"op":"enqueue","value":1,"call":9,"return":301}
    {"process":1,"key":0,"op":"dequeue","call":37,"return":null}

The class Key in this script's source says what each object answers. Within SECONDS the program prints whether the history is linearizable:

    {"verdict":"satisfied"}        or "violated", or "unknown"

Speed is compared only where one of the two programs needs more than 100 ms. A cross marks such a row if the peer is faster,
or if only the peer answers. "none" in the table means no verdict within the limits.
"""
import argparse
import dataclasses
import json
import math
import os
import pathlib
import random
import resource
import statistics
import subprocess
import sys
import time

sys.dont_write_bytecode = True

ROWS = [  # object, distinct values, operations, clients, keys, share of unknown ones, violated
    ("text", False, 10_000, 16, 10, 0.01, False),
    ("text", True, 1_000, 4, 1, 0.01, True),
    ("stack", False, 10_000, 16, 10, 0, False),
    ("stack", False, 1_000, 4, 1, 0.01, False),
    ("stack", True, 10_000, 16, 10, 0.01, False),
    ("list", False, 10_000, 16, 10, 0.01, True),
    ("counter", True, 1_000, 16, 1, 0.01, False),
    ("queue", True, 10_000, 16, 10, 0.01, False),
    ("queue", False, 1_000, 4, 1, 0.01, False),
    ("queue", True, 300, 4, 1, 0.01, True),
    ("queue", True, 1_000, 16, 1, 0.01, True),
    ("stack", False, 300, 4, 1, 0.01, True),
    ("set", True, 10_000, 16, 10, 0.01, False),
    ("mutex", True, 1_000, 8, 1, 0.01, False),
    ("register", True, 10_000, 10, 1, 0.01, False),
    ("register", False, 10_000, 10, 1, 0.01, False),
    ("register", True, 100_000, 10, 1, 0, False),
    ("versioned-register", True, 10_000, 16, 10, 0.01, False),
    ("versioned-register", True, 1_000, 8, 1, 0.01, True),
    ("lease", True, 10_000, 16, 10, 0.01, False),
    ("log", True, 10_000, 16, 10, 0.01, False),
    ("log", True, 1_000, 8, 1, 0.01, True),
    ("set", True, 300, 4, 1, 0.01, True),
    ("text", False, 300, 4, 1, 0.01, True),
    ("counter", True, 300, 4, 1, 0.01, True),
    ("versioned-register", False, 300, 4, 1, 0.01, False),
    ("log", False, 300, 4, 1, 0.01, False),
    ("text", True, 1_000, 16, 1, 0.01, True),
    ("stack", False, 1_000, 16, 1, 0.01, False),
    ("lease", True, 100_000, 16, 10_000, 0.01, False),
]
GRID = [  # every object, whether or not anybody can decide it; a lock and a lease have no values and are not spoiled
    (kind, distinct, *size, 0.01, violated)
    for kind in sorted({row[0] for row in ROWS}) for distinct in (True, False) for violated in (False, True)
    for size in ((300, 4, 1), (1_000, 4, 1), (1_000, 8, 1), (1_000, 16, 1), (10_000, 16, 10))
    if kind not in ("mutex", "lease") or (distinct and not violated)
]
BYTES_AT_MOST = 8 * 10**9
COMPARED_ABOVE = 0.1  # seconds
ADDS = {"text": "append", "stack": "push", "list": "append", "counter": "add", "queue": "enqueue", "set": "add", "register": "write"}
TAKES = {"stack": "pop", "queue": "dequeue"}
BUILT_IN = {*ADDS, "mutex"}


class Key:
    """What one key holds."""

    def __init__(self, kind):
        self.kind, self.items, self.sum, self.holder = kind, [], 0, None

    def answer(self, operation, process):
        """Lets it take effect; answers the result, or None where it has none, and whether it could."""
        name, value = operation["op"], operation.get("value")
        if self.kind not in BUILT_IN:
            return self.own_answer(operation, process), True
        if name == "acquire":
            if self.holder is not None:
                return None, False
            self.holder = process
        elif name == "release":
            if self.holder != process:
                return None, False
            self.holder = None
        elif name in ("pop", "dequeue"):
            return (self.items.pop(-1 if name == "pop" else 0) if self.items else None), True
        elif name == "write":
            self.items = [value]
        elif name == "read" and self.kind == "register":
            return (self.items[0] if self.items else None), True
        elif name == "read":
            return self.sum if self.kind == "counter" else "".join(self.items) if self.kind == "text" else sorted(self.items) if self.kind == "set" else list(self.items), True
        elif self.kind == "counter":
            self.sum += value
        elif self.kind != "set" or value not in self.items:
            self.items.append(value)
        return None, True

    def own_answer(self, operation, process):
        """The same of the objects that ship as texts (adapters/objects/shipped)."""
        name = operation["op"]
        if name == "get":  # versions count the writes
            return {"value": self.items[-1], "version": len(self.items)} if self.items else None
        if name == "put":
            if operation.get("if_version", len(self.items)) != len(self.items):
                return "conflict"
            self.items.append(operation["value"])
            return "ok"
        if name == "append":
            self.items.append(operation["value"])
            return len(self.items) - 1
        if name == "tail":
            return len(self.items)
        if name == "read":
            return self.items[operation["offset"]:][:operation["limit"]]
        if name == "release":
            if self.holder != process:
                return "not yours"
            self.holder = None
            return "ok"
        if self.holder is not None:
            return "held"
        self.holder = process
        self.sum += 1
        return self.sum

    def asked(self, dice, value, process):
        """What a client asks of one of these."""
        end = len(self.items)
        if self.kind == "lease":
            return {"op": "release" if self.holder == process or dice.random() < 0.05 else "acquire"}
        if self.kind == "log":
            reads = {"op": "tail"} if dice.random() < 0.5 else {"op": "read", "offset": dice.randrange(end + 1), "limit": 10}
            return {"op": "append", "value": value} if dice.random() < 0.5 else reads
        if dice.random() < 0.5:
            return {"op": "get"}
        return {"op": "put", "value": value, **({"if_version": end - (dice.random() < 0.2)} if end and dice.random() < 0.5 else {})}


def history(kind, distinct, operations, clients, keys, unknown, violated, seed=1):
    """The lines of a history, by calls."""
    dice = random.Random(seed)
    free, calls = [0] * clients, []
    for _ in range(operations):
        client = min(range(clients), key=lambda c: free[c])
        call = free[client] + dice.randrange(1, 40)
        end = call + dice.randrange(2, 400)
        free[client] = end
        calls.append((dice.randrange(call, end + 1), len(calls), client, call, end))
    objects = [Key(kind) for _ in range(keys)]
    lines = [None] * operations
    spoil = 9 * operations // 10 if violated else None
    for place, (_, number, client, call, end) in enumerate(sorted(calls)):
        key = dice.randrange(keys)
        value = number + 1 if distinct else dice.randrange(1, 6)
        if kind not in BUILT_IN:
            operation = objects[key].asked(dice, value, client)
        elif kind == "mutex":
            operation = {"op": "release" if objects[key].holder == client else "acquire"}
        elif kind in TAKES:
            operation = {"op": ADDS[kind], "value": value} if dice.random() < 0.5 else {"op": TAKES[kind]}
        else:
            few = kind in ("text", "list") and len(objects[key].items) > 200  # so that reads do not grow for ever
            add = dice.random() < (0.05 if few else 0.5)
            operation = {"op": ADDS[kind], "value": f"{value}," if kind == "text" else value} if add else {"op": "read"}
        lost = dice.random() < unknown
        line = {"process": client, "key": key, **operation}
        if lost:
            if dice.random() < 0.5:
                objects[key].answer(operation, client)
            line.update(call=call, **{"return": None})
        else:
            result, possible = objects[key].answer(operation, client)
            if kind not in BUILT_IN:
                if spoil is not None and place >= spoil and operation["op"] in ("get", "tail") and result:
                    result, spoil = ({**result, "version": result["version"] - 1} if kind == "versioned-register" else result // 2), None
                line["result"] = result
            elif operation["op"] in ("read", "pop", "dequeue"):
                if spoil is not None and place >= spoil and result:
                    result, spoil = (result[2:] if kind == "text" else result[1:] if isinstance(result, list) else result + 1), None
                line["value"] = result
            line.update(call=call, **{"return": end})
            if not possible:
                line["status"] = "fail"
        lines[number] = line
    return [{"clio": 1, "object": kind}, *sorted(lines, key=lambda line: line["call"])]


@dataclasses.dataclass
class Run:
    verdict: str
    seconds: float  # infinite where the verdict is unknown
    bytes: int
    method: str

    def __str__(self):
        return "none" if self.verdict == "unknown" else f"{1000 * self.seconds:,.0f}"


def run(command, cpu):
    """Runs a program that keeps its own time limit. One that prints nothing, as when it runs out of memory, has no answer."""
    def limit_memory():
        resource.setrlimit(resource.RLIMIT_DATA, (BYTES_AT_MOST, BYTES_AT_MOST))

    begin = time.perf_counter()
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, preexec_fn=limit_memory) as process:
        output = process.stdout.read()
        usage = os.wait4(process.pid, 0)[2]
    seconds = usage.ru_utime + usage.ru_stime if cpu else time.perf_counter() - begin
    result = json.loads(output) if output else {"verdict": "unknown"}
    result = result["results"][0] if "results" in result else result
    return Run(result["verdict"], math.inf if result["verdict"] == "unknown" else seconds, usage.ru_maxrss * 1024, result.get("method", ""))


def best_of(commands, runs, cpu):
    """The fastest run of each command. They take turns, so that a busy machine slows all alike; what takes seconds runs once."""
    best = [run(command, cpu) for command in commands]
    for _ in range(runs - 1):
        best = [min(known, run(command, cpu), key=lambda one: one.seconds) if known.seconds < 2 else known for known, command in zip(best, commands)]
    return best


def summary(pairs):
    """Compares (Clio's seconds, the peer's seconds) of all rows."""
    factors = [peer / ours for ours, peer in pairs if COMPARED_ABOVE < max(ours, peer) < math.inf]
    text = f"Only Clio answers {sum(ours < peer == math.inf for ours, peer in pairs)} rows, "
    text += f"only the peer {sum(peer < ours == math.inf for ours, peer in pairs)}, neither {sum(min(pair) == math.inf for pair in pairs)}."
    if factors:
        text += f" Both answer {len(factors)} on which one needs more than 100 ms: Clio is slower on {sum(factor < 1 for factor in factors)}, "
        text += f"and {statistics.median(factors):.1f} times as fast in the median."
    return text


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clio", required=True)
    parser.add_argument("--data", required=True, help="a folder for the history that is being judged")
    parser.add_argument("--peer", metavar="PROGRAM", help="another checker to run on the same files")
    parser.add_argument("--scripts", metavar="FOLDER", help="judge built-in objects also by their Lua scripts in this folder")
    parser.add_argument("--timeout", type=float, default=60, help="seconds for each decision (60)")
    parser.add_argument("--runs", type=int, default=1, help="take the fastest of so many runs (1)")
    parser.add_argument("--cpu", action="store_true", help="CPU time instead of elapsed time, and Clio on one thread: for a busy machine")
    parser.add_argument("--grid", action="store_true", help=f"{len(GRID)} histories instead: each object at five sizes, with and without a wrong answer")
    parser.add_argument("--seed", type=int, default=1, help="of the histories (1)")
    options = parser.parse_args()
    path = pathlib.Path(options.data, "history.jsonl")
    path.parent.mkdir(parents=True, exist_ok=True)
    columns = ["history (values; operations, clients, keys, unknown)", "verdict", "method", "Clio ms"]
    columns += (["as a script ms"] if options.scripts else []) + ["MB"] + (["peer ms", ""] if options.peer else [])
    print("| " + " | ".join(columns) + " |\n|" + " --- |" * len(columns))
    check = [options.clio, "check", "--json", "--no-explain", "--timeout", str(options.timeout), "-m", "linearizable", *(["--jobs", "1"] if options.cpu else [])]
    pairs = []
    for row in GRID if options.grid else ROWS:
        kind, distinct, operations, clients, keys, unknown, _ = row
        path.write_text("".join(json.dumps(line, separators=(",", ":")) + "\n" for line in history(*row, seed=options.seed)))
        commands = [[*check, str(path)]]  # what is not built in is a script already
        if options.scripts and kind in BUILT_IN:
            commands.append([*check, "--object", f"{options.scripts}/{kind}.lua", str(path)])
        runs = best_of(commands + ([[options.peer, str(options.timeout), str(path)]] if options.peer else []), options.runs, options.cpu)
        verdicts = {one.verdict for one in runs} - {"unknown"}
        if len(verdicts) > 1:
            sys.exit(f"{path}: the verdicts differ: {runs}")
        ours = runs[:len(commands)]
        cells = [f"{kind}, {'distinct' if distinct else 'repeated'}; {operations:,}, {clients}, {keys:,}, {unknown:.0%}"]
        cells += [verdicts.pop() if verdicts else "none", ours[0].method, ours[0], *([ours[-1]] if options.scripts else [])]
        cells.append(f"{max(one.bytes for one in ours) / 1e6:,.0f}")
        if options.peer:
            slower, peer = max(one.seconds for one in ours), runs[-1]
            pairs.append((slower, peer.seconds))
            cells += [peer, "✗" if slower > max(peer.seconds, COMPARED_ABOVE) else ""]
        print("| " + " | ".join(map(str, cells)) + " |", flush=True)
    if pairs:
        print("\n" + summary(pairs))


if __name__ == "__main__":
    main()
