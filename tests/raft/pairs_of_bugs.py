#!/usr/bin/env python3
"""Measures whether the entries that a gate prints for one bug of the small Raft hide another.

For each pair it finds the first bug, and pastes entries until the gate is green. Then it switches the second bug on too. With the same
seeds, the gate should be red again, and also with the second bug alone.
"""
import argparse
import json
import pathlib
import subprocess
import sys
import tempfile

from find_bugs import bugs_in_readme, server_file

PAIRS = [("read-early", "field-dropped"), ("read-early", "migration-drops-tail"), ("field-dropped", "read-early"),
         ("migration-drops-tail", "commit-past-match"), ("rollback-misreads", "read-early"), ("commit-past-match", "rollback-misreads"),
         ("ack-before-sync", "commit-past-match"), ("vote-twice", "ack-before-sync"), ("two-changes", "read-early"),
         ("commit-past-match", "two-changes")]


def run_gate(programs, bugs, changes, seeds, known, stop):
    """Whether the gate is red, and the entries that it prints."""
    with tempfile.TemporaryDirectory() as out:
        servers, config = pathlib.Path(out, "servers.json"), pathlib.Path(out, "gate.json")
        servers.write_text(json.dumps(server_file(" ".join(bugs), changes)))
        subject = {"name": "raft", "server_file": str(servers), "nodes": [3, 5], "keeps": ["linearizable"], "known": known}
        config.write_text(json.dumps({"clio_gate": 1, "seeds": {"count": seeds}, "limits": {"shrink": 1}, "keep": {"failing": 1}, "run_twice": 0,
                                      "faults": {"swarm": "swarm"}, "subjects": [subject], **({"stop": "first"} if stop else {})}))
        gate = subprocess.run(["./clio", "gate", config, "--json", "--out", out], cwd=programs, capture_output=True, text=True)
    if gate.returncode not in (0, 1):
        sys.exit(f"the gate of {bugs} exited with {gate.returncode}\n{gate.stderr}")
    entries = {entry["name"]: entry for failure in json.loads(gate.stdout)["cases"][0]["failures"] for entry in failure.get("entries", [])}
    return gate.returncode == 1, list(entries.values())


def in_words(entries):
    return "; ".join(f"{entry['as'][0]} ({', '.join(entry['by']) or entry['log']})" for entry in entries)


def is_hidden(programs, first, second):
    table = bugs_in_readme()
    changes = f"{table[first][0]}, {table[second][0]}"
    seeds = max(16, 3 * table[first][1], 3 * table[second][1])
    known = []
    while (found := run_gate(programs, [first], changes, seeds, known, False))[0]:
        if not found[1] or len(known) > seeds:
            sys.exit(f"{first}: the gate stays red with {in_words(known)}")
        known += found[1]
    is_red, entries = run_gate(programs, [first, second], changes, seeds, known, True)
    if is_red:  # the second bug changes the runs, so the first might be what showed
        is_red, entries = run_gate(programs, [second], changes, seeds, known, True)
    print(f"{first}, then {second}, {seeds} seeds: {'red' if is_red else 'GREEN'}\n  pasted: {in_words(known) or 'NOTHING'}\n  new: {in_words(entries)}", flush=True)
    return not is_red or not known


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", help="the folder of clio and raftkv")
    programs = parser.parse_args().programs
    hidden = sum(is_hidden(programs, first, second) for first, second in PAIRS)
    print(f"the second bug showed in {len(PAIRS) - hidden} of {len(PAIRS)} pairs")
    return 1 if hidden else 0


if __name__ == "__main__":
    sys.exit(main())
