"""Makes the pictures of reports and of the playground (build/clio.html) that the documents show: python3 -B tests/browser/screenshots.py [--clio build/bin/clio], from the root of the project. Look at them before they are committed."""

import argparse
import os
import subprocess
import tempfile

from webdriver import Browser

LECTURE = "histories/lecture"
PAXOS = "propose c0 n0 1;deliver prepare n0 n1;deliver promised n1 n0;deliver accept n0 n1;propose c1 n2 2;deliver prepare n2 n1;deliver promised n1 n2"


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--clio", default="build/bin/clio")
    clio = os.path.abspath(parser.parse_args().clio)
    with tempfile.TemporaryDirectory() as folder:
        def page(name, path, within="."):  # the page shows the path as it was given
            subprocess.run([clio, "check", "--report", f"{folder}/{name}.html", path], cwd=within, stdout=subprocess.DEVNULL, check=True)
            return f"file://{folder}/{name}.html"

        for name, scenario in (("failover", "async_failover"), ("paxos", "paxos_back_off")):
            run = os.path.join(folder, name)
            subprocess.run([clio, "record", "--scenario", f"{LECTURE}/scenarios/{scenario}.json", "-o", run + ".jsonl", "--trace", run + "-trace.jsonl"], stdout=subprocess.DEVNULL, check=True)
        pictures = [("report_counterexample", False, page("causal", f"{LECTURE}/causal_positive_1.history") + "#/h/1/edge/1"), ("report_trace", True, page("trace", "failover.jsonl", folder) + "#/h/1/edge/2"),
                    ("report_messages", False, page("messages", "paxos.jsonl", folder) + "#/h/1/message/6")]
        for name, dark, url in pictures:
            with Browser(1280, 800, dark) as browser:
                browser.open(url)
                browser.painted()
                browser.screenshot(f"docs/pictures/{name}.png")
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


if __name__ == "__main__":
    main()
