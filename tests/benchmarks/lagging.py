#!/usr/bin/env python3
"""Prints how often and how fast `clio check -m MODEL` decides histories of stores with lagging replicas.

Registers have Jepsen's workload: reads, writes and compare-and-sets of five values. The seeds take turns with 5, 10 and 20 clients,
with 1, 3 and 10 keys, and with 2 % and 5 % timeouts. A seed counts as decided if the whole process gives the expected verdict
within a second of processor time. Times are only printed; the script fails on a wrong verdict.

Any generator will do that takes the options of clio-lagging and writes a history to its standard output.
"""
import argparse
import json
import math
import os
import pathlib
import shlex
import statistics
import subprocess
import sys
import tempfile

CAUSAL = ["causal-convergent", "causal", "weak-causal", "pram"]
ROWS = [  # store, object, operations, values, planted, models
    ("primary", "register", 10_000, 5, False, ["linearizable", "sequential", "cache", *CAUSAL]),
    ("sticky", "register", 10_000, 5, False, ["sequential", "cache", *CAUSAL]),
    ("causal", "register", 10_000, 5, False, ["causal", "weak-causal", "pram"]),
    ("lww", "register", 10_000, 5, False, ["causal-convergent", "weak-causal"]),
    *[(store, "register", 10_000, 5, True, ["linearizable", "sequential", "cache", *CAUSAL]) for store in ("primary", "sticky", "causal", "lww")],
    ("sticky", "counter", 2_000, 5, False, ["sequential"]),
    ("sticky", "queue", 2_000, 0, False, ["sequential"]),
    ("sticky", "list", 500, 5, False, ["sequential"]),
    ("sticky", "set", 500, 5, False, ["sequential"]),
]
SHAPES = [f"--clients {clients} --keys {keys} --timeouts {timeouts}" for timeouts in (0.05, 0.02) for clients in (20, 10, 5) for keys in (10, 3, 1)]
SECONDS = 1


def decide(clio, model, history, expected):
    """The seconds, which are infinite without a verdict, and whether the verdict's evidence was validated."""
    command = [clio, "check", "--json", "--jobs", "1", "--timeout", str(3 * SECONDS), "-m", model, history]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as process:
        output = process.stdout.read()
        usage = os.wait4(process.pid, 0)[2]
    result = json.loads(output)["results"][0]
    if result["verdict"] not in (expected, "unknown"):
        raise ValueError(f"{model} is {result['verdict']}, expected {expected}")
    if result["verdict"] == "unknown":
        return math.inf, False
    return usage.ru_utime + usage.ru_stime, "unchecked" not in result and "degraded" not in result.get("violation", {})


def measure(options, row, models, history):
    """What decide() returns for each seed, by model."""
    store, kind, operations, values, planted, _ = row
    outcomes = {model: [] for model in models}
    for seed in range(options.first_seed, options.first_seed + options.seeds):
        arguments = f"--store {store} --object {kind} --ops {operations} --values {values} {SHAPES[seed % len(SHAPES)]} --seed {seed}"
        arguments += " --plant" if planted else ""
        with history.open("w") as file:
            if subprocess.run([*shlex.split(options.generate), *arguments.split()], stdout=file).returncode != 0:
                print(f"{arguments}: the generator gave no history, so this seed is not counted", file=sys.stderr)
                continue
        for model in models:
            try:
                seconds, validated = decide(options.clio, model, history, "violated" if planted else "satisfied")
            except ValueError as wrong:
                sys.exit(f"{arguments}: {wrong}")
            outcomes[model].append((seconds, validated))
            if seconds > SECONDS:
                print(f"{arguments}: {model} took {seconds:.2f} s", file=sys.stderr)
    return outcomes


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clio", required=True)
    parser.add_argument("--generate", required=True, metavar="COMMAND", help="the generator, perhaps with more options")
    parser.add_argument("--seeds", type=int, default=100, help="how many (100)")
    parser.add_argument("--first-seed", type=int, default=0)
    parser.add_argument("--only", default="", metavar="TEXT", help="only the rows that contain the text")
    options = parser.parse_args()
    print(f"| store | object | operations | model | decided in {SECONDS} s | median, ms | validated |\n| --- | --- | --- | --- | --- | --- | --- |")
    with tempfile.TemporaryDirectory() as folder:
        for row in ROWS:
            store, kind, operations, _, planted, models = row
            title = f"| {store}{', planted' if planted else ''} | {kind} | {operations:,} |"
            models = [model for model in models if options.only in f"{title} {model} |"]
            for model, outcomes in measure(options, row, models, pathlib.Path(folder) / "history.jsonl").items() if models else ():
                times, validated = zip(*outcomes)
                decided = sum(seconds <= SECONDS for seconds in times)
                print(f"{title} {model} | {decided} of {len(times)} | {1000 * statistics.median(times):.0f} | {sum(validated)} |", flush=True)


if __name__ == "__main__":
    main()
