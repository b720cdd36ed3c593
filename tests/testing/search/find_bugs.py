#!/usr/bin/env python3
"""Counts the runs that a swarm needs for the lecture's protocols and for applications, and fails if they are far more than README.md says."""
import json
import pathlib
import re
import sys

from bug_search import Target, read_options, run_benchmark

HERE = pathlib.Path(__file__).resolve().parent
LINEARIZABLE = {"keeps": ["linearizable"]}
# The rules that `clio try` learns.
STICKY = {"write": "PUT /kv/{key} {value}", "read": "GET /kv/{key}", "reads": "sticky", "varies": ["context"],
          "acknowledged": ['200 {"result":"saved"}'], "value": ['200 {"value":"{value}"}'], "missing": ['404 {"error":"no such key"}']}
TOKEN = {**STICKY, "write": 'PUT /kv/{key} {"value": "{value}", "context": {token}}', "read": 'GET /kv/{key} {"context": {token}}',
         "reads": "any", "token_field": "context", "varies": []}
CAUSAL = {"api": STICKY, "keeps": ["causal-convergent"]}
SERVERS = {
    "causal": ("lecture_servers", CAUSAL),
    "causal with four nodes": ("lecture_servers", {**CAUSAL, "nodes": 4}),
    "causal with a token": ("lecture_servers", {**CAUSAL, "api": TOKEN}),
    "sequential": ("lecture_servers", {"api": STICKY, "keeps": ["sequential"]}),
    "multi-paxos": ("lecture_servers", {"nodes": [3, 5], **LINEARIZABLE}),
    "primary-backup": ("lecture_servers", LINEARIZABLE),
    "quorum-register": ("lecture_servers", {"nodes": [3, 5], **LINEARIZABLE}),
    "cache-aside": ("applications", {"object": "register", "keeps": ["read-your-writes"]}),
    "job-queue": ("applications", {"object": "list", "keeps": ["eventual"]}),
    "lock-counter": ("applications", {"object": "tally", **LINEARIZABLE}),
}


def target(server, choices="", runs=""):
    parent, subject = SERVERS[server]
    folder = HERE.parents[1] / parent / server.split()[0]
    chosen = dict(choice.split("=") for choice in choices.split())
    return Target("-".join([*server.split(), *chosen.values()]), folder, json.loads((folder / "servers.json").read_text()),
                  {**subject, "choose": chosen}, int(runs) if runs.isdigit() else None)


if __name__ == "__main__":
    rows = re.findall(r"^\| `(.+?)`(.*?) \| `(.+?)` \|.*\| ([0-9]+|not found) \|$", (HERE / "README.md").read_text(), re.M)
    sys.exit(run_benchmark(read_options(__doc__), [target(server + variant, *rest) for server, variant, *rest in rows], [target(server) for server in SERVERS]))
