#!/usr/bin/env python3
"""Runs every command that takes --timeout and --memory on hard histories, and fails if one does not keep its limits.

Each case is run three times:

  time     With --timeout T, it must end within 2 T for each model that it decides. The limit is documented for each model.
  memory   With --memory M, its peak of resident memory must stay within 1.5 M.
  SIGTERM  Without limits, it must end within two seconds of the signal.

Reading the history is outside both limits, so the time and the memory of `clio lint` on the same file are subtracted.
Some cases are also run without --memory under a small RLIMIT_DATA, and must then answer unknown or a verdict, and not crash.
No run may leave a partial output file. Times are wall-clock times, so the machine should be idle.
"""
import argparse
import concurrent.futures
import dataclasses
import json
import os
import pathlib
import random
import re
import resource
import signal
import subprocess
import sys
import time
from typing import Any, Callable, Optional

sys.dont_write_bytecode = True

MIB = 1 << 20
Lines = list[dict[str, Any]]

GENERATED = {  # arguments of clio-generate
    "registers": "--shape linearizable --gap 0 --ops 20000 --processes 60 --keys 1 --values 30 --unknown 0.02 --cas 0.5 --seed 2",
    "lagging": "--shape causal --ops 20000 --processes 30 --keys 3 --values 10",
    "convergent": "--shape causal-convergent --ops 20000",
    "transactions": "--transactions prefix --ops 100000 --sessions 50 --keys 1000 --reads 0.7 --delay 4000",
    "causal-transactions": "--transactions causal --ops 40000 --sessions 50 --keys 1000",
}

LARGE_STATES = """
initial = { pages = {} }
function put(state, op)
  state.pages[#state.pages + 1] = string.rep(tostring(op.value) .. ",", 500)
  return "ok"
end
function size(state, op) return #state.pages end
"""


def object_history(kind: str, distinct: bool, operations: int, clients: int, violated: bool) -> Lines:
    import objects  # beside this script
    lines: Lines = objects.history(kind, distinct, operations, clients, 1, 0.02, violated)  # type: ignore[no-untyped-call]
    return lines


def every_cas_succeeds() -> Lines:
    """One client of a store that never compares: every value has many writers, so counterexamples are hard to validate."""
    dice = random.Random(1)
    lines: Lines = []
    for i in range(60):
        cas = {"op": "cas", "expected": dice.randrange(5), "success": True} if dice.random() < 0.6 else {"op": "write"}
        lines.append({"process": 0, "key": 0, **cas, "value": dice.randrange(5), "call": 2 * i, "return": 2 * i + 1})
    return lines


def large_states() -> Lines:
    """Concurrent puts of a page each, and a size that no order of them explains."""
    puts: Lines = [{"process": i, "key": 0, "op": "put", "value": i, "result": "ok", "call": 0, "return": 10} for i in range(24)]
    return puts + [{"process": 0, "key": 0, "op": "size", "result": 23, "call": 20, "return": 30}]


WRITTEN: dict[str, Callable[[], Lines]] = {
    "counter": lambda: object_history("counter", True, 2000, 24, True),
    "queue": lambda: object_history("queue", False, 2000, 16, True),
    "stack": lambda: object_history("stack", False, 2000, 16, False),
    "text": lambda: object_history("text", False, 1000, 16, True),
    "log": lambda: object_history("log", False, 1000, 16, True),
    "every-cas-succeeds": every_cas_succeeds,
    "large-states": large_states,
}


@dataclasses.dataclass
class Case:
    history: str
    command: str  # {} is the history, in the form that the command reads
    models: int = 1  # how many it decides at most
    ceiling: bool = False  # also run it under a small RLIMIT_DATA


