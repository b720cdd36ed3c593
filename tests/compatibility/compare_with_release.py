"""Fails if a verdict of an earlier release has another exit status now, or if its certificate no longer verifies.

The inputs are the sample histories under every model, the files of other tools, and generated logs. A difference passes if the old verdict
of a generated log was wrong, or if corrections.tsv explains it. An input that the release rejected or left undecided may now get a verdict.

usage: compare_with_release.py OLD_CLIO NEW_CLIO [--seeds N] [--first SEED] [FILE...]
"""
import argparse
import concurrent.futures
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

from ordinary_logs import ordinary_log

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]


def run(*command):
    return subprocess.run(command, capture_output=True, text=True, errors="replace")


def corrections_since(version):
    """The patterns of input and model whose verdict was wrong in this version."""
    rows = [line.split("\t") for line in (HERE / "corrections.tsv").read_text().splitlines() if not line.startswith("#")]
    return [(path, model) for versions, path, model, _ in rows if version in versions.split()]


def questions_about(old, path):
    """Each model that the old release decides for the file, with the options that it needs."""
    try:
        history = json.loads(run(old, "check", "--json", "--timeout", "10", path).stdout)
    except ValueError:
        return []
    models = [(verdict["model"],) for verdict in history.get("results", ()) if verdict["model"] != "bounded-staleness"]
    return models and models + [("regular",), ("bounded-staleness", "--staleness", "2")]


def difference(old, new, path, question, right_status):
    """What the new program does differently, or None."""
    with tempfile.TemporaryDirectory() as scratch:
        certificate = pathlib.Path(scratch) / "old.cert"
        arguments = ("check", "--timeout", "10", "-m", *question, path)
        before = run(old, *arguments).returncode
        if before not in (0, 1) or right_status not in (None, before):
            return None
        now = run(new, *arguments, "--allow-untested")  # earlier releases passed a log without results
        if now.returncode != before:
            return f"exit status {now.returncode} instead of {before}\n{now.stdout}{now.stderr}"
        run(old, *arguments, "--certificate", certificate)
        verified = run(new, "verify", certificate, path, *question[1:]) if certificate.exists() else None
        return f"its certificate does not verify\n{verified.stdout}{verified.stderr}" if verified and verified.returncode != 0 else None


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old")
    parser.add_argument("new")
    parser.add_argument("files", nargs="*", type=pathlib.Path, help="instead of the samples")
    parser.add_argument("--seeds", type=int, default=2000)
    parser.add_argument("--first", type=int, default=0)
    options = parser.parse_intermixed_args()
    corrections = corrections_since(re.search(r"\d+\.\d+\.\d+", run(options.old, "--version").stdout)[0])
    samples = [path for folder in ("histories", "tests/conformance/formats") for path in sorted((ROOT / folder).rglob("*"))]
    files = [path for path in options.files or samples if path.is_file() and path.suffix != ".md"]
    with tempfile.TemporaryDirectory() as scratch, concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        cases = [(path, question, None) for path, questions in zip(files, pool.map(lambda path: questions_about(options.old, path), files))
                 for question in questions]
        if not cases and files:
            sys.exit("the old program has judged none of the files")
        for seed in range(options.first, options.first + options.seeds):
            log = ordinary_log(seed)
            path = pathlib.Path(scratch) / log.name
            path.write_text(log.text)
            cases.append((path, (log.model,), 0 if log.holds else 1))
        unexplained = explained = 0
        for (path, question, _), found in zip(cases, pool.map(lambda case: difference(options.old, options.new, *case), cases)):
            if found and any(re.search(name, str(path)) and re.fullmatch(model, question[0]) for name, model in corrections):
                explained += 1
            elif found:
                unexplained += 1
                print(f"{path}: {' '.join(question)}: {found}", flush=True)
    print(f"{len(cases)} questions: {unexplained} differences, and {explained} that corrections.tsv explains")
    return 1 if unexplained else 0


if __name__ == "__main__":
    sys.exit(main())
