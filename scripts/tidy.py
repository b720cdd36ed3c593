#!/usr/bin/env python3
"""Runs clang-tidy on these sources, several at once: most of its time goes into the headers that they share.

usage: tidy.py BUILD SOURCE...   BUILD has compile_commands.json

Sources that are compiled alike are included into one file. Where that fails, for a finding or because two of them use the same name, each is looked at alone, and only that counts.
"""
import collections
import concurrent.futures
import json
import os
import pathlib
import shlex
import subprocess
import sys

AT_ONCE = 8


def tidy(source, *options):
    """What it finds; nothing if it passes."""
    done = subprocess.run(["clang-tidy", "--quiet", "--warnings-as-errors=*", source, *options], capture_output=True, text=True, check=False)
    return "" if done.returncode == 0 else done.stdout + done.stderr


def main(build, *sources):
    commands = {entry["file"]: entry["command"] for entry in json.loads(pathlib.Path(build, "compile_commands.json").read_text())}
    alike = collections.defaultdict(list)
    for source in map(os.path.abspath, sources):
        words = shlex.split(commands.get(source, ""))
        flags = tuple(words[1:words.index("-o")]) if words else None
        alike[flags, os.path.dirname(source) if "tests" in pathlib.Path(os.path.relpath(source)).parts else None].append(source)
    groups = [(flags, all_of[i:i + AT_ONCE]) for (flags, _), all_of in alike.items() for i in range(0, len(all_of), AT_ONCE)]

    def left_over(number):
        flags, group = groups[number]
        if flags is None or len(group) == 1:
            return group
        together = pathlib.Path(build, f"UnifiedSource{number}.cpp")  # by this name the analyzer knows to look into what it includes
        together.write_text("".join(f'#include "{source}"  // NOLINT(bugprone-suspicious-include)\n' for source in group))
        return group if tidy(together, "--config-file=.clang-tidy", r"--header-filter=(checker|adapters|src)/.*\.hpp|\.cpp$", "--", *flags) else []

    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        alone = [source for group in pool.map(left_over, range(len(groups))) for source in group]
        print(f"{len(sources) - len(alone)} sources pass together; {len(alone)} are looked at alone", flush=True)
        findings = "".join(pool.map(lambda source: tidy(source, "-p", build), alone))
    print(findings, end="")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
