#!/usr/bin/env python3
"""Runs clang-tidy on the sources that it has not passed before. Run it from the repository's root.

usage: tidy.py BUILD SOURCE...   BUILD has compile_commands.json

CLIO_ANALYZE=1 adds the static analyzer, except for tests, whose assertions would use up its limit on states.

Much of clang-tidy's time goes into shared headers, so the sources of one CMake target are included into one file. If two of them use the same name, that
file does not compile, and its halves are checked instead.

A pass is recorded as an empty file in $XDG_CACHE_HOME/clio/tidy (by default below ~/.cache). Its name is a hash of the sources, every file that they
include, the flags, .clang-tidy, clang-tidy's version and this script. The hash omits the checkout's path, so checkouts share the records.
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
import tempfile
from pathlib import Path

TIDY = "clang-tidy-22"  # older ones also search the system's headers, which takes over twice as long
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "clio", "tidy")
OLDER = "scripts/older-sources.txt"
OLDER_HEADERS = "/(" + "|".join(line for line in Path(OLDER).read_text().splitlines() if line.endswith(".hpp")) + ")$"
Flags = tuple[str, ...]


def tidy(source: str, *options: str) -> str:
    """The findings; empty if the source passes."""
    command = [TIDY, "--quiet", "--warnings-as-errors=*", f"--exclude-header-filter={OLDER_HEADERS}", source, *options]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return "" if done.returncode == 0 else f"{done.stdout}{done.stderr}clang-tidy fails on {source}\n"


@functools.cache
def digest(file: str) -> str:
    return hashlib.sha256(Path(file).read_bytes()).hexdigest()


def record_of(together: str, flags: Flags, checks: str) -> Path | None:
    """The file that records a pass of all that this file includes, as it is now. None if that cannot be listed."""
    rule = subprocess.run(["clang++-22", *flags, "-D__clang_analyzer__", "-M", together], capture_output=True, text=True, check=False)
    if rule.returncode != 0:
        return None
    inputs = [*shlex.split(rule.stdout.replace("\\\n", " "))[2:], ".clang-tidy", OLDER, os.path.abspath(__file__)]
    version = subprocess.check_output([TIDY, "--version"], text=True).split("Host CPU")[0]
    key = "\n".join([version, checks, *flags, *(f"{file} {digest(file)}" for file in inputs)])
    return CACHE / hashlib.sha256(key.replace(os.getcwd(), "").encode()).hexdigest()


def check(sources: list[str], flags: Flags) -> str:
    """The findings in these sources."""
    analyze = os.environ.get("CLIO_ANALYZE") == "1" and not os.path.relpath(sources[0]).startswith("tests/")
    checks = "--checks=" + ("" if analyze else "-clang-analyzer-*")
    # By this name the analyzer knows to look into what the file includes.
    with tempfile.NamedTemporaryFile("w", prefix="UnifiedSource", suffix=".cpp") as together:
        together.writelines(f'#include "{source}"  // NOLINT(bugprone-suspicious-include)\n' for source in sources)
        together.flush()
        record = record_of(together.name, flags, checks)
        if record and record.exists():
            return ""
        findings = tidy(together.name, "--config-file=.clang-tidy", checks, "--", *flags)
    if "[clang-diagnostic-error]" in findings and len(sources) > 1:
        half = len(sources) // 2
        findings = check(sources[:half], flags) + check(sources[half:], flags)
    if record and not findings:
        record.touch()
    return findings


def main(build: str, *arguments: str) -> int:
    strays = {os.path.abspath(source) for source in arguments}  # in the end, those that the build does not compile
    targets: dict[tuple[str, Flags], list[str]] = collections.defaultdict(list)
    for entry in json.loads(Path(build, "compile_commands.json").read_text()):
        if entry["file"] in strays:
            strays.remove(entry["file"])
            words = shlex.split(entry["command"])
            output = words.index("-o")
            targets[words[output + 1].split(".dir/")[0], tuple(words[1:output])].append(entry["file"])
    CACHE.mkdir(parents=True, exist_ok=True)

    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        jobs = [pool.submit(check, sources, flags) for (_, flags), sources in sorted(targets.items(), key=lambda target: -len(target[1]))]
        for source in sorted(strays):
            triple = f"{Path(source).stem}-linux-gnu"
            target = [f"--extra-arg=--target={triple}", f"--extra-arg=-idirafter/usr/{triple}/include"] if Path(source).parent.name == "processor" else []
            jobs.append(pool.submit(tidy, source, "-p", build, *target))
        findings = "".join(job.result() for job in jobs)
    print(findings, end="")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
