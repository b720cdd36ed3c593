#!/usr/bin/env python3
"""Runs two builds of Clio on the same commands, and compares everything they print and write, and their exit statuses.

    scripts/compare_builds.py ../main/build/bin/clio build/bin/clio --keep /tmp/builds --only 'maelstrom/*'

Only clock times, durations, versions, the program's path, and the names of dated and temporary directories are masked.
Runs in real time are compared without their measured figures and their pages.
The exit status is 1 if anything else differs, and 2 if the old build does not exit as expected for a command.
"""
import argparse
import collections
import dataclasses
import fnmatch
import hashlib
import itertools
import json
import os
import re
import resource
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

SOURCE = Path(__file__).resolve().parent.parent
INPUTS = ["docs/examples/client.py", "docs/examples/store/*", "docs/examples/maelstrom/*", "histories/lecture/scenarios/*", "tests/apps/cli/inputs/gate.json",
          "tests/testing/gate/tiny_store.py", "tests/testing/maelstrom/nodes/node.py", "tests/scripts/object_store.py", "tests/scripts/cell.lua"]


@dataclasses.dataclass
class Case:
    """Shell commands that run one after the other in an empty folder, where `in` leads to the INPUTS."""

    name: str
    commands: list[tuple[str, int]]  # each with the old build's exit status
    gate: object = None  # is written to gate.json
    after: str = ""  # the case whose folder, as the old build left it, is copied to `old`
    real_time: bool = False  # no two runs take the same time, so measured figures are masked too
    needs: str = ""  # the programs that must be installed or built
    slow: bool = False  # runs only with --slow


# The cases

def gate_of(subjects: list[dict[str, object]], seeds: int, first: int = 1, **members: object) -> dict[str, object]:
    """A configuration whose shrinking ends by itself, however busy the machine is."""
    return {"clio_gate": 1, "seeds": {"from": first, "count": seeds}, "keep": {"failing": 1, "sampled": 1},
            "limits": {"timeout": 600, "run": 3600, "shrink": 3600}, **members, "subjects": subjects}


def example(path: str, seeds: int, first: int = 1, **changes: object) -> dict[str, object]:
    """A gate of the repository with fewer seeds. `changes` replace members of its first subject, and leave the others out."""
    gate = json.loads((SOURCE / path).read_text())
    subjects = [{**gate["subjects"][0], **changes}] if changes else gate["subjects"]
    return {**gate, **gate_of(subjects, seeds, first)}


GATE = "clio gate gate.json -j 1"
SHARDS = [(f"{GATE} --shard {k}/2 --out shards/{k}", 0) for k in (1, 2)]


def replays(folders: str, status: int = 1) -> tuple[str, int]:
    """Runs the repro.sh of kept runs. The command's status is that of the last."""
    return f'for script in {folders}/repro.sh; do echo "$script"; "$script"; status=$?; echo "exit $status"; done; exit $status', status


def with_old_folders(case: Case, kept: str) -> list[Case]:
    """Adds a case in which each build rechecks and replays what the old build kept of a failing gate."""
    return [case, Case(f"{case.name}-old", [("clio gate --recheck old/clio-gate/latest -j 1", 1), replays(f"old/clio-gate/latest/{kept}")], after=case.name)]


def store_cases() -> Iterator[Case]:
    self_test = "clio gate --self-test --seeds 4 -j 1"
    yield Case("self-test/whole", [(self_test, 1), ("clio gate --recheck clio-gate/latest -j 1", 1)])
    yield Case("self-test/shards", [*((f"{self_test} --shard {k}/2 --out shards/{k}", 0) for k in (1, 2)), ("clio gate --merge shards -j 1", 1)])
    yield Case("self-test/whole-old", [("clio gate --recheck old/clio-gate/latest -j 1", 1)], after="self-test/whole")
    yield Case("self-test/shards-old", [("clio gate --merge old/shards -j 1", 1)], after="self-test/shards")

    red = example("tests/apps/cli/inputs/gate.json", 8)
    yield from with_old_folders(Case("store/red", [(GATE, 1), replays("clio-gate/latest/[cf]*/*/*"), replays("clio-gate/latest/sampled/*/*", 0), (f"{GATE} --json --out json", 1)], red), "failing/*/*")
    yield Case("store/base", [(f"{GATE} --base old/clio-gate/latest", 1)], red, after="store/red")
    protocols = ["read-only-replicas", "primary-backup", "async-primary-backup", "causal", "quorum", "paxos", "multi-paxos"]
    yield Case("store/record", [(f"clio record --protocol {name} --faults all --seed 7 -o {name}.jsonl --trace {name}-trace.jsonl", 0) for name in protocols])
    yield Case("store/scenarios", [(f"clio record --scenario in/histories/lecture/scenarios/{file.name} -o {file.stem}.jsonl --trace {file.stem}-trace.jsonl", 0)
                                   for file in sorted(SOURCE.glob("histories/lecture/scenarios/*.json"))])
    yield Case("store/tcp", [("clio record --protocol primary-backup --runtime tcp --clients 1 --ops 20 -o run.jsonl", 0)], real_time=True)
    yield Case("compare/tables", [(f"clio compare {table} --seeds 1 {form}", 0) for table, form in [("cdn", ""), ("failures", "--json"), ("push-pull", "--markdown")]])
    yield Case("compare/systems", [("clio compare systems --seeds 1 --rows 8 --json", 0)], real_time=True, needs="etcd clio-etcd", slow=True)


