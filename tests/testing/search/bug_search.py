"""Counts the runs that a swarm needs to find planted bugs, and compares them with the usual numbers.

Each find has a gate of its own, which begins at seeds that no earlier one has used. A gate knows nothing of its bug.
"""
import argparse
import dataclasses
import json
import math
import os
import pathlib
import subprocess
import sys
import tempfile
from typing import Optional

FIRST_SEED_OF_GATE = 100_000
# Finds come at random. If the search is as good as before, three of them need over ten times the usual runs once in 360 times.
FINDS, ALLOWANCE = 3, 10
USUAL_RUNS_MIN = 8  # so many seeds share a cluster start, and a whole one may not suit the bug
RUNS_FOR_UNFOUND = 300


@dataclasses.dataclass
class Target:
    name: str
    folder: pathlib.Path  # in which its commands run
    servers: dict
    subject: dict
    usual_runs: Optional[int] = None
    faults: str = "swarm"


def run_gate(programs, target, first_seed, seeds, limits):
    """The number of runs, and the failure of the last one, or None."""
    with tempfile.TemporaryDirectory() as out:
        servers, config = pathlib.Path(out, "servers.json"), pathlib.Path(out, "gate.json")
        servers.write_text(json.dumps(target.servers))
        subject = {"name": target.name, "server_file": str(servers), **target.subject}
        config.write_text(json.dumps({"clio_gate": 1, "seeds": {"from": first_seed, "count": seeds}, "stop": "first", "limits": limits,
                                      "faults": {"swarm": target.faults}, "subjects": [subject]}))
        gate = subprocess.run([programs.resolve() / "clio", "gate", config, "--jobs", "1", "--json", "--out", out],
                              cwd=target.folder, capture_output=True, text=True)
    case = json.loads(gate.stdout)["cases"][0] if gate.returncode in (0, 1) else None
    if case is None or (gate.returncode == 1 and not case["failures"]):
        sys.exit(f"{target.name}: the gate from seed {first_seed} exited with {gate.returncode}\n{gate.stderr}{case and case['complaints']}")
    return case["runs"], case["failures"][0] if case["failures"] else None


def search(programs, target, finds_wanted, runs_max):
    """Prints and returns the numbers of finds and of runs."""
    runs = finds = 0
    began = sum(os.times()[2:4])
    while finds < finds_wanted and runs < runs_max:
        made, failure = run_gate(programs, target, (finds + 1) * FIRST_SEED_OF_GATE + 1, runs_max - runs, {"shrink": 1})
        finding = failure and f"{failure['finding']} under seed {failure['seed']}"
        print(f"{target.name}: {finding or 'nothing'} after {made} runs", file=sys.stderr)
        runs += made
        finds += finding is not None
    print(f"{target.name}: {finds} finds in {runs} runs and {sum(os.times()[2:4]) - began:.0f} CPU seconds", flush=True)
    return finds, runs


def print_smallest(programs, target, first_seed, runs_max):
    _, failure = run_gate(programs, target, first_seed, runs_max, {})
    print(f"{target.name}:", f"{failure['operations_before']} operations, shrunk to {failure['operations_after']}" if failure else "not found", flush=True)


def bound_of_sum(usual_runs):
    """Three standard deviations above the usual sum. The runs for one find deviate by about as much as their mean."""
    return round(FINDS * sum(usual_runs) + 3 * math.sqrt(FINDS * sum(max(runs, USUAL_RUNS_MIN) ** 2 for runs in usual_runs)))


def regressions(programs, bugs):
    worse, all_runs = [], 0
    for bug in bugs:
        if bug.usual_runs is None:
            search(programs, bug, 1, RUNS_FOR_UNFOUND)
            continue
        finds, runs = search(programs, bug, FINDS, ALLOWANCE * max(bug.usual_runs, USUAL_RUNS_MIN))
        all_runs += runs
        if finds < FINDS:
            worse.append(f"{bug.name} usually needs {bug.usual_runs} runs for a find, and now far more")
    bound = bound_of_sum([bug.usual_runs for bug in bugs if bug.usual_runs is not None])
    print(f"{all_runs} runs in all, of at most {bound}")
    return worse + ([f"the bugs together need {all_runs} runs, which is more than {bound}"] if all_runs > bound else [])


def read_options(description):
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("programs", type=pathlib.Path, help="the folder of the built programs")
    parser.add_argument("names", nargs="*", help="only those whose names begin like this")
    parser.add_argument("--measure", type=int, metavar="FINDS", help="only count the runs for so many finds, up to --runs")
    parser.add_argument("--shrink", type=int, metavar="SEED", help="only shrink the first find from this seed on, with the default budget")
    parser.add_argument("--runs", type=int, default=1000)
    parser.add_argument("--correct", type=int, metavar="SEEDS", help="only check that the servers without a bug pass so many seeds")
    return parser.parse_intermixed_args()


def run_benchmark(options, bugs, correct):
    """Returns what sys.exit() takes."""
    targets = correct if options.correct else bugs
    if not all(any(target.name.startswith(name) for target in targets) for name in options.names):
        return f"the names are: {' '.join(target.name for target in targets)}"
    targets = [target for target in targets if target.name.startswith(tuple(options.names) or "")]
    if options.correct:
        return sum(search(options.programs, target, 1, options.correct)[0] for target in targets)
    if options.shrink:
        for target in targets:
            print_smallest(options.programs, target, options.shrink, options.runs)
        return 0
    if not options.measure:
        return "\n".join(regressions(options.programs, targets)) or 0
    for target in targets:
        search(options.programs, target, options.measure, options.runs)
    return 0
