#!/usr/bin/env python3
"""Runs clang-tidy on the sources that it has not passed before. Run it from the repository's root.

usage: tidy.py BUILD SOURCE...   BUILD has compile_commands.json

A pass is recorded as an empty file in $XDG_CACHE_HOME/clio/tidy (by default below ~/.cache). Its name is a hash of the source, every file that the source
includes, the flags, .clang-tidy, clang-tidy's version and this script. The hash leaves out the checkout's folder, so checkouts share the records.

Most of clang-tidy's time goes into shared headers, so sources with the same flags are included into one file. If that fails, for a finding or because two
sources use the same name, each is checked alone, and only that result counts.
"""
import collections
import concurrent.futures
import functools
import hashlib
import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

AT_ONCE = 8
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "clio", "tidy")
Flags = tuple[str, ...]


def tidy(source: str, *options: str) -> str:
    """The findings; empty if the source passes."""
    done = subprocess.run(["clang-tidy", "--quiet", "--warnings-as-errors=*", source, *options], capture_output=True, text=True, check=False)
    return "" if done.returncode == 0 else f"{done.stdout}{done.stderr}clang-tidy fails on {source}\n"


@functools.cache
def digest(file: str) -> str:
    return hashlib.sha256(Path(file).read_bytes()).hexdigest()


def record_of(source: str, flags: Flags, version: str) -> Path | None:
    """The file that records a pass of the source as it is now. None if its includes cannot be listed."""
    if not flags:
        return None
    rule = subprocess.run(["clang++", *flags, "-D__clang_analyzer__", "-M", source], capture_output=True, text=True, check=False)
    if rule.returncode != 0:
        return None
    inputs = [*shlex.split(rule.stdout.replace("\\\n", " "))[1:], ".clang-tidy", os.path.abspath(__file__)]
    key = "\n".join([version, *flags, *(f"{file} {digest(file)}" for file in inputs)])
    return CACHE / hashlib.sha256(key.replace(os.getcwd(), "").encode()).hexdigest()


def main(build: str, *arguments: str) -> int:
    sources = [os.path.abspath(source) for source in arguments]
    flags: dict[str, Flags] = collections.defaultdict(tuple)  # empty for a source that the build does not compile
    for entry in json.loads(Path(build, "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        flags[entry["file"]] = tuple(words[1:words.index("-o")])
    version = subprocess.check_output(["clang-tidy", "--version"], text=True).split("Host CPU")[0]
    CACHE.mkdir(parents=True, exist_ok=True)

    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        records = dict(zip(sources, pool.map(lambda source: record_of(source, flags[source], version), sources)))
        pending = [source for source, record in records.items() if not (record and record.exists())]
        print(f"{len(sources) - len(pending)} sources are unchanged since they passed; {len(pending)} to check", flush=True)

        alike = collections.defaultdict(list)
        for source in pending:
            alike[flags[source], os.path.dirname(source) if os.path.relpath(source).startswith("tests/") else None].append(source)
        groups = [same[i:i + AT_ONCE] for same in alike.values() for i in range(0, len(same), AT_ONCE)]

        def record_pass(source: str) -> None:
            if record := records[source]:
                record.touch()

        def check_together(number: int) -> list[str]:
            """Returns the group's sources if they have to be checked alone."""
            group = groups[number]
            if not flags[group[0]] or len(group) == 1:
                return group
            together = Path(build, f"UnifiedSource{number}.cpp")  # by this name the analyzer knows to look into what it includes
            together.write_text("".join(f'#include "{source}"  // NOLINT(bugprone-suspicious-include)\n' for source in group))
            if tidy(str(together), "--config-file=.clang-tidy", r"--header-filter=(checker|adapters|src)/.*\.hpp|\.cpp$", "--", *flags[group[0]]):
                return group
            for source in group:
                record_pass(source)
            return []

        def check_alone(source: str) -> str:
            findings = tidy(source, "-p", build)
            if not findings:
                record_pass(source)
            return findings

        alone = [source for group in pool.map(check_together, range(len(groups))) for source in group]
        print(f"{len(pending) - len(alone)} pass together; {len(alone)} to check alone", flush=True)
        findings = "".join(pool.map(check_alone, alone))
    print(findings, end="")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