def external_cases() -> Iterator[Case]:
    record = "clio record --protocol async-primary-backup --faults all --seed {seed} -o {out}"
    commands = gate_of([{"name": "green", "command": "clio record --protocol quorum --seed {seed} -o {out}", "keeps": ["linearizable"]},
                        {"name": "red", "command": record, "keeps": ["linearizable"]}], 3)
    yield Case("external/command", [(GATE, 1), ("clio gate --recheck clio-gate/latest -j 1", 1)], commands)
    yield Case("external/broken", [(GATE, 2)], gate_of([{"name": "broken", "command": "echo no history in {out} >&2; exit 3", "keeps": ["linearizable"]}], 1))
    client = gate_of([{"name": "file", "client": "python3 -S in/docs/examples/client.py registers.json", "keeps": ["linearizable"]}], 2,
                     workloads={"one": {"ops": 20, "clients": 1, "cas-ratio": 0.3}})
    yield Case("external/client", [(GATE, 0)], client, real_time=True)


def server_cases() -> Iterator[Case]:
    copy = ("cp in/docs/examples/store/*.py .", 0)
    yield Case("servers/example-green", [copy, (GATE, 0), replays("clio-gate/latest/runs/*/*", 0)], example("docs/examples/store/gate.json", 4))
    red = example("docs/examples/store/gate.json", 1, server="python3 node.py {id} {folder} {ports} early-ack")
    yield Case("servers/example-red", [copy, (GATE, 1), replays("clio-gate/latest/runs/*/*")], red, slow=True)
    shorter = example("docs/examples/store/gate.json", 200, server="python3 -S node.py {id} {folder} {ports} early-ack", client="python3 -S client.py {ports}", settings={"ops": 50})
    shorter.update(stop="first", keep={"failing": 1, "sampled": 0})
    yield Case("servers/early-ack", [copy, (GATE, 1), replays("clio-gate/latest/runs/*/*")], shorter)
    yield Case("servers/example-bugs", [copy, (GATE, 0)], example("docs/examples/store/bugs.json", 100), slow=True)

    def tiny(flaw: str) -> dict[str, object]:
        program = "python3 -S in/tests/testing/gate/tiny_store.py"
        return gate_of([{"name": flaw, "server": f"{program} server {{port}} {{folder}} {flaw}", "client": f"{program} client {{ports}}", "nodes": 1, "keeps": ["linearizable"]}], 2,
                       workloads={"few": {"ops": 40, "clients": 2, "keys": 2, "think": "200ms"}}, faults={"crashes": "crash,disk,pause,crash_every=2s,crash_for=300ms"})

    yield from with_old_folders(Case("servers/no-fsync", [(GATE, 1), replays("clio-gate/latest/runs/*/*")], tiny("no-fsync")), "runs/*/*")
    yield Case("servers/shards", [*SHARDS, ("clio gate --merge shards -j 1", 1)], tiny("forgets"))
    yield Case("servers/shards-old", [("clio gate --merge old/shards -j 1", 1)], after="servers/shards")
    for flaw, name in [("exits", "exit"), ("hangs", "no-recovery"), ("forgets counts", "not-repeatable")]:
        yield Case(f"servers/{name}", [(GATE, 1)], tiny(flaw))

    program = "python3 -S in/tests/scripts/object_store.py"
    outputs = "-o run.jsonl --trace trace.jsonl --folder run"
    cell = "in/tests/scripts/cell.lua"
    survived = "--faults crash,pause,partition,clog,clock,loss"  # neither split packets nor power failures
    for name, options in {"registers": "", "list": "--object list", "set": "--object set", "script": f"--object {cell}",
                          "transactions": "--object list --transactions 4"}.items():
        server = f"{program} server {{port}}" + (" --collections" if name in ("list", "set", "transactions") else "")
        yield Case(f"record/{name}", [(f"clio record --server '{server}' --client '{program} client {{ports}}' --nodes 1 --clients 3 --ops 100 --think 300ms {survived} --seed 7 {options} {outputs}", 0)])
    for name, kind in {"list": "list", "script": cell}.items():
        server = f"{program} server {{port}}" + (" --collections" if name == "list" else "")
        gate = gate_of([{"name": name, "server": server, "client": f"{program} client {{ports}}", "nodes": 1, "object": kind, "keeps": ["linearizable"]}], 1,
                       workloads={"few": {"ops": 30, "clients": 2, "keys": 2, "think": "300ms"}}, faults={"crashes": "crash,crash_every=2s,crash_for=300ms"})
        yield Case(f"servers/{name}", [(GATE, 1), replays("clio-gate/latest/runs/*/*")], gate)
    nodes = "--server 'python3 -S node.py {id} {folder} {ports} early-ack' --client 'python3 -S client.py {ports}'"
    yield Case("record/example", [copy, (f"clio record {nodes} --faults all,replace --ops 100 --think 500ms --seed 7 {outputs}", 0)])
    yield Case("record/scenario-old", [copy, (f"clio record {nodes} --scenario old/clio-gate/latest/runs/*/*/smallest.json {outputs}", 1)], after="servers/early-ack")
    yield Case("record/redis", [(f"clio record --system redis --launch --runtime sim {survived} --ops 100 --think 300ms --seed 7 {outputs}", 0)], needs="redis-server clio-redis")


