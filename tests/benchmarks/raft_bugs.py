#!/usr/bin/env python3
"""Prints how many CPU seconds a swarm needs to find each bug of a small Raft, by the history alone.

usage: raft_bugs.py --clio build/bin/clio --data FOLDER [BUG...]

FOLDER has raftkv.cpp and its Makefile. The gate names only the commands, three or five nodes, and the faults.
With --changes it names also members or versions, or both, and four nodes.
Each figure is the median over the ranges of seeds. It includes the survey of the store, and one second of shrinking.
"""
import argparse
import concurrent.futures
import json
import math
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile

SEEDS_OF_RANGE = 100_000


def server_file(bug, changes):
    node = f"exec ./raftkv node {{id}} {{folder}} {{ports}} {bug}" + (" {version}" if "versions" in changes else "")
    file = {"processes": [{"command": node}], "client": "exec ./raftkv client {id} {ports}"}
    if changes:
        file["processes"][0]["first_start"] = node + " --found {nodes}"
    if "members" in changes:
        file["members"] = {name: f"exec ./raftkv {name} {{id}} {{ports}} --folder {{folder}}" for name in ("add", "remove")}
    if "empty" in changes:
        file["members"]["returns"] = "empty"
    if "versions" in changes:
        file["versions"] = {"order": ["v1", "v2"], "roll_back": "while-mixed", "finalize": "exec ./raftkv finalize {ports}"}
    return file


def search(options, folder, bug, first_seed):
    """The CPU seconds until the gate fails, or infinity."""
    servers = pathlib.Path(folder, f"{bug}-{first_seed}.json")
    servers.write_text(json.dumps(server_file(bug, options.changes)))
    subject = {"name": bug, "server_file": str(servers), "nodes": [3, 4, 5] if options.changes else [3, 5], "keeps": ["linearizable"]}
    config = {"clio_gate": 1, "seeds": {"from": first_seed, "seconds": options.seconds}, "stop": "first", "limits": {"shrink": 1},
              "faults": {"swarm": options.faults}, "subjects": [subject]}
    with tempfile.TemporaryDirectory() as out:
        path = pathlib.Path(out, "gate.json")
        path.write_text(json.dumps(config))
        gate = subprocess.Popen([options.clio, "gate", path, "--jobs", "1", "--out", out], cwd=folder, stdout=subprocess.DEVNULL)
        _, status, usage = os.wait4(gate.pid, 0)
        gate.returncode = os.waitstatus_to_exitcode(status)
        case = json.loads(pathlib.Path(out, "latest/result.json").read_text())["cases"][0]
    if gate.returncode not in (0, 1):
        sys.exit(f"{bug}: {case['complaints']}")
    found = case["failures"][0]["finding"] if gate.returncode == 1 else "nothing"
    seconds = usage.ru_utime + usage.ru_stime
    print(f"{bug} from seed {first_seed}: {found} after {case['runs']} runs, {seconds:.0f} s", file=sys.stderr)
    return seconds if gate.returncode == 1 else math.inf


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clio", type=os.path.abspath, required=True)
    parser.add_argument("--data", type=pathlib.Path, required=True)
    parser.add_argument("--seconds", type=int, default=200)
    parser.add_argument("--ranges", type=int, default=3)
    parser.add_argument("--faults", default="swarm")
    parser.add_argument("--changes", type=lambda text: text.split(","), default=[], help="some of members, empty and versions")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("bugs", nargs="*")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder, concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        for name in ("raftkv.cpp", "Makefile"):
            shutil.copy(options.data / name, folder)
        subprocess.run(["make", "-s"], cwd=folder, check=True)
        bugs = options.bugs or subprocess.run(["./raftkv", "bugs"], cwd=folder, check=True, capture_output=True, text=True).stdout.split()[1:]
        searches = {bug: [pool.submit(search, options, folder, bug, (1 + i) * SEEDS_OF_RANGE) for i in range(options.ranges)]
                    for bug in bugs}
        print("| bug | CPU seconds |\n| --- | ---: |")
        for bug, ranges in searches.items():
            median = statistics.median(one.result() for one in ranges)
            print(f"| `{bug}` | {'not found' if math.isinf(median) else round(median)} |", flush=True)


if __name__ == "__main__":
    main()
