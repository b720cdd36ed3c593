#!/usr/bin/env python3
"""Prints what snapshots save, in CPU seconds of whole gates.

usage: snapshots.py --clio build/bin/clio [--faults LIST] [--server-file FILE] [ROW...]

A store's row has 16 seeds with a start each, and with one start for all. Its start is a whole run with one operation.
A bug's row has a gate of one failing seed, which is mostly shrinking, without and with snapshots.
"""
import argparse
import json
import os
import pathlib
import subprocess
import sys
import tempfile

EXAMPLE = pathlib.Path(__file__).resolve().parents[2] / "docs/examples/store"
SEEDS = 16


def example(bug=""):
    return {"server": f"exec /usr/bin/python3 node.py {{id}} {{folder}} {{ports}} {bug}", "client": "exec /usr/bin/python3 client.py {ports}"}


STORES = {"example": example(), **{name: {"system": name, "runtime": "sim"} for name in ("zookeeper", "etcd", "redis")}}
BUGS = {**{bug: example(bug) for bug in ("early-ack", "no-fsync", "wall-clock")}, "redis-loss": STORES["redis"]}


def gate(options, subject, more, arguments=(), snapshots=""):
    """The CPU seconds, and the result of the gate's only case unless it is a shard."""
    config = {"clio_gate": 1, "run_twice": 0, "keep": {"sampled": 0}, "faults": {"f": options.faults}, "limits": {"shrink": 3600},
              "subjects": [{"name": "s", "keeps": ["linearizable"], **subject}], **more}
    with tempfile.TemporaryDirectory() as out:
        path, result = pathlib.Path(out, "gate.json"), pathlib.Path(out, "latest/result.json")
        path.write_text(json.dumps(config))
        process = subprocess.Popen([options.clio, "gate", path, "--jobs", "1", "--out", out, *arguments], stdout=subprocess.DEVNULL,
                                   cwd=pathlib.Path(subject.get("server_file", EXAMPLE / "gate.json")).parent,
                                   env={**os.environ, "CLIO_SNAPSHOTS": snapshots})
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode not in (0, 1) or '"not-run"' in pathlib.Path(out, "latest/runs.jsonl").read_text():
            sys.exit(f"{subject} cannot be run")
        return usage.ru_utime + usage.ru_stime, json.loads(result.read_text())["cases"][0] if result.exists() else None


def store_row(options, subject):
    def seconds(seeds, seeds_per_start, **more):
        return gate(options, {**subject, "seeds_per_start": seeds_per_start}, {"seeds": {"count": seeds}, **more}, ["--shard", "1/1"])[0]

    least = {"faults": {"f": "none"}, "workloads": {"w": {"ops": 1, "keys": 1, "settle": 0, "think": 0}}}
    start = seconds(1, 1, **least)
    restore = (seconds(SEEDS + 1, SEEDS + 1, **least) - start) / SEEDS
    usual = {"workloads": {"w": {} if options.faults.startswith("swarm") else {"ops": 250, "think": "200ms"}}}
    apart, shared = seconds(SEEDS, 1, **usual), seconds(SEEDS, SEEDS, **usual)
    return f"start {start:.2f} s, the same from a snapshot {restore:.3f} s; {apart:.1f} s, shared {shared:.1f} s ({apart / shared:.2f} times)"


def bug_row(options, subject):
    subject = {**subject, "seeds_per_start": 1}
    swarm = {"faults": {"f": "swarm,scale=1s"}, "stop": "first"}
    seed = gate(options, subject, {**swarm, "seeds": {"count": 500}, "limits": {"shrink": 1}})[1]["failures"][0]["seed"]
    both = [gate(options, subject, {**swarm, "seeds": {"from": seed, "count": 1}}, snapshots=policy) for policy in ("never", "")]
    texts = ["{:.1f} s to {operations_after} operations and {faults_after} faults".format(cpu, **case["failures"][0]) for cpu, case in both]
    return f"seed {seed}: {texts[0]}, with snapshots {texts[1]} ({both[0][0] / both[1][0]:.2f} times)"


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clio", type=os.path.abspath, required=True)
    parser.add_argument("--faults", default="all")
    parser.add_argument("--server-file", type=os.path.abspath, help="adds the row 'file'")
    parser.add_argument("rows", nargs="*")
    options = parser.parse_args()
    stores = {**STORES, **({"file": {"server_file": options.server_file}} if options.server_file else {})}
    for name in options.rows or [*stores, *BUGS]:
        print(f"{name}:", store_row(options, stores[name]) if name in stores else bug_row(options, BUGS[name]), flush=True)


if __name__ == "__main__":
    main()
