#!/usr/bin/env python3
"""Counts the runs that a swarm needs for the lecture's protocols and for applications, and fails if they are far more than README.md says."""
import json
import pathlib
import re
import sys

from bug_search import Target, read_options, run_benchmark

HERE = pathlib.Path(__file__).resolve().parent
LINEARIZABLE = {"keeps": ["linearizable"]}
SERVERS = {
    "multi-paxos": ("lecture_servers", {"nodes": [3, 5], **LINEARIZABLE}),
    "primary-backup": ("lecture_servers", LINEARIZABLE),
    "quorum-register": ("lecture_servers", {"nodes": [3, 5], **LINEARIZABLE}),
    "cache-aside": ("applications", {"object": "register", "keeps": ["read-your-writes"]}),
    "job-queue": ("applications", {"object": "list", "keeps": ["eventual"]}),
    "lock-counter": ("applications", {"object": "tally", **LINEARIZABLE}),
}


def target(server, choices="", runs=""):
    parent, subject = SERVERS[server]
    folder = HERE.parents[1] / parent / server
    chosen = dict(choice.split("=") for choice in choices.split())
    return Target("-".join([server, *chosen.values()]), folder, json.loads((folder / "servers.json").read_text()),
                  {**subject, "choose": chosen}, int(runs) if runs.isdigit() else None)


if __name__ == "__main__":
    rows = re.findall(r"^\| `(.+?)` \| `(.+?)` \|.*\| ([0-9]+|not found) \|$", (HERE / "README.md").read_text(), re.M)
    sys.exit(run_benchmark(read_options(__doc__), [target(*row) for row in rows], [target(server) for server in SERVERS]))
