#!/usr/bin/env python3
"""Runs the rows of tests/testing/maelstrom/nodes/cases.txt with many seeds, and prints a table.

A correct node must be valid under every seed, without a warning.
A bug must be caught by one seed at least, with the finding of its row.
The exit status is 1 if a row fails. The output of a correct node's failure goes to standard error.
"""
import argparse
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
NODES = ROOT / "tests/testing/maelstrom/nodes"


def cases(go_node):
    """Yields the node's name, the workload, the bug, the finding, the options and the node's arguments."""
    rows = [line.split() for line in (NODES / "cases.txt").read_text().splitlines() if line and not line.startswith("#")]
    common = rows[0][4:]
    for nodes, workload, bug, finding, *own in rows[1:]:
        options = [*common, *own, "-w", workload, "--bin"]
        bugs = [] if bug == "-" else [bug]
        if nodes == "raft":
            yield "Raft", workload, bug, finding, [*options, ROOT / "docs/examples/maelstrom/raft.py"], bugs and ["--bug", bug]
        else:
            yield "Python", workload, bug, finding, [*options, NODES / "node.py"], [workload, *bugs]
            yield "Go", workload, bug, finding, [*options, go_node], [workload, *bugs]


def run(clio, options, arguments, seed, count=1):
    """The finished process, and the findings of its last seed."""
    with tempfile.TemporaryDirectory() as store:
        command = [clio, "maelstrom", "test", *options, "--runtime", "sim", "--shrink-limit", "0", "--store", store,
                   "--seed", str(seed), "--test-count", str(count), "--", *arguments]
        done = subprocess.run(command, capture_output=True, text=True, check=False, env={**os.environ, "PATH": "/usr/bin:" + os.environ["PATH"]})
        if done.returncode not in (0, 1, 2):
            sys.exit(done.stdout + done.stderr)
        return done, json.loads(pathlib.Path(store, "latest/results.json").read_text())["findings"]


def matches(finding, expected):
    return finding["valid"] is False and finding["kind"] == expected.rstrip("!") and (finding.get("stricter") or not expected.endswith("!"))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clio", required=True, type=os.path.abspath)
    parser.add_argument("--seeds", type=int, default=100, help="for each correct node")
    parser.add_argument("--bug-seeds", type=int, default=10, help="for each bug; up to 100 are tried if none of these catches it")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--only", default="", help="only the rows whose 'NODE WORKLOAD BUG' contains this text; a correct node's BUG is '-'")
    given = parser.parse_args()
    failed = False
    with tempfile.TemporaryDirectory() as folder:
        go_node = pathlib.Path(folder, "node")
        subprocess.run(["go", "build", "-o", go_node, *sorted(NODES.glob("*.go"))], check=True)
        print("| node | workload | bug | result | seconds |")
        print("| --- | --- | --- | --- | --- |")
        for node, workload, bug, expected, options, arguments in cases(go_node):
            if given.only not in f"{node} {workload} {bug}":
                continue
            begin = time.monotonic()
            if bug == "-":
                done, _ = run(given.clio, options, arguments, given.first, given.seeds)
                warned = any(line.startswith("!") for line in done.stdout.splitlines())
                passed, result = done.returncode == 0 and not warned, f"{given.seeds} seeds are valid"
                if not passed:
                    result = "a seed has a warning" if done.returncode == 0 else "a seed is not valid"
                    print(done.stdout + done.stderr, file=sys.stderr)
            else:
                tried = caught = 0
                while tried < given.bug_seeds or (not caught and tried < 100):
                    caught += any(matches(finding, expected) for finding in run(given.clio, options, arguments, given.first + tried)[1])
                    tried += 1
                passed, result = caught > 0, f"{expected.rstrip('!')} in {caught} of {tried} seeds"
            failed |= not passed
            print(f"| {node} | {workload} | {bug} | {'' if passed else 'FAILED: '}{result} | {time.monotonic() - begin:.1f} |", flush=True)
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main()
