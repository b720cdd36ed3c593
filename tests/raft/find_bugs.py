#!/usr/bin/env python3
"""Counts the runs that a swarm needs to find bugs of the small Raft, and fails if they are far more than README.md says."""
import pathlib
import re
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "testing/search"))
from bug_search import Target, read_options, run_benchmark  # noqa: E402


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


def main():
    options, bugs = read_options(__doc__), bugs_in_readme()
    planted = subprocess.check_output(["./raftkv", "bugs"], cwd=options.programs, text=True).split()
    if list(bugs) != planted:
        return f"README.md must name these bugs: {' '.join(planted)}"

    def target(bug, changes, usual_runs=None):
        subject = {"nodes": [3, 4, 5] if changes else [3, 5], "keeps": ["linearizable"]}
        return Target(bug, options.programs, server_file(bug, changes), subject, usual_runs)

    return run_benchmark(options, [target(bug, *row) for bug, row in bugs.items()], [target("none", "members, empty, versions")])


if __name__ == "__main__":
    sys.exit(main())
