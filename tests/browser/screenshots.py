"""Makes the pictures of reports and of the playground (build/clio.html) that the documents show.

usage, from the root of the project: python3 -B tests/browser/screenshots.py [--clio build/bin/clio] [--only GROUP...]

Look at them before they are committed. The group red-gate takes some minutes, and prints the outputs that docs/red-gate.md quotes.
Its run depends on the build of Python, so compare them with that page.
"""

import argparse
import base64
import glob
import os
import pathlib
import shutil
import subprocess
import tempfile

from webdriver import Browser

LECTURE = "histories/lecture"
PAXOS = "propose c0 n0 1;deliver prepare n0 n1;deliver promised n1 n0;deliver accept n0 n1;propose c1 n2 2;deliver prepare n2 n1;deliver promised n1 n2"


def failing_run(clio: str, configuration: str, folder: str) -> str:
    """Runs a gate that must fail, and returns the folder of its failing run."""
    gate = subprocess.run([clio, "gate", configuration, "--jobs", "1"], cwd=folder)
    assert gate.returncode == 1, f"the gate exited with {gate.returncode}"
    [scenario] = glob.glob(f"{folder}/clio-gate/latest/*/*/*/smallest.json")
    return os.path.dirname(scenario)


def save_element(browser: Browser, selector: str, name: str) -> None:
    browser.painted()
    box = browser.run("return document.querySelector(arguments[0]).getBoundingClientRect().toJSON()", selector)
    clip = {side: box[side] for side in ("x", "y", "width", "height")}
    picture = browser.command("Page.captureScreenshot", clip={**clip, "scale": 1})
    pathlib.Path(f"docs/pictures/{name}.png").write_bytes(base64.b64decode(picture["data"]))


def readme(clio: str) -> None:
    with tempfile.TemporaryDirectory() as folder:
        run = failing_run(clio, os.path.abspath("docs/examples/lost_write.json"), folder)
        with Browser(1280, 720) as browser:
            browser.open(f"file://{run}/report.html")
            save_element(browser, "body", "report_gate")


def red_gate(clio: str) -> None:
    with tempfile.TemporaryDirectory() as folder:
        for name in ("node.py", "client.py", "gate.json"):
            shutil.copy(f"docs/examples/store/{name}", folder)
        gate = pathlib.Path(folder, "gate.json")
        gate.write_text(gate.read_text().replace("{folder} {ports}", "{folder} {ports} early-ack"))
        run = failing_run(clio, "gate.json", folder)
        with Browser(1280, 620) as browser:
            browser.open(f"file://{run}/report.html")
            save_element(browser, ".story", "red_gate_story")
            browser.click("input[name=messages]")
            browser.click(".story-links button:last-child")
            save_element(browser, ".story-table", "red_gate_messages")
        subprocess.run([clio, "debug", run, "--when"], cwd=folder, check=True)
        with Browser(1080, 720) as browser:
            browser.open(f"file://{run}/report.html")
            save_element(browser, "#when", "red_gate_when")


def reports(clio: str) -> None:
    with tempfile.TemporaryDirectory() as folder:
        def page(name, path, within="."):  # the page shows the path as it was given
            subprocess.run([clio, "check", "--report", f"{folder}/{name}.html", path], cwd=within, stdout=subprocess.DEVNULL, check=True)
            return f"file://{folder}/{name}.html"

        for name, scenario in (("failover", "async_failover"), ("paxos", "paxos_back_off")):
            run = os.path.join(folder, name)
            subprocess.run([clio, "record", "--scenario", f"{LECTURE}/scenarios/{scenario}.json", "-o", run + ".jsonl", "--trace", run + "-trace.jsonl"], stdout=subprocess.DEVNULL, check=True)
        subprocess.run([clio, "record", "--protocol", "async-primary-backup", "--faults", "crash,partition,loss=0.05", "--ops", "2000", "--seed", "3", "-o", f"{folder}/async.jsonl"], stdout=subprocess.DEVNULL, check=True)
        pictures = [("report_counterexample", False, page("causal", f"{LECTURE}/causal_positive_1.history") + "#/h/1/edge/1"), ("report_trace", True, page("trace", "failover.jsonl", folder) + "#/h/1/edge/2"),
                    ("report_messages", False, page("messages", "paxos.jsonl", folder) + "#/h/1/message/6"),
                    ("report_anomalies", False, page("anomalies", "async.jsonl", folder) + "#/h/1/model/linearizable/anomaly/2")]
        for name, dark, url in pictures:
            with Browser(1280, 800, dark) as browser:
                browser.open(url)
                browser.painted()
                browser.screenshot(f"docs/pictures/{name}.png")


def playground(_clio: str) -> None:
    with Browser(1280, 720) as browser:
        browser.open(f"file://{os.path.abspath('build/clio.html')}#/lecture/causal_positive_1")
        browser.until("document.querySelector('main[aria-busy=false]')")
        browser.painted()
        browser.screenshot("docs/pictures/playground.png")
    with Browser(1366, 768) as browser:
        browser.open(f"file://{os.path.abspath('build/clio.html')}#/store/paxos,nodes=3,clients=2/{PAXOS.replace(' ', '+')}")
        browser.until("document.querySelector('main[aria-busy=false]')")
        browser.until("document.getAnimations().length === 0")
        browser.painted()
        browser.screenshot("docs/pictures/playground_store.png")


def main() -> None:
    groups = {"readme": readme, "red-gate": red_gate, "reports": reports, "playground": playground}
    parser = argparse.ArgumentParser()
    parser.add_argument("--clio", default="build/bin/clio")
    parser.add_argument("--only", nargs="+", choices=groups, default=list(groups), metavar="GROUP", help=", ".join(groups))
    options = parser.parse_args()
    for group in options.only:
        groups[group](os.path.abspath(options.clio))


if __name__ == "__main__":
    main()
