#!/usr/bin/env python3
"""Prints how fast the simulator runs real servers: simulated seconds for each CPU second, at 50 operations a second for a minute.

The CPU time is that of Clio and of every process that it starts, and includes the start of the servers.
The simulated time runs from the first operation to the last. Each row is the median of its runs.
"""
import argparse
import contextlib
import ctypes
import json
import os
import pathlib
import resource
import subprocess
import sys
import tempfile

PR_SET_CHILD_SUBREAPER = 36
EXAMPLE = pathlib.Path(__file__).resolve().parents[2] / "docs/examples/store"
WORKLOAD = "--runtime sim --nodes 3 --clients 5 --think 100000 --ops 3000 --duration 60000000".split()
STORES = [  # name, target, arguments
    ("Redis with Sentinel", 20, ["--system", "redis", "--launch"]),
    ("etcd", 8, ["--system", "etcd", "--launch"]),
    ("example store", None, ["--server", "python3 node.py {id} {folder} {ports}", "--client", "python3 client.py {ports}"]),
]


def cpu_of_children():
    with contextlib.suppress(ChildProcessError):
        while True:
            os.wait()
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def measure(command):
    """Simulated seconds for each CPU second, simulated seconds, CPU seconds and operations."""
    with tempfile.TemporaryDirectory() as folder:
        history, before = pathlib.Path(folder, "run.jsonl"), cpu_of_children()
        done = subprocess.run([*command, "-o", history], cwd=EXAMPLE, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            sys.exit(done.stdout + done.stderr)
        cpu = cpu_of_children() - before
        calls = [line["call"] for line in map(json.loads, history.read_text().splitlines()) if "call" in line]
    seconds = (max(calls) - min(calls)) / 1e6
    return seconds / cpu, seconds, cpu, len(calls)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clio", required=True, type=os.path.abspath)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--only", default="", help="only the stores whose name contains this text")
    parser.add_argument("--faults", default="none", help="as clio record takes them")
    options = parser.parse_args()
    # A process whose parent is killed becomes our child, so that its time is counted too.
    if ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, *map(ctypes.c_ulong, (1, 0, 0, 0))) != 0:
        sys.exit("cannot become a subreaper")
    print("| store | operations | simulated seconds | CPU seconds | simulated seconds for each CPU second | target |")
    print("| --- | --- | --- | --- | --- | --- |")
    for name, target, arguments in STORES:
        if options.only in name:
            runs = sorted(measure([options.clio, "record", *arguments, *WORKLOAD, "--faults", options.faults]) for _ in range(options.runs))
            speed, seconds, cpu, operations = runs[len(runs) // 2]
            mark = "" if target is None else f"{target}" if speed >= target else f"{target}, missed"
            print(f"| {name} | {operations:,} | {seconds:.0f} | {cpu:.2f} | {speed:.1f} | {mark} |", flush=True)


if __name__ == "__main__":
    main()
