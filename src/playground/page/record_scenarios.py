"""Runs the lecture's scenarios in the simulated store and writes what their clients saw, in lecture notation: python3 record_scenarios.py CLIO > scenarios.json"""

import json
import os
import subprocess
import sys
import tempfile

PAGE = os.path.dirname(os.path.abspath(__file__))
SCENARIOS = os.path.join(PAGE, "..", "..", "..", "histories", "lecture", "scenarios")


def recorded(clio: str) -> dict[str, dict[str, str]]:
    """{name: {title, about, text}}"""
    scenarios = {}
    with tempfile.TemporaryDirectory() as folder:
        for file in sorted(os.listdir(SCENARIOS)):
            path, run = os.path.join(SCENARIOS, file), os.path.join(folder, file + "l")
            with open(path, encoding="utf-8") as scenario:
                told = json.load(scenario)
            subprocess.run([clio, "record", "--scenario", path, "-o", run], check=True, stdout=subprocess.DEVNULL)
            lines = subprocess.run([clio, "convert", "--to", "lecture", "--lossy", run, "-"], check=True, capture_output=True, text=True).stdout.splitlines()
            scenarios[file.removesuffix(".json")] = {"title": told["name"], "about": told["about"], "text": "\n".join(line for line in lines if not line.startswith("# "))}
    return scenarios


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print(json.dumps(recorded(sys.argv[1]), indent=1, ensure_ascii=False))
