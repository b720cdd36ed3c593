"""Checks the evidence of a gate of simulated servers: small_failures.py FOLDER

Some failure must be shrunk to at most two faults and five operations, and the repro.sh of each must find its failure again.
"""

import json
import pathlib
import subprocess
import sys

folder = pathlib.Path(sys.argv[1])
failures = [failure for case in json.loads((folder / "result.json").read_text())["cases"] for failure in case["failures"]]
if not any(0 < len(failure.get("needed_faults", [])) <= 2 and failure["operations_after"] <= 5 and not failure["shrinking"] for failure in failures):
    sys.exit("no failure was shrunk to two faults and five operations")
for failure in failures:
    replay = subprocess.run([folder / failure["folder"] / "repro.sh"], stdout=subprocess.PIPE, text=True, check=False)
    if replay.returncode != 1 or "The replay has the same bytes." not in replay.stdout:
        sys.exit(f"{replay.stdout}the repro.sh of seed {failure['seed']} exited with status {replay.returncode}")
print(f"{len(failures)} failures were replayed")
