"""usage: stored_files.py CLIO

Lets the program of a release write one file of each format that has changed, and stores these files in stored_files/VERSION for
stored_files_test.py. A format that the release does not have is left out.
"""
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile

TESTS = pathlib.Path(__file__).resolve().parents[1]
FIXTURES = TESTS / "compatibility/stored_files"
MODELS = ("linearizable", "sequential", "causal", "causal-convergent", "monotonic-reads")
# The write of 2 has reached only the replica of process 0, so only linearizability is violated.
OPERATIONS = [(0, "write", "x", 1), (1, "read", "x", 1), (0, "write", "x", 2), (0, "write", "y", 3), (1, "read", "x", 1), (0, "read", "y", 3)]
GATE = {"clio_gate": 1, "seeds": {"count": 4}, "run_twice": 0, "limits": {"shrink": 2}, "workloads": {"w": {"ops": 80}}, "faults": {"f": "all"},
        "subjects": [{"name": "quorum", "protocol": "quorum", "keeps": ["linearizable"]},
                     {"name": "stale", "protocol": "async-primary-backup", "settings": {"reads": "any", "keys": 1}, "keeps": ["linearizable"]}]}


def write_inputs(folder):
    history, recording = [], [{"clio_recording": 1}]
    for number, (process, op, key, value) in enumerate(OPERATIONS):
        call, request = 10 * number, {"process": process, "op": op, "key": key}
        history.append({**request, "value": value, "call": call, "return": call + 5})
        written, read = ({"value": value}, {}) if op == "write" else ({}, {"value": value})
        recording += [{"invoke": number, **request, **written, "time": call}, {"complete": number, "status": "ok", **read, "time": call + 5}]
    for name, lines in (("history.jsonl", history), ("run.rec", recording), ("beginning.rec", recording[:9])):
        (folder / name).write_text("".join(json.dumps(line) + "\n" for line in lines))
    (folder / "gate.json").write_text(json.dumps(GATE) + "\n")


def write_files(clio, folder):
    """Returns the names of the files, relative to `folder`."""
    def run(*arguments):
        return subprocess.run([clio, *arguments], cwd=folder, capture_output=True, text=True, check=False).stdout

    write_inputs(folder)
    for model in MODELS:
        run("check", "-m", model, "history.jsonl", "--certificate", f"{model}.cert")
    run("convert", "history.jsonl", "history.clio")
    for shard in (1, 2):
        if result := run("check", "-m", "linearizable", "--shard", f"{shard}/2", "history.jsonl"):
            (folder / f"keys-{shard}.json").write_text(result)
        run("gate", "gate.json", "--shard", f"{shard}/2", "--out", f"shard-{shard}")
    run("watch", "--idle", "0", "--checkpoint", "run.watch", "beginning.rec")
    run("record", "--protocol", "causal", "--faults", "crash,crash_every=20ms,crash_for=10ms", "--ops", "6", "--clients", "1",
        "-o", "traced.jsonl", "--trace", "trace.jsonl")
    run("gate", "gate.json", "--out", "whole")
    patterns = ("*.cert", "history.clio", "keys-*.json", "run.watch", "trace*.jsonl", "whole/latest/result.json",
                "*/latest/configuration.json", "shard-?/latest/shard.jsonl")
    return [file.relative_to(folder) for pattern in patterns for file in folder.glob(pattern)]


def main():
    clio = pathlib.Path(sys.argv[1]).resolve()
    release = FIXTURES / subprocess.check_output([clio, "--version"], text=True).split()[1]
    shutil.rmtree(release, ignore_errors=True)
    with tempfile.TemporaryDirectory() as temporary:
        folder = pathlib.Path(temporary).resolve()
        for name in write_files(clio, folder):
            stored = release / str(name).replace("/latest", "")
            stored.parent.mkdir(parents=True, exist_ok=True)
            stored.write_bytes((folder / name).read_bytes().replace(bytes(folder), b"/nonexistent").replace(bytes(clio), b"/nonexistent/clio"))


if __name__ == "__main__":
    main()
