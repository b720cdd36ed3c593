"""usage: saved_runs.py CLIO

Lets the program of a release save one run for each kind of failure, and stores these runs in saved_runs/VERSION for replay_test.py.
The large files that only the same build would read are left out, and the paths of this machine are replaced.
"""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

TESTS = pathlib.Path(__file__).resolve().parents[1]
FIXTURES = TESTS / "compatibility/saved_runs"
NEEDED = {"repro.sh", "replay.json", "meta.json", "history.jsonl", "smallest.json", "smallest.jsonl", "history.edn", "scenario.json",
          "run.json", "results.json"}
FIRST_WITH_KNOWN = "0.5.0"
MAELSTROM = "-w echo --bin ./node --node-count 1 --time-limit 1 --rate 3"
STALE_READ = '{"process":0,"op":"write","value":1,"call":1,"return":2}\n{"process":1,"op":"read","value":null,"call":3,"return":4}\n'


def tiny_store(flaw):
    return {"server": "exec /usr/bin/python3 -S tiny_store.py server {port} {folder} " + flaw, "nodes": 1, "keeps": ["linearizable"],
            "client": "exec /usr/bin/python3 -S tiny_store.py client {ports}", "settings": {"clients": 1, "keys": 2, "think": 200000}}


ASYNCHRONOUS = {"protocol": "async-primary-backup", "settings": {"reads": "any", "keys": 1}}
STORES = {
    "stale": {**ASYNCHRONOUS, "keeps": ["linearizable"]},
    "known": {**ASYNCHRONOUS, "keeps": ["linearizable", "eventual"], "known": [{"name": "ticket-7", "as": ["stale read"]}]},
}
MUTANT = {"invariant": {"protocol": "multi-paxos", "settings": {"mutant": "quorum-of-f", "ops": 40}, "keeps": ["monotonic-writes"], "invariants": True}}
PROGRAMS = {
    "ignores": tiny_store("ignores"),
    "exits": tiny_store("exits"),
    "echo": {"maelstrom": MAELSTROM},
    "command": {"command": "cp recorded.jsonl {out}", "keeps": ["linearizable"]},
}


def write_node(project, command='exec /usr/bin/python3 -S "${0%/*}/node.py" echo truncate'):
    (project / "node").write_text(f"#!/bin/sh\n{command}\n")
    (project / "node").chmod(0o755)


def write_project(project):
    project.mkdir()
    shutil.copy(TESTS / "testing/gate/tiny_store.py", project)
    shutil.copy(TESTS / "testing/maelstrom/nodes/node.py", project)
    (project / "recorded.jsonl").write_text(STALE_READ)
    write_node(project)


def save_gate_runs(clio, project, subjects, seeds=1, faults="none", sampled=0):
    """Returns the directory of each subject's saved run."""
    gate = {"clio_gate": 1, "seeds": {"count": seeds}, "run_twice": 0, "keep": {"failing": 1, "sampled": sampled},
            "workloads": {"w": {"ops": 12}}, "faults": {"f": faults},
            "subjects": [{"name": name, **subject} for name, subject in subjects.items()]}
    (project / "gate.json").write_text(json.dumps(gate))
    ended = subprocess.run([clio, "gate", "gate.json"], cwd=project, capture_output=True, text=True, check=False)
    runs = {json.loads(meta.read_text())["case"].split()[0]: meta.parent.resolve() for meta in project.glob("clio-gate/latest/*/*/*/meta.json")}
    assert ended.returncode in (0, 1) and runs.keys() == subjects.keys(), ended.stdout + ended.stderr
    return runs


def save_store_runs(clio, project, stores=STORES):
    """With more seeds, the mutant would also violate its model."""
    return {**save_gate_runs(clio, project, stores, seeds=100, faults="all"), **save_gate_runs(clio, project, MUTANT, seeds=1, faults="all")}


def save_maelstrom_run(clio, project):
    ended = subprocess.run([clio, "maelstrom", "test", "--seed", "1", *MAELSTROM.split()], cwd=project, capture_output=True, check=False)
    assert ended.returncode in (1, 255), ended
    return (project / "store/latest").resolve()


def main():
    clio = pathlib.Path(sys.argv[1]).resolve()
    release = FIXTURES / subprocess.check_output([clio, "--version"], text=True).split()[1]
    shutil.rmtree(release, ignore_errors=True)
    with tempfile.TemporaryDirectory() as temporary:
        project = pathlib.Path(os.path.realpath(temporary)) / "a project"
        write_project(project)
        stores = {name: store for name, store in STORES.items() if "known" not in store or release.name >= FIRST_WITH_KNOWN}
        runs = {**save_store_runs(clio, project, stores), **save_gate_runs(clio, project, PROGRAMS),
                "maelstrom": save_maelstrom_run(clio, project)}
        for name, run in runs.items():
            for file in (file for file in run.rglob("*") if file.name in NEEDED):
                stored = release / name / file.relative_to(run)
                stored.parent.mkdir(parents=True, exist_ok=True)
                stored.write_text(file.read_text().replace(str(project.parent), "/nonexistent").replace(str(clio), "/nonexistent/clio"))


if __name__ == "__main__":
    main()