def maelstrom_cases() -> Iterator[Case]:
    def test(workload: str, options: str, bug: str = "") -> str:
        return (f"clio maelstrom test -w {workload} --bin in/tests/testing/maelstrom/nodes/node.py --node-count 3 --time-limit 5 --rate 20 --nemesis-interval 1 "
                f"--seed 1 --jobs 1 --shrink-limit 60min {options} -- {workload} {bug}")

    every_fault = "--concurrency 10n --latency 5 --nemesis partition,kill,pause,loss,duplication,clock"
    for workload in ["echo", "unique-ids", "broadcast", "g-set", "g-counter", "pn-counter", "lin-kv", "txn-list-append", "txn-rw-register", "kafka"]:
        options = {"txn-rw-register": "--consistency-models read-committed", "lin-kv": "--concurrency 4n --rate 100"}.get(workload, "")
        yield Case(f"maelstrom/{workload}", [(test(workload, f"{every_fault} {options}"), 0)])
    again = [("cp -RL store/latest found", 0), ("clio maelstrom analyze found", 1), ("found/repro.sh smallest", 1)]
    for workload, bug, options in [("broadcast", "no-retry", "--nemesis loss,partition"), ("unique-ids", "no-disk", "--node-count 1 --nemesis kill --concurrency 10 --test-count 20"),
                                   ("txn-list-append", "no-cas", "--node-count 2 --time-limit 1 --latency 10"), ("lin-kv", "seq-kv", "--concurrency 2n --nemesis pause")]:
        yield Case(f"maelstrom/red-{workload}", [(test(workload, options, bug), 1), *again])
    yield Case("maelstrom/red-old", [("clio maelstrom analyze old/found", 1), (test("broadcast", "--scenario old/found/smallest/scenario.json", "no-retry"), 1)],
               after="maelstrom/red-broadcast")
    yield Case("maelstrom/seeds", [(test("g-set", "--time-limit 2 --nemesis partition --test-count 3"), 0)])
    yield Case("maelstrom/seeds-red", [(test("echo", "--node-count 1 --time-limit 1 --test-count 20", "truncate"), 1), ("store/latest/repro.sh", 1)])
    yield Case("maelstrom/crash", [("clio maelstrom test -w echo --bin /bin/false --node-count 1 --seed 1", 255)])

    copy = ("cp in/docs/examples/maelstrom/raft.py .", 0)
    yield Case("maelstrom/gate-example", [copy, (GATE, 0)], example("docs/examples/maelstrom/gate.json", 4), slow=True)
    node = "--bin in/tests/testing/maelstrom/nodes/node.py -w broadcast --node-count 2 --time-limit 3 --nemesis-interval 1 -- broadcast"
    gate = gate_of([{"name": "green", "maelstrom": node}, {"name": "red", "maelstrom": f"{node} no-retry"},
                    {"name": "canary", "maelstrom": f"{node} no-retry", "canary": True}], 2, workloads={"slow": "--rate 10"}, faults={"cuts": "partition,loss"})
    yield from with_old_folders(Case("maelstrom/gate", [(GATE, 1), replays("clio-gate/latest/runs/*/*")], gate), "runs/red*/*")
    yield Case("maelstrom/gate-shards", [*SHARDS, ("clio gate --merge shards -j 1 --base old/clio-gate/latest", 1)], gate, after="maelstrom/gate")


