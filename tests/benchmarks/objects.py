#!/usr/bin/env python3
"""Decides linearizability of objects other than registers: `clio check` beside Porcupine, on the same histories, in turn.

Histories come from an object that works: clients ask it one thing after the other, at random times, and some never hear the answer. Where a row says "violated", one read late in the history misses what was added last,
or one element is taken out twice. With --porcupine PATH, the folder of Porcupine's source, and Go, its times stand beside Clio's. A row has a cross if Clio misses a target there, with its own object or with the text:
it is slower, or gives no answer within the time limit and 2 GB. Prints only; asserts nothing but that all verdicts are the same.
"""
import argparse
import dataclasses
import json
import os
import pathlib
import random
import resource
import statistics
import subprocess
import sys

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
BYTES_AT_MOST, PEER_BYTES_AT_MOST = 2 * 10**9, 8 * 10**9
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
class Decision:
    verdict: str
    seconds: float
    bytes: int


def decision_of(command, cpu):
    """One run of a program that keeps its own time limit; None where it gives no answer."""
    def limit_memory():
        resource.setrlimit(resource.RLIMIT_DATA, (PEER_BYTES_AT_MOST, PEER_BYTES_AT_MOST))

    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, preexec_fn=limit_memory) as process:
        output = process.stdout.read()
        usage = os.wait4(process.pid, 0)[2]
    result = json.loads(output) if output else {"verdict": "unknown"}
    result = result["results"][0] if "results" in result else result
    if result["verdict"] == "unknown":
        return None
    return Decision(result["verdict"], result.get("cpu", result["seconds"]) if cpu else result["seconds"], usage.ru_maxrss * 1024)


def best_of(commands, runs, cpu):
    """The quickest run of each. They take turns, so that a busy machine slows all alike; what takes seconds is run once."""
    best = [decision_of(command, cpu) for command in commands]
    for _ in range(runs - 1):
        for i, command in enumerate(commands):
            again = decision_of(command, cpu) if best[i] and best[i].seconds < 2 else None
            if again and again.seconds < best[i].seconds:
                best[i] = again
    return best


def milliseconds(decision):
    return "none" if decision is None else f"{1000 * decision.seconds:,.{1 if decision.seconds < 0.1 else 0}f}"


def build_porcupine(source, folder):
    """The program that judges with Porcupine, built beside the data."""
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "main.go").write_text((pathlib.Path(__file__).parent / "porcupine" / "main.go").read_text())
    (folder / "go.mod").write_text("module judge\n\ngo 1.16\n\nrequire github.com/anishathalye/porcupine v0.0.0\n\n"
                                   f"replace github.com/anishathalye/porcupine => {pathlib.Path(source).resolve()}\n")
    subprocess.run(["go", "build", "-o", "judge", "."], cwd=folder, check=True)
    return folder / "judge"


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clio", required=True)
    parser.add_argument("--data", required=True, help="where generated histories are kept")
    parser.add_argument("--porcupine", help="the folder of Porcupine's source; needs Go")
    parser.add_argument("--texts", help="a folder with the same objects in Lua, to be judged as well")
    parser.add_argument("--timeout", type=float, default=60, help="seconds for each decision (60)")
    parser.add_argument("--runs", type=int, default=1, help="take the best of so many, on a machine that does other work (1)")
    parser.add_argument("--cpu", action="store_true", help="what one thread takes, and of Porcupine the CPU seconds of all its threads")
    parser.add_argument("--grid", action="store_true", help=f"{len(GRID)} histories instead: each object at five sizes, with and without a wrong answer")
    parser.add_argument("--seed", type=int, default=1, help="of the histories (1)")
    options = parser.parse_args()
    data = pathlib.Path(options.data)
    data.mkdir(parents=True, exist_ok=True)
    judge = build_porcupine(options.porcupine, data / "porcupine") if options.porcupine else None
    columns = ["history (values; operations, clients, keys, unknown)", "verdict", "Clio ms"] + (["as a Lua text ms"] if options.texts else []) + ["MB"] + (["Porcupine ms", ""] if judge else [])
    print("| " + " | ".join(columns) + " |\n|" + " --- |" * len(columns))
    check = [options.clio, "check", "--json", "--no-explain", "--timeout", str(options.timeout), "-m", "linearizable", *(["--jobs", "1"] if options.cpu else [])]
    factors, alone, neither = [], 0, 0
    for row in GRID if options.grid else ROWS:
        kind, distinct, operations, clients, keys, unknown, _ = row
        path = data / "history.jsonl"
        path.write_text("".join(json.dumps(line, separators=(",", ":")) + "\n" for line in history(*row, seed=options.seed)))
        commands = [[*check, str(path)]]  # what is not built in is a text already
        if options.texts and kind in BUILT_IN:
            commands.append([*check, "--object", f"{options.texts}/{kind}.lua", str(path)])
        decisions = best_of(commands + ([[str(judge), str(options.timeout), str(path)]] if judge else []), options.runs, options.cpu)
        verdicts = {decision.verdict for decision in decisions if decision}
        if len(verdicts) > 1:
            sys.exit(f"{path}: the verdicts differ: {decisions}")
        ours = decisions[:len(commands)]
        held = max((decision.bytes for decision in ours if decision), default=0)
        cells = [f"{kind}, {'distinct' if distinct else 'repeated'}; {operations:,}, {clients}, {keys:,}, {unknown:.0%}", verdicts.pop() if verdicts else "none", milliseconds(ours[0])]
        cells += ([milliseconds(ours[-1])] if options.texts else []) + [f"{held / 1e6:,.0f}" if held else ""]
        if judge:
            peer, answered = decisions[-1], all(ours) and held <= BYTES_AT_MOST
            if answered and peer:
                factors.append(peer.seconds / ours[-1].seconds)
            alone += answered and not peer
            neither += not answered and not peer
            cells += [milliseconds(peer), "" if answered and (not peer or all(decision.seconds <= peer.seconds for decision in ours)) else "✗"]
        print("| " + " | ".join(cells) + " |", flush=True)
    if factors:
        print(f"\nBoth answer {len(factors)}: Clio{' with the text' if options.texts else ''} is slower on {sum(factor < 1 for factor in factors)}, and {statistics.median(factors):.1f} times as fast in the median "
              f"(at least {min(factors):.1f} times). Clio alone answers {alone}, and neither {neither}.")


if __name__ == "__main__":
    main()
