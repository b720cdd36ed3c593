#!/usr/bin/env python3
"""Counts the runs that a swarm needs to find bugs of the small Raft, and fails if they are far more than README.md says.

Without a bug's name it searches for all. Each find has a gate of its own, which begins at seeds that no earlier one has used.
"""
import argparse
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

FIRST_SEED_OF_GATE = 100_000
# Finds come at random. If the search is as good as before, three of them need over ten times the usual runs once in 360 times.
FINDS, ALLOWANCE = 3, 10
USUAL_RUNS_MIN = 8  # so many seeds share a cluster start, and a whole one may not suit the bug
RUNS_FOR_UNFOUND = 300


def bugs_in_readme():
    """For each bug: what must change in the cluster, and the usual runs for a find, or None."""
    rows = re.findall(r"^\| `(.+?)` \|.*\| *([a-z, ]*?) *\| ([0-9]+|not found) \|$", pathlib.Path(__file__).with_name("README.md").read_text(), re.M)
    return {bug: (changes, int(runs) if runs.isdigit() else None) for bug, changes, runs in rows}


def server_file(bug, changes):
    node = f"exec ./raftkv node {{id}} {{folder}} {{ports}} {bug}" + (" {version}" if "versions" in changes else "")
    file = {"processes": [{"command": node + " --found {nodes}"}], "client": "exec ./raftkv client {id} {ports}"}
    if "members" in changes:
        file["members"] = {name: f"exec ./raftkv {name} {{id}} {{ports}} --folder {{folder}}" for name in ("add", "remove")}
    if "empty" in changes:
        file["members"]["returns"] = "empty"
        file["processes"][0]["join_command"] = node
    if "versions" in changes:
        file["versions"] = {"order": ["v1", "v2"], "roll_back": "while-mixed", "finalize": "exec ./raftkv finalize {ports}"}
    return file


def run_gate(programs, bug, changes, first_seed, seeds):
    """The number of runs, and what the last one found, or None. The gate knows nothing of the bug."""
    with tempfile.TemporaryDirectory() as out:
        servers, config = pathlib.Path(out, "servers.json"), pathlib.Path(out, "gate.json")
        servers.write_text(json.dumps(server_file(bug, changes)))
        subject = {"name": bug, "server_file": str(servers), "nodes": [3, 4, 5] if changes else [3, 5], "keeps": ["linearizable"]}
        config.write_text(json.dumps({"clio_gate": 1, "seeds": {"from": first_seed, "count": seeds}, "stop": "first", "limits": {"shrink": 1},
                                      "faults": {"swarm": "swarm"}, "subjects": [subject]}))
        gate = subprocess.run(["./clio", "gate", config, "--jobs", "1", "--json", "--out", out], cwd=programs, capture_output=True, text=True)
    case = json.loads(gate.stdout)["cases"][0] if gate.returncode in (0, 1) else None
    if case is None or (gate.returncode == 1 and not case["failures"]):
        sys.exit(f"{bug}: the gate from seed {first_seed} exited with {gate.returncode}\n{gate.stderr}{case and case['complaints']}")
    return case["runs"], f"{case['failures'][0]['finding']} under seed {case['failures'][0]['seed']}" if case["failures"] else None


def search(programs, bug, changes, finds_wanted, runs_max):
    """Prints and returns the number of finds."""
    runs = finds = 0
    began = sum(os.times()[2:4])
    while finds < finds_wanted and runs < runs_max:
        made, finding = run_gate(programs, bug, changes, (finds + 1) * FIRST_SEED_OF_GATE + 1, runs_max - runs)
        print(f"{bug}: {finding or 'nothing'} after {made} runs", file=sys.stderr)
        runs += made
        finds += finding is not None
    print(f"{bug}: {finds} finds in {runs} runs and {sum(os.times()[2:4]) - began:.0f} CPU seconds", flush=True)
    return finds


def main():
    bugs = bugs_in_readme()
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", help="the folder of clio and raftkv")
    parser.add_argument("bugs", nargs="*")
    parser.add_argument("--measure", type=int, metavar="FINDS", help="only count the runs for so many finds, up to --runs")
    parser.add_argument("--runs", type=int, default=1000)
    parser.add_argument("--correct", type=int, metavar="SEEDS", help="only check that the store without a bug passes so many seeds")
    options = parser.parse_intermixed_args()
    planted = subprocess.check_output(["./raftkv", "bugs"], cwd=options.programs, text=True).split()
    if list(bugs) != planted or not set(options.bugs) <= set(planted):
        parser.error(f"README.md and the arguments must name these bugs: {' '.join(planted)}")
    if options.correct:
        return search(options.programs, "none", "members, empty, versions", 1, options.correct)
    worse = []
    for bug in options.bugs or bugs:
        changes, usual = bugs[bug]
        if options.measure:
            search(options.programs, bug, changes, options.measure, options.runs)
        elif usual is None:
            search(options.programs, bug, changes, 1, RUNS_FOR_UNFOUND)
        elif search(options.programs, bug, changes, FINDS, ALLOWANCE * max(usual, USUAL_RUNS_MIN)) < FINDS:
            worse.append(f"{bug} usually needs {usual} runs for a find, and now far more")
    return "\n".join(worse) or 0


if __name__ == "__main__":
    sys.exit(main())