# What may differ

DATE = r"20\d{6}T\d{6}(?:\.\d+)?Z(?:-\d+)?"
DURATION = r"(?:\d[\d.,]* (?:us|ms|s|min|h)\b ?)+"
# Each pattern begins with fixed text, because others take minutes on the traces of the self-test.
MASKS = [
    (DATE, "DATE"),
    *((rf"{before}\d+\.\d+\.\d+ at (?:[0-9a-f]+\+?|unknown)", f"{before}VERSION") for before in ' ">'),
    (r'("fullName": "clio gate, VERSION",\s*"version": )"[^"]*"', r'\1"VERSION"'),
    (r"/tmp/(?:tmp\.\w{10}|again-\w{6})", "TEMPORARY"),  # of repro.sh and clio replay
    (r"Seed \d+ after \d+ s(?: of real time)?: at .*\n", ""),  # a run that takes long says how far it is
    (r"clio: \d+ s  .*\n", ""),  # so does a gate
    (r"# about [\d,]+ (?:second|minute|hour)s?", "# about DURATION"),  # the estimate for a gate's next command
    (r'("elapsed_ms": ?)\d+', r"\g<1>0"),
    (r'("verdict": ?"\w+",\s*"seconds": ?)[\d.e+-]+', r"\g<1>0"),
    (r'(<testsuites? [^>]*time=")[\d.]+', r"\g<1>0"),
    (rf"(seeds? \d+(?: to \d+)?(?:, [\d,]+ runs?)? in ){DURATION}", r"\1DURATION "),
    *((rf"{verdict}  +{DURATION}", f"{verdict}  DURATION ") for verdict in ("satisfied", "violated")),
    (rf"; {DURATION}of real time", "; DURATION of real time"),
]
REAL_TIME_MASKS = [
    (r"(?is)\A<!doctype html>.*", "a page"),
    (r'("(?:call|return|p50|p95|p99)": ?)\d+', r"\g<1>0"),
    (r'("(?:hash|node)": ?)"\w+"', r'\1""'),
    (r'("buckets": ?)\[[\d\s,\[\]]*\]', r"\1[]"),
    (DURATION, "DURATION "),
    (" +", " "),  # columns are as wide as their figures
    (r"\d+ messages between nodes", "N messages between nodes"),
]


def masked(text: str, programs: list[Path], real_time: bool) -> str:
    for program in sorted(map(str, programs), key=len, reverse=True):
        text = text.replace(program, "PROGRAM")
    for pattern, replacement in MASKS + (REAL_TIME_MASKS if real_time else []):
        text = re.sub(pattern, replacement, text)
    return text


def contents(folder: Path, programs: list[Path], real_time: bool) -> dict[str, str]:
    """The masked text of each file, link and folder, by path. Folders with dates as names are numbered from the oldest."""
    found = {}

    def visit(parent: Path, prefix: str) -> None:
        dates = itertools.count(1)
        for path in sorted(parent.iterdir()):
            name = prefix + re.sub(DATE, lambda _: f"DATE-{next(dates)}", path.name)
            if path.is_symlink():
                found[name] = masked(f"a link to {os.readlink(path)}", programs, real_time)
            elif path.is_dir():
                found[name] = "a folder"
                visit(path, name + "/")
            else:
                found[name] = masked(path.read_bytes().decode(errors="surrogateescape"), programs, real_time)
                if os.access(path, os.X_OK):
                    found[name + " (mode)"] = "executable"

    visit(folder, "")
    return found


# Differences

def excerpt(text: str, start: int = 0) -> str:
    begin = max(0, start - 40)
    return ("..." if begin else "") + ascii(text[begin:begin + 140])[1:-1] + ("..." if len(text) > begin + 140 else "")