CASES = [
    Case("registers", "check -m linearizable {}", ceiling=True),
    Case("registers", "check -m causal --json {}"),
    Case("registers", "check -m weak-causal --report out.html {}"),
    Case("registers", "check -m cache --no-explain {}"),
    Case("registers", "check -m linearizable --certificate out.cert {}"),
    Case("lagging", "check -m sequential {}", ceiling=True),
    Case("lagging", "check -m causal-convergent --certificate out.cert {}"),
    Case("lagging", "check -m monotonic-writes --certificate out.cert {}"),
    Case("registers", "check -m linearizable,causal,weak-causal {}", models=3),
    Case("convergent", "check -m causal-convergent --certificate out.cert {}"),
    Case("convergent", "check -m weak-causal --certificate out.cert {}", ceiling=True),
    Case("convergent", "check -m pram --certificate out.cert {}"),
    Case("transactions", "check -m adya-snapshot-isolation --json {}"),
    Case("transactions", "check -m prefix --certificate out.cert {}"),
    Case("causal-transactions", "check -m read-atomic --certificate out.cert {}"),
    Case("every-cas-succeeds", "check -m monotonic-reads --dot out.dot {}"),
    Case("every-cas-succeeds", "check -m writes-follow-reads --certificate out.cert {}"),
    Case("counter", "check -m linearizable --certificate out.cert {}"),
    Case("counter", "check -m sequential {}", ceiling=True),
    Case("queue", "check -m linearizable --report out.html {}"),
    Case("queue", "check -m linearizable,sequential {}", models=2),
    Case("stack", "check -m linearizable {}"),
    Case("text", "check -m linearizable --certificate out.cert {}"),
    Case("log", "check -m linearizable {}"),
    Case("large-states", "check -m linearizable --object large-states.lua {}", ceiling=True),
    Case("registers", "stats {}", models=2),  # k-atomicity and the least bound each get the timeout
    Case("lagging", "draw -m sequential -o out.svg {}"),
    Case("queue", "litmus {}"),
    Case("registers", "elle-cli --model cas-register {}"),
    Case("transactions", "elle-cli --model rw-register --consistency-models snapshot-isolation {}"),
    Case("registers", "watch --idle 0 {}"),
    Case("queue", "gate --out gate {}", models=6),
]


def as_recording(header: dict[str, Any], operations: Lines) -> Lines:
    """Of registers."""
    events: Lines = []
    for number, line in enumerate(operations):
        given = {name: line[name] for name in ("process", "op", "key", "expected", "value") if name in line and (name, line["op"]) != ("value", "read")}
        events.append({"invoke": number, **given, "time": line["call"]})
        if line["return"] is None:
            events.append({"complete": number, "status": "unknown", "time": line["call"]})
        else:
            answer = {name: line[name] for name in ("value", "success") if name in line and name not in given}
            events.append({"complete": number, "status": "ok", **answer, "time": line["return"]})
    return [{"clio_recording": 1, "object": header.get("object", "register")}, *sorted(events, key=lambda event: event["time"])]


def write_lines(path: str, lines: Lines) -> None:
    pathlib.Path(path).write_text("".join(json.dumps(line) + "\n" for line in lines))


def prepare(case: Case, clio: str, generate: str) -> tuple[str, str]:
    """Writes the case's files into the current folder. Returns the file that holds its history, and the one that the command is given."""
    native, command = f"{case.history}.jsonl", case.command.split()[0]
    pathlib.Path("large-states.lua").write_text(LARGE_STATES)
    if not os.path.exists(native) and case.history in GENERATED:
        subprocess.run([generate, *GENERATED[case.history].split(), "-o", native], check=True)
    elif not os.path.exists(native):
        write_lines(native, WRITTEN[case.history]())
    if command == "elle-cli":
        subprocess.run([clio, "convert", "--lossy", "--to", "jepsen-edn", native, f"{case.history}.edn"], check=True, capture_output=True)
        return f"{case.history}.edn", f"{case.history}.edn"
    if command == "gate":
        subject = {"name": "hard", "command": f"cp {native} {{out}}", "keeps": ["linearizable"]}
        write_lines("gate.json", [{"clio_gate": 1, "seeds": {"from": 1, "count": 1}, "subjects": [subject]}])
        return native, "gate.json"
    if command in ("watch", "litmus"):
        header, *operations = (json.loads(line) for line in pathlib.Path(native).read_text().splitlines())
        path = f"{case.history}-{command}.jsonl"
        write_lines(path, as_recording(header, operations) if command == "watch" else [{**header, "expect": {"linearizable": True}}, *operations])
        return path, path
    return native, native


@dataclasses.dataclass
class Run:
    status: int  # negative: the signal that ended it
    seconds: float
    peak: int  # bytes


def run(command: list[str], kill_after: float, terminate_after: Optional[float] = None, data_max: int = 4096 * MIB) -> Run:
    begin = time.monotonic()
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                               preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_DATA, (data_max, data_max)))
    while True:
        pid, status, usage = os.wait4(process.pid, os.WNOHANG)
        seconds = time.monotonic() - begin
        if pid != 0:
            process.returncode = os.waitstatus_to_exitcode(status)
            return Run(process.returncode, seconds, usage.ru_maxrss * 1024)
        if terminate_after is not None and seconds >= terminate_after:
            os.kill(process.pid, signal.SIGTERM)
            terminate_after = None
        if seconds >= kill_after:
            os.kill(process.pid, signal.SIGKILL)
        time.sleep(0.005)


