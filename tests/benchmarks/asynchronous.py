#!/usr/bin/env python3
"""Prints how long `clio check` takes for eventual, regular and bounded-staleness, beside linearizable and beside reading the file.

The store has five replicas and ten clients. With a `primary`, a replica applies a prefix of one log, up to LAG late, or at once if the
store is `prompt`. With `gossip`, it applies its own updates at once and those of each other replica late. A store that `loses` drops one
acknowledged update. One update in a hundred times out, and half of these take effect. Every replica is read at the end.

Figures are the processor time and the peak memory of the whole process, in the median of three runs.
The script fails on a wrong verdict.
"""
import argparse
import bisect
import heapq
import json
import math
import multiprocessing
import os
import pathlib
import random
import subprocess
import sys
import tempfile

REPLICAS, CLIENTS, LATENCY, LAG = 5, 10, 1_000, 20_000
MODELS = ["linearizable", "regular", "bounded-staleness", "eventual"]
VERDICTS = {"prompt": "ssss", "primary": "vvss", "gossip": "vv?s", "loses": "vv?v"}  # for MODELS: satisfied, violated, either
WORKLOADS = [  # name, object, updates, reads, keys, the value of the i-th update
    ("register", "register", 500_000, 500_000, 100, lambda i, dice: i),
    ("register, five values", "register", 50_000, 50_000, 100, lambda i, dice: dice.randrange(5)),
    ("set", "set", 20_000, 2_000, 1, lambda i, dice: i),
    ("counter", "counter", 100_000, 10_000, 1, lambda i, dice: dice.randrange(5)),
    ("counter, both signs", "counter", 100_000, 10_000, 1, lambda i, dice: dice.randrange(-5, 5)),
]


class Log:
    """The updates of one key that one replica took, in the order of their instants."""

    def __init__(self):
        self.instants, self.values, self.sums = [], [], [0]

    def append(self, instant, value):
        self.instants.append(instant)
        self.values.append(value)
        self.sums.append(self.sums[-1] + value)


def answer(kind, logs, horizons):
    """What a replica holds that has each log up to its horizon."""
    prefixes = [(log, bisect.bisect_right(log.instants, horizon)) for log, horizon in zip(logs, horizons)]
    if kind == "counter":
        return sum(log.sums[size] for log, size in prefixes)
    if kind == "set":
        return [value for log, size in prefixes for value in log.values[:size]]
    return max(((log.instants[size - 1], log.values[size - 1]) for log, size in prefixes if size), default=(0, None))[1]


def operations(workload, store, scale, dice):
    _, kind, updates, reads, keys, value_of = workload
    total = int((updates + reads) * scale)
    logs = [[Log() for _ in range(REPLICAS if store == "gossip" else 1)] for _ in range(keys)]
    clients = [(dice.randrange(LATENCY), 0, process) for process in range(CLIENTS)]  # instant, call, process
    heapq.heapify(clients)
    to_lose, now = store == "loses", 0
    for i in range(total):
        instant, call, process = heapq.heappop(clients)
        now = max(instant, now + 1)
        key, node, end = dice.randrange(keys), process % REPLICAS, now + dice.randrange(LATENCY)
        op = {"process": process, "op": "read", "key": key, "value": None, "call": call, "return": end}
        if dice.random() < reads / (updates + reads):
            horizons = [now - (0 if store == "prompt" else dice.randrange(LAG)) for _ in logs[key]]
            if store == "gossip":
                horizons[node] = now
            op["value"] = answer(kind, logs[key], horizons)
        else:
            op.update(op="write" if kind == "register" else "add", value=value_of(i, dice))
            if dice.random() < 0.01:
                op.update({"return": None, "status": "unknown"})
                process += CLIENTS
            if to_lose and i > total // 2 and op["value"] > 0 and "status" not in op:
                to_lose = False
            elif "status" not in op or dice.random() < 0.5:
                logs[key][node % len(logs[key])].append(now, op["value"])
        heapq.heappush(clients, (end + 1 + dice.randrange(LATENCY), end + 1, process))
        yield op
    for key in range(keys):
        now += 2 * LAG
        for node in range(REPLICAS):
            value = answer(kind, logs[key], [math.inf] * REPLICAS)
            yield {"process": f"n{node}", "op": "read", "key": key, "value": value, "call": now, "return": now + 1, "final": True}


def write(path, workload, store, scale):
    with path.open("w") as file:
        print(json.dumps({"clio": 1, "object": workload[1], "staleness": LAG}), file=file)
        for op in operations(workload, store, scale, random.Random(1)):
            print(json.dumps(op, separators=(",", ":")), file=file)


def run(command):
    """The median of three runs by their seconds; one run if it reaches the time limit."""
    first = run_once(command)
    return first if first[1] > 5 else sorted([first, run_once(command), run_once(command)], key=lambda one: one[1])[1]


def run_once(command):
    """The output, the seconds and the MiB."""
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        output = process.stdout.read()
        usage = os.wait4(process.pid, 0)[2]
    return output, usage.ru_utime + usage.ru_stime, usage.ru_maxrss // 1024


def row(clio, path, workload, store):
    _, seconds, memory = run([clio, "lint", path])
    cells = [f"{seconds:.2f} s"]
    for model, expected in zip(MODELS, VERDICTS[store]):
        output, seconds, peak = run([clio, "check", "--jobs", "1", "--timeout", "10", "-m", model, path])
        verdict = next(word for word in output.replace(":", " ").split() if word in ("satisfied", "violated", "unknown"))
        # Additions that timed out may make up for a lost one, and a register's lost write is overwritten anyway.
        if verdict != "unknown" and expected not in ("?", verdict[0]) and (store != "loses" or workload[1] == "set"):
            sys.exit(f"{workload[0]}, {store}: {model} is {verdict}")
        cells.append(f"{seconds:.2f} s, {verdict}")
        memory = max(memory, peak)
    return f"| {workload[0]} | {store} | {' | '.join(cells)} | {memory} |"


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clio", required=True)
    parser.add_argument("--scale", type=float, default=1, help="of the number of operations (1)")
    parser.add_argument("--only", default="", metavar="TEXT", help="only the rows that contain the text, such as 'set | gossip'")
    parser.add_argument("--data", type=pathlib.Path, help="a folder that keeps the histories for the next run")
    options = parser.parse_args()
    print(f"| workload | store | `clio lint` | {' | '.join(MODELS)} | MiB |\n|{' --- |' * (len(MODELS) + 4)}")
    with tempfile.TemporaryDirectory() as folder:
        for workload in WORKLOADS:
            for store in VERDICTS:
                if options.only not in f"| {workload[0]} | {store} |":
                    continue
                path = (options.data or pathlib.Path(folder)) / f"{workload[0]} {store} {options.scale:g}.jsonl"
                if not path.exists():  # in a process of its own, because children inherit the peak memory of this one
                    writer = multiprocessing.Process(target=write, args=(path, workload, store, options.scale))
                    writer.start()
                    writer.join()
                print(row(options.clio, path, workload, store), flush=True)


if __name__ == "__main__":
    main()
