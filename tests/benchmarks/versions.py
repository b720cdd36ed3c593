#!/usr/bin/env python3
"""Times `clio check --version-order` on a correct history, and on the same history with one stale read (docs/speed.md).

    versions.py CLIO [OPERATIONS ...] [--store NAME] [--keys N] [--runs N] [--timeout SECONDS]

Sixteen clients read, write five values and delete, and 1 % of the updates time out. The stores differ in what they report:

    revision  every response has the store's revision, and a delete of a missing key does not raise it (etcd's header.revision)
    modified  a put and a value have the revision of the put, and a delete or a missing key has none (ZooKeeper's mzxid)

Exits with 1 if a verdict is wrong, or if a violation costs more than three times as much as the pass.
"""
import argparse
import itertools
import json
import os
import random
import statistics
import subprocess
import sys
import tempfile

CLIENTS = 16
STORES = ("revision", "modified")
RATIO_MAX = 3


def operations(store, count, keys, is_stale):
    """Each operation takes effect between its call and its return. The stale read returns the value of the 100th put before it."""
    dice = random.Random(1)
    revision, rows, puts = 0, {}, {key: [] for key in range(keys)}
    free, names = [0] * CLIENTS, list(range(CLIENTS))
    for number, now in zip(range(count), itertools.count(10, 10)):
        client = dice.choice([one for one in range(CLIENTS) if free[one] < now])
        key, kind = dice.randrange(keys), dice.choices(("read", "write", "delete"), (5, 4, 1))[0]
        row = {"process": names[client], "op": kind, "key": key, "call": free[client] + 1}
        row["return"] = free[client] = now + dice.randrange(10 * CLIENTS)
        times_out = kind != "read" and dice.random() < 0.01
        takes_effect = not times_out or dice.random() < 0.5
        if kind == "write":
            row["value"] = dice.randrange(5)
        if kind == "write" and takes_effect:
            revision += 1
            rows[key] = row["value"], revision
            if not times_out:
                puts[key].append(rows[key])
        if kind == "delete" and takes_effect and rows.pop(key, None):
            revision += 1
        value, modified = rows.get(key, (None, None))
        version = revision if store == "revision" else modified
        if kind == "read" and is_stale and number > count // 2:
            (value, version), is_stale = puts[key][-min(100, len(puts[key]))], False
        if kind == "read":
            row["value"] = value
        if times_out:
            row["return"] = None
            names[client] += CLIENTS
        elif version is not None:
            row["version"] = version
        yield row


def measure(command, runs):
    """Returns the exit status, the median of the CPU seconds, and the peak memory in MiB."""
    seconds = []
    for _ in range(runs):
        _, status, usage = os.wait4(subprocess.Popen(command, stdout=subprocess.DEVNULL).pid, 0)
        seconds.append(usage.ru_utime + usage.ru_stime)
    return os.waitstatus_to_exitcode(status), statistics.median(seconds), usage.ru_maxrss // 1024


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clio")
    parser.add_argument("operations", nargs="*", type=int, default=[100_000, 1_000_000])
    parser.add_argument("--store", choices=STORES, action="append")
    parser.add_argument("--keys", type=int, action="append")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--timeout", default="60")
    options = parser.parse_args()
    print("| store | operations | keys | correct | one stale read | ratio |\n| --- | ---: | ---: | ---: | ---: | ---: |")
    misses = 0
    for store, count, keys in itertools.product(options.store or STORES, options.operations, options.keys or (1, 1000)):
        figures = []
        for is_stale in (False, True):
            with tempfile.NamedTemporaryFile("w", suffix=".jsonl") as file:
                file.writelines(json.dumps(row, separators=(",", ":")) + "\n" for row in operations(store, count, keys, is_stale))
                file.flush()
                check = [options.clio, "check", "-m", "linearizable", "--version-order", "--timeout", options.timeout, file.name]
                figures.append(measure(check, options.runs))
        statuses, seconds, _ = zip(*figures)
        ratio = seconds[1] / seconds[0]
        miss = f" exit statuses {statuses}" if statuses != (0, 1) else " missed" if ratio > RATIO_MAX else ""
        misses += bool(miss)
        cells = " | ".join(f"{time:.2f} s, {memory} MiB" for _, time, memory in figures)
        print(f"| {store} | {count:,} | {keys:,} | {cells} | {ratio:.1f}{miss} |", flush=True)
    return 1 if misses else 0


if __name__ == "__main__":
    sys.exit(main())
