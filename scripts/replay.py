#!/usr/bin/env python3
"""Runs a simulated `clio record` command many times, and counts the runs that are the same as the first.

    scripts/replay.py --runs 100 clio record --system etcd --launch --runtime sim --faults all --seed 7

The script adds -o, --trace and --folder. It compares the history, the trace, the logs and the exit status.
If a run differs or cannot be completed, the script keeps its files and exits with 1.
"""
import argparse
import concurrent.futures
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path


def record(command: list[str], folder: Path) -> dict[str, bytes]:
    """What the run left, by name."""
    folder.mkdir()
    outputs = ["-o", str(folder / "history.jsonl"), "--trace", str(folder / "trace.jsonl"), "--folder", str(folder / "run")]
    with open(folder / "output.txt", "wb") as output:
        status = subprocess.run([*command, *outputs], stdout=output, stderr=output, check=False).returncode
    files = [*folder.glob("*.jsonl"), *folder.glob("run/logs/*")]
    return {"exit status": str(status).encode(), **{str(file.relative_to(folder)): file.read_bytes() for file in files}}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--runs", type=int, default=100, help="default: 100")
    parser.add_argument("--jobs", type=int, default=2 * len(os.sched_getaffinity(0)), help="number of parallel runs; default: two per core, to load the machine")
    parser.add_argument("command", nargs=argparse.REMAINDER)
    options = parser.parse_args()
    if not options.command or options.runs < 2 or options.jobs < 1:
        parser.error("expected a command, at least two runs and at least one job")

    root = Path(tempfile.mkdtemp(prefix="clio-replay-"))
    root.chmod(0o711)  # a server may change its user, as PostgreSQL does under root
    first = record(options.command, root / "1")
    if "history.jsonl" not in first or first["exit status"] not in (b"0", b"1"):
        print((root / "1/output.txt").read_text(errors="replace"), f"the first run could not be completed; see {root / '1'}", sep="")
        return 1

    def is_same(number: int) -> bool:
        folder = root / str(number)
        run = record(options.command, folder)
        differing = sorted(name for name in first | run if first.get(name) != run.get(name))
        if differing:
            print(f"{folder} differs from {root / '1'} in: {', '.join(differing)}", flush=True)
        else:
            shutil.rmtree(folder)
        return not differing

    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        same = 1 + sum(pool.map(is_same, range(2, options.runs + 1)))
    print(f"{same} of {options.runs} runs are the same: {sum(map(len, first.values())):,} bytes each, exit status {first['exit status'].decode()}")
    if same < options.runs:
        return 1
    shutil.rmtree(root)
    return 0


if __name__ == "__main__":
    sys.exit(main())