def contrast(old: str, new: str) -> str:
    start = len(os.path.commonprefix([old, new]))
    return f"\n    - {excerpt(old, start)}\n    + {excerpt(new, start)}"


def member_differences(old: object, new: object, path: str = "") -> Iterator[tuple[str, str]]:
    """Pairs of what happened to a member, and the values. Paths have no indices, so that like differences are reported once."""
    if isinstance(old, dict) and isinstance(new, dict):
        for name in old | new:
            if name not in old:
                yield f"added {path}.{name}", f" = {excerpt(json.dumps(new[name]))}"
            elif name not in new:
                yield f"removed {path}.{name}", f" = {excerpt(json.dumps(old[name]))}"
            else:
                yield from member_differences(old[name], new[name], f"{path}.{name}")
    elif isinstance(old, list) and isinstance(new, list):
        if len(old) != len(new):
            yield f"changed the length of {path or '.'}", f" from {len(old)} to {len(new)}"
        for old_item, new_item in zip(old, new):
            yield from member_differences(old_item, new_item, f"{path}[]")
    elif type(old) is not type(new) or old != new:
        yield f"changed {path or '.'}", contrast(json.dumps(old), json.dumps(new))


def json_differences(old: str, new: str) -> list[tuple[str, str]]:
    """Empty unless both texts are JSON, or are lines of a page with JSON in a script element."""
    page = r"(<script [^>]*>)(.*)(</script>)"
    old_page, new_page = re.fullmatch(page, old), re.fullmatch(page, new)
    if old_page and new_page and old_page[1] == new_page[1]:
        old, new = old_page[2], new_page[2]
    try:
        return list(member_differences(json.loads(old), json.loads(new))) if old.startswith(("{", "[")) else []
    except ValueError:
        return []


def text_differences(old: str, new: str) -> Iterator[tuple[str, str]]:
    """Goes on past lines that only have new members, and ends with the first other line that differs."""
    if old == new:
        return
    if members := json_differences(old, new):
        yield from members
        return
    for number, (old_line, new_line) in enumerate(itertools.zip_longest(old.split("\n"), new.split("\n"), fillvalue="(the file has ended)"), 1):
        if old_line == new_line:
            continue
        members = json_differences(old_line, new_line) or [("changed text", contrast(old_line, new_line))]
        yield from ((what, f" (line {number}){values}") for what, values in members)
        if not all(what.startswith("added") for what, _ in members):
            return


def differences(old: dict[str, str], new: dict[str, str]) -> list[str]:
    """One report for each kind of difference in the files of one name, with the first example."""
    examples: dict[tuple[str, str], dict[str, str]] = collections.defaultdict(dict)
    for path in sorted(old | new):
        if path in old and path in new:
            found = list(text_differences(old[path], new[path]))
        else:
            parent = os.path.dirname(path)
            found = [("added file" if path in new else "removed file", "")] if not parent or (parent in old and parent in new) else []
        for what, values in found:
            examples[os.path.basename(path), what].setdefault(path, values)
    reports = []
    for (_, what), files in examples.items():
        path, values = next(iter(files.items()))
        reports.append(path + (f" and {len(files) - 1} more" if len(files) > 1 else "") + f": {what}{values}")
    return reports


# Running

