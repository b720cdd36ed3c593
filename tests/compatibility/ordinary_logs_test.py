"""Checks that ordinary logs get the verdicts that they have by construction. A rejection is a failure.

usage: ordinary_logs_test.py CLIO [--seeds N] [--first SEED] [--keep DIRECTORY]
"""
import argparse
import pathlib
import subprocess
import sys
import tempfile

from ordinary_logs import ordinary_log


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("clio")
    parser.add_argument("--seeds", type=int, default=600)
    parser.add_argument("--first", type=int, default=0)
    parser.add_argument("--keep", help="write the logs to this directory")
    options = parser.parse_args()
    failures = 0
    with tempfile.TemporaryDirectory() as scratch:
        for seed in range(options.first, options.first + options.seeds):
            log = ordinary_log(seed)
            path = pathlib.Path(options.keep or scratch) / log.name
            path.write_text(log.text)
            done = subprocess.run([options.clio, "check", "--timeout", "60", "-m", log.model, path], capture_output=True, text=True)
            if done.returncode != (0 if log.holds else 1):
                failures += 1
                print(f"{log.name} ({log.about}): exit status {done.returncode}, but {log.model} is {'satisfied' if log.holds else 'violated'}")
                print(done.stdout + done.stderr)
    print(f"{options.seeds - failures} of {options.seeds} logs have the right verdict")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
