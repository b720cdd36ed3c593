#!/usr/bin/env python3
"""Counts the runs that swarm,threads needs for races in memory, and fails if they are far more than README.md says."""
import pathlib
import re
import shlex
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "testing/search"))
from bug_search import Target, read_options, run_benchmark  # noqa: E402

CLIENT = "exec ./races-client {port} {ports}"
SERVERS = {  # the command, the nodes and the faults
    "store": ("exec ./races-store {folder} {port}", 1, "swarm,threads"),
    "raft": ("exec ./races-raft {id} {folder} {addresses}", 3, "swarm,threads"),
    "python": (f"exec /usr/bin/python3 -S {shlex.quote(str(HERE / 'store.py'))} {{port}}", 1, "swarm,threads,-crash"),
}


def target(programs, server, race="none", runs=None):
    command, nodes, faults = SERVERS[server]
    servers = {"clio_servers": 1, "processes": [{"command": f"{command} {race}"}], "client": CLIENT}
    return Target(f"{server}-{race}", programs, servers, {"nodes": nodes, "keeps": ["linearizable"]},
                  runs and int(runs), faults)


if __name__ == "__main__":
    options = read_options(__doc__)
    rows = re.findall(r"^\| `(.+?)` \| `(.+?)` \|.*\| ([0-9]+) \|$", (HERE / "README.md").read_text(), re.M)
    sys.exit(run_benchmark(options, [target(options.programs, *row) for row in rows], [target(options.programs, one) for one in SERVERS]))