class Bench:
    """Runs each case in the same folder and environment for both builds, because simulated programs see both."""

    def __init__(self, root: Path, old: Path, new: Path, cases: list[Case]) -> None:
        self.root, self.programs, self.cases = root, {"old": old, "new": new}, {case.name: case for case in cases}
        self.work = root / "work"
        self.environment = {"PATH": f"{root / 'bin'}:{os.environ['PATH']}", "CLIO": "clio", "LC_ALL": "C.UTF-8", "PYTHONDONTWRITEBYTECODE": "1"}
        digest = hashlib.sha256(old.read_bytes() + repr((old, self.environment)).encode())
        for file in sorted(file for pattern in INPUTS for file in SOURCE.glob(pattern) if file.is_file()):
            copy = root / "in" / file.relative_to(SOURCE)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(file, copy)
            digest.update(file.read_bytes())
        self.digest = digest.hexdigest()

    def run(self, case: Case, side: str) -> Path:
        link, result = self.root / "bin/clio", self.root / side / case.name
        for folder in (self.work, result):
            shutil.rmtree(folder, ignore_errors=True)
        for folder in (self.work / "output", link.parent, result.parent):
            folder.mkdir(parents=True, exist_ok=True)
        link.unlink(missing_ok=True)
        link.symlink_to(self.programs[side])
        (self.work / "in").symlink_to(self.root / "in")
        if case.gate:
            (self.work / "gate.json").write_text(json.dumps(case.gate, indent=2))
        if case.after:
            shutil.copytree(self.root / "old" / case.after, self.work / "old", symlinks=True)
        for number, (command, _) in enumerate(case.commands, 1):
            output = self.work / "output" / str(number)
            with open(f"{output}.stdout", "wb") as stdout, open(f"{output}.stderr", "wb") as stderr:
                status = subprocess.run(command, shell=True, cwd=self.work, env=self.environment, stdin=subprocess.DEVNULL, stdout=stdout, stderr=stderr).returncode
            Path(f"{output}.status").write_text(f"{status}\n")
        return self.work.rename(result)

    def old_result(self, case: Case) -> Path:
        """Reuses the last result if the program, the inputs and the case are the same."""
        result, stamp = self.root / "old" / case.name, self.root / "old" / f"{case.name}.stamp"
        earlier = self.old_result(self.cases[case.after]).stat().st_mtime_ns if case.after else 0
        key = repr((self.digest, case, earlier))
        if not result.exists() or not stamp.exists() or stamp.read_text() != key:
            stamp.unlink(missing_ok=True)
            self.run(case, "old")
            stamp.write_text(key)
        return result

    def missing(self, case: Case) -> list[str]:
        """The programs that the case needs, and that one of the builds has neither beside it nor on the PATH."""
        paths = [f"{program.parent}:{os.environ['PATH']}" for program in self.programs.values()]
        return [name for name in case.needs.split() if not all(shutil.which(name, path=path) for path in paths)]

    def compare(self, case: Case) -> int:
        """Prints the differences, and returns the exit status for this case."""
        old = self.old_result(case)
        surprises = [f"the old build's status is {status}, not {expected}: {command}" for number, (command, expected) in enumerate(case.commands, 1)
                     if (status := int((old / f"output/{number}.status").read_text())) != expected]
        start = cpu_seconds()
        new = self.run(case, "new")
        spent = cpu_seconds() - start
        found = differences(*(contents(folder, list(self.programs.values()), case.real_time) for folder in (old, new)))
        print(f"{case.name}: {'DIFFERS' if found else 'same'} ({spent:.1f} s of CPU)")
        for report in surprises + found:
            print(f"  {report}")
        return 2 if surprises else 1 if found else 0


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("old", type=Path, metavar="OLD_CLIO")
    parser.add_argument("new", type=Path, metavar="NEW_CLIO")
    parser.add_argument("--only", action="append", metavar="PATTERN", help="run the cases whose names match, such as 'servers/*'; may be repeated")
    parser.add_argument("--slow", action="store_true", help="also run the cases that take minutes")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep the results in DIR/old and DIR/new; the next call reuses the old ones")
    parser.add_argument("--list", action="store_true", help="print the cases and their commands, and run nothing")
    options = parser.parse_args()
    for program in (options.old, options.new):
        if not program.is_file() or not os.access(program, os.X_OK):
            parser.error(f"{program} is not a program")
    cases = [*store_cases(), *external_cases(), *server_cases(), *maelstrom_cases()]
    allowed = [case for case in cases if options.slow or not case.slow]
    for pattern in options.only or []:
        if not any(fnmatch.fnmatch(case.name, pattern) for case in allowed):
            parser.error(f"no case matches {pattern}; see --list and --slow")
    chosen = [case for case in allowed if any(fnmatch.fnmatch(case.name, pattern) for pattern in options.only or ["*"])]
    if options.list:
        for case in chosen:
            print(case.name, *(command for command, _ in case.commands), sep="\n    ")
        return 0

    with tempfile.TemporaryDirectory(prefix="clio-builds-") as temporary:
        bench = Bench((options.keep or Path(temporary)).resolve(), options.old.resolve(), options.new.resolve(), cases)
        statuses = []
        for case in chosen:
            if missing := bench.missing(case):
                print(f"{case.name}: skipped, because there is no {' and no '.join(missing)}")
            else:
                statuses.append(bench.compare(case))
            sys.stdout.flush()
    print(f"{statuses.count(0)} of {len(statuses)} cases are the same")
    return max(statuses, default=0)


if __name__ == "__main__":
    sys.exit(main())