def outputs_are_whole(clio: str, history: str) -> bool:
    """Checks the certificate, if one was written, and removes all outputs."""
    whole = not os.path.exists("out.cert") or run([clio, "verify", "out.cert", history], 60).status == 0
    for path in pathlib.Path().glob("*out.*"):
        whole = whole and re.fullmatch(r"out\.[a-z]+", path.name) is not None
        path.unlink()
    return whole


def measure(case: Case, history: str, given: str, options: argparse.Namespace) -> list[tuple[str, bool]]:
    """The cells of the case's row, each with whether the limit was kept."""
    words = case.command.format(given).split()
    command = [options.clio, *words]
    reading = run([options.clio, "lint", *(words[words.index("--object"):][:2] if "--object" in words else []), history], 60)

    def cell(text: str, result: Run, kept: bool, statuses: tuple[int, ...] = (0, 1, 3)) -> tuple[str, bool]:
        whole = outputs_are_whole(options.clio, history)
        ending = "killed" if result.status == -signal.SIGKILL else f"exit {result.status}"
        statuses += (2,) if words[0] == "draw" else ()  # an undecided model leaves nothing to draw
        return f"{text}, {ending}{'' if whole else ', broken output'}", kept and whole and result.status in statuses

    allowed = 2 * options.timeout * case.models
    timed = run([*command, "--timeout", str(options.timeout)], reading.seconds + allowed + 1)
    cells = [cell(f"{max(0, timed.seconds - reading.seconds):.1f} s", timed, timed.seconds - reading.seconds <= allowed)]
    longer = 2 * options.timeout
    bounded = run([*command, "--memory", str(options.memory), "--timeout", str(longer)], reading.seconds + 2 * longer * case.models + 1)
    cells.append(cell(f"{max(0, bounded.peak - reading.peak) // MIB} MiB", bounded, bounded.peak - reading.peak <= 1.5 * options.memory * MIB))
    signalled = reading.seconds + 0.6 * options.timeout
    stopped = run(command, signalled + 3, terminate_after=signalled)
    cells.append(cell(f"{max(0, stopped.seconds - signalled):.1f} s", stopped, stopped.seconds - signalled <= 2, (0, 1, 3, -signal.SIGTERM)))
    if case.ceiling:
        confined = run([*command, "--timeout", str(4 * options.timeout)], reading.seconds + 10 * options.timeout, data_max=2 * options.memory * MIB)
        cells.append(cell(f"{confined.peak // MIB} MiB", confined, True))
    return cells


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clio", required=True, type=os.path.abspath)
    parser.add_argument("--generate", required=True, type=os.path.abspath)
    parser.add_argument("--data", required=True, type=pathlib.Path, help="a folder for the histories, which are kept between runs")
    parser.add_argument("--timeout", type=float, default=1, help="T, in seconds (1)")
    parser.add_argument("--memory", type=int, default=64, help="M, in MiB (64, the least that watch takes)")
    parser.add_argument("--only", default="", help="a regular expression that chooses cases by 'HISTORY: COMMAND'")
    options = parser.parse_args()
    options.data.mkdir(parents=True, exist_ok=True)
    os.chdir(options.data)
    print(f"| case | --timeout {options.timeout:g} | --memory {options.memory} | after SIGTERM | RLIMIT_DATA {2 * options.memory} MiB |")
    print("| --- | --- | --- | --- | --- |", flush=True)
    broken = 0
    # A child's peak starts at its parent's, so histories are written by another process.
    with concurrent.futures.ProcessPoolExecutor(1) as writer:
        for case in CASES:
            name = f"{case.history}: {case.command.replace(' {}', '')}"
            if not re.search(options.only, name):
                continue
            history, given = writer.submit(prepare, case, options.clio, options.generate).result()
            cells = measure(case, history, given, options)
            broken += sum(not kept for _, kept in cells)
            print(f"| {name} | " + " | ".join(text if kept else f"**{text}**" for text, kept in cells) + " |", flush=True)
    print(f"\n{broken} limits were not kept (in bold)." if broken else "\nEvery limit was kept.")
    return 1 if broken else 0


if __name__ == "__main__":
    sys.exit(main())
