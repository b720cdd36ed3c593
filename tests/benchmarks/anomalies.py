#!/usr/bin/env python3
"""Times `clio check --anomalies` on histories in which about 1 % of the reads are anomalous, beside the check of a correct history."""

from __future__ import annotations

import argparse
import json
import resource
import subprocess
import tempfile
from pathlib import Path

import ordinary_histories

GUARANTEES = ("read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads")
# A shape of ordinary_histories.py, and its models.
SHAPES = {"async-brief": ("linearizable",), "async-few-keys": GUARANTEES}
# The options of the included store, and their models.
RECORDED = {
    "--protocol causal --concurrent arrival --reads any --faults loss=0.3": ("sequential", "causal", "causal-convergent"),
    "--protocol quorum --read-quorum 1 --write-quorum 1 --faults loss=0.1": ("sequential", "causal", "causal-convergent"),
}
WORKLOAD = "--ops 100000 --duration 100s --think 0 --clients 10 --keys 5"


def timed(command: list[str | Path]) -> tuple[float, str]:
    """Returns the CPU seconds and the output."""
    before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    output = subprocess.run(command, capture_output=True, text=True, check=False).stdout
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before, output


def print_row(clio: str, title: str, model: str, history: Path, correct: Path) -> None:
    rows = history.with_name("rows.csv")
    seconds, output = timed([clio, "check", "-m", model, "--json", "--timeout", "60", "--anomalies", rows, history])
    counts = json.loads(output)["results"][0].get("anomalies", {"count": 0, "exact": True})
    share = f"{100 * counts['count'] / counts['decided_reads']:.1f} %" if "decided_reads" in counts else ""
    unit = min(timed([clio, "check", "-m", model, correct])[0] for _ in range(3))
    print(f"| {title} | {model} | {'' if counts['exact'] else 'at least '}{counts['count']:,} | {share} | {seconds:.2f} | {seconds / unit:.1f} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("clio")
    parser.add_argument("--seed", type=int, default=1)
    given = parser.parse_args()
    print("| history | model | anomalous reads | share | CPU seconds | times a correct history |\n| --- | --- | ---: | ---: | ---: | ---: |")
    with tempfile.TemporaryDirectory() as folder:
        history, correct = Path(folder, "history.jsonl"), Path(folder, "correct.jsonl")
        ordinary_histories.write("correct", "jsonl", 1_000_000, correct, given.seed, 0)
        for shape, models in SHAPES.items():
            ordinary_histories.write(shape, "jsonl", 1_000_000, history, given.seed, 0)
            for model in models:
                print_row(given.clio, shape, model, history, correct)
        ordinary_histories.write("correct", "jsonl", 100_000, correct, given.seed, 0)
        for options, models in RECORDED.items():
            history.unlink()
            timed([given.clio, "record", *options.split(), *WORKLOAD.split(), "--seed", str(given.seed), "-o", history])
            for model in models:
                print_row(given.clio, options.split()[1], model, history, correct)


if __name__ == "__main__":
    main()
