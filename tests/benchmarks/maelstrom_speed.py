#!/usr/bin/env python3
"""Prints how long two Gossip Glomers challenges take with the Go node of tests/testing/maelstrom/nodes.

Each run is a whole `clio maelstrom test`, with its analysis, trace and report. It shares one core with its nodes.
Maelstrom needs 30 s for each: 20 s of operations, and 10 s before the final reads.
The memory is the peak of the largest process. Each row is the median of its runs, which have the seeds 1, 2, ...
"""
import argparse
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time

NODES = pathlib.Path(__file__).resolve().parents[1] / "testing/maelstrom/nodes"
CHALLENGES = [  # name, target in seconds, options
    ("3c", 2, "--node-count 5 --time-limit 20 --rate 10 --nemesis partition"),
    ("3d", 30, "--node-count 25 --time-limit 20 --rate 100 --latency 100"),
]


def measure(command):
    """Seconds, CPU seconds, MiB and messages."""
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile("w+") as output:
        begin = time.monotonic()
        process = subprocess.Popen(command, cwd=folder, stdout=output, stderr=output)
        _, status, usage = os.wait4(process.pid, 0)
        seconds = time.monotonic() - begin
        if status != 0:
            output.seek(0)
            sys.exit(output.read())
        results = json.loads(pathlib.Path(folder, "store/latest/results.json").read_text())
    return seconds, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, results["net"]["all"]["send-count"]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clio", required=True, type=os.path.abspath)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--only", default="", help="only the challenges whose name contains this text")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        node = pathlib.Path(folder, "node")
        subprocess.run(["go", "build", "-o", node, *sorted(NODES.glob("*.go"))], check=True)
        os.sched_setaffinity(0, {max(os.sched_getaffinity(0))})
        print("| challenge | messages | seconds | CPU seconds | peak MiB | target in seconds |")
        print("| --- | --- | --- | --- | --- | --- |")
        for name, target, arguments in CHALLENGES:
            if options.only in name:
                command = [options.clio, "maelstrom", "test", "-w", "broadcast", "--bin", node, "--runtime", "sim", *arguments.split()]
                runs = sorted(measure([*command, "--seed", str(run + 1), "--", "broadcast"]) for run in range(options.runs))
                seconds, cpu, memory, messages = runs[len(runs) // 2]
                print(f"| {name} | {messages:,} | {seconds:.2f} | {cpu:.2f} | {memory:.0f} | {target}{'' if seconds <= target else ', missed'} |", flush=True)


if __name__ == "__main__":
    main()
