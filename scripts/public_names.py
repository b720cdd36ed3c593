#!/usr/bin/env python3
"""Fails if a public name of a release has disappeared, or if an adapter header is newly installed.

The names and their files are listed in tests/package/released_names.txt.

usage: scripts/public_names.py               checks the sources; needs no git history
       scripts/public_names.py --add COMMIT  adds the names of a release to the list

A name counts as present if the file that declared it is still installed, and declares the name or includes a header that does. Only names
are compared, not types or parameters. Universal Ctags reads the sources.
"""
import argparse
import re
import subprocess
import sys
import tempfile
from collections import defaultdict
from pathlib import Path
from typing import Dict, Iterable, List, Set

ROOT = Path(__file__).resolve().parent.parent
RELEASED = ROOT / "tests/package/released_names.txt"
DEPRECATED = "deprecated/"  # its headers are installed without this folder in their paths
OTHER_INTERFACES = ("checker/check.hpp", "checker/verdict.hpp", "checker/limits.hpp", "checker/history/*.hpp", "checker/models/*.hpp",
                    "checker/relations/*.hpp", "checker/measures/*.hpp", "adapters/formats/recording/recorder.hpp", "src/apps/c_api/clio.h",
                    "python/clio.py", "go/*.go")

Names = Dict[str, Set[str]]  # by file


def relative(root: Path, patterns: Iterable[str]) -> List[str]:
    return [path.relative_to(root).as_posix() for pattern in patterns for path in root.glob(pattern)]


def promised_files(root: Path) -> List[str]:
    """The files whose names docs/compatibility.md promises."""
    listed = root / "cmake/adapter_headers.txt"
    if listed.exists():
        adapters = [line for line in listed.read_text().splitlines() if line and not line.startswith("#")]
    else:  # the first releases installed them all
        adapters = [path for path in relative(root, ["adapters/**/*.hpp"]) if not path.startswith("adapters/systems/")]
    others = relative(root, OTHER_INTERFACES + (DEPRECATED + "**/*.hpp",))
    return sorted({path for path in adapters + others if not path.endswith("_test.go")})


def is_private(path: str, name: str, access: str) -> bool:
    if path.endswith(".py"):
        return name.startswith("_") and not name.endswith("__")
    if path.endswith(".go"):
        return not name[0].isupper()
    return access == "private"


def declared_names(root: Path, files: List[str]) -> Names:
    """The qualified public names that each file declares itself."""
    command = ["ctags-universal", "--quiet", "--options=NONE", "-x", "--_xformat=%F\t%K\t%{access}\t%{scope}\t%N", "--kinds-C++=+pxN-n",
               "--kinds-Python=cfmv", "--kinds-Go=-pP", *files]
    tags = subprocess.run(command, cwd=root, check=True, stdout=subprocess.PIPE, text=True).stdout
    names: Names = defaultdict(set)
    closed: Names = defaultdict(set)  # scopes whose names are not public
    for line in tags.splitlines():
        path, kind, access, scope, name = line.split("\t")
        parts = [part for part in re.split(r"::|\.", scope) if part and not part.startswith("__anon")]
        qualified = "::".join([*parts, name.replace(" ", "")])
        if is_private(path, name, access) or kind == "function":
            closed[path].add(qualified + "::")
        friend = name.startswith("operator ") and access not in ("public", "protected")  # Ctags misses these unless they have a body
        if not is_private(path, name, access) and not name.startswith("__anon") and not friend:
            names[path].add(qualified)
    return {path: {name for name in names[path] if not name.startswith(tuple(closed[path]))} for path in files}


def included(path: str) -> Set[str]:
    """The file and all of Clio's headers that it includes, directly or not."""
    found, open_files = {path}, [path]
    while open_files:
        headers = set(re.findall(r'^#include "(.+)"', (ROOT / open_files.pop()).read_text(), re.MULTILINE))
        sources = {header if (ROOT / header).exists() else DEPRECATED + header for header in headers}
        open_files += sources - found
        found |= sources
    return found


def read_released() -> Names:
    released: Names = defaultdict(set)
    path = ""
    for line in RELEASED.read_text().splitlines():
        if line.startswith(" "):
            released[path].add(line.strip())
        else:
            path = line
            released[path] = set()
    return released


def add_release(commit: str) -> None:
    released = read_released()
    with tempfile.TemporaryDirectory() as folder:
        archive = subprocess.run(["git", "archive", commit], cwd=ROOT, check=True, stdout=subprocess.PIPE).stdout
        subprocess.run(["tar", "-x", "-C", folder], input=archive, check=True)
        for path, names in declared_names(Path(folder), promised_files(Path(folder))).items():
            released[path.removeprefix(DEPRECATED)] |= names
    RELEASED.write_text("".join(path + "\n" + "".join(f" {name}\n" for name in sorted(released[path])) for path in sorted(released)))


def broken_promises() -> List[str]:
    files = promised_files(ROOT)
    visible = {path: included(path) for path in files}
    declared = declared_names(ROOT, sorted(set().union(*visible.values())))
    # All headers below checker/ are installed.
    problems = [f"{path} needs {header}, which is not installed" for path in files for header in sorted(visible[path])
                if header not in files and not header.startswith("checker/")]
    source_of = {path.removeprefix(DEPRECATED): path for path in files}
    go_files = {path for path in files if path.endswith(".go")}  # they are one package
    released = read_released()
    problems += [f"{path} is installed, but the list of adapter headers is frozen" for path in files
                 if path.startswith("adapters/") and path not in released]
    for path, names in released.items():
        if path not in source_of and not path.endswith(".go"):
            problems.append(f"{path} is no longer installed")
            continue
        sources = go_files if path.endswith(".go") else visible[source_of[path]]
        problems += [f"{path} no longer has {name}" for name in sorted(names.difference(*(declared[source] for source in sources)))]
    return problems


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter, usage=argparse.SUPPRESS)
    parser.add_argument("--add", metavar="COMMIT")
    commit = parser.parse_args().add
    if commit:
        add_release(commit)
        return 0
    problems = broken_promises()
    print("\n".join(problems) or f"all {sum(map(len, read_released().values()))} released names are there")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
