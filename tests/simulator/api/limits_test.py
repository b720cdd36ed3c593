"""Clio's own limits give no verdict, and hide no bug that has nothing to do with them. The variable CLIO names the program."""
import json
import shutil
import unittest

from try_test import CLIO, HERE, TryTest

API = {"write": "PUT /{key}/{value}", "read": "GET /{key}", "acknowledged": ["200 saved"], "value": ["200 {value}"], "missing": ["404 no such key"]}
REFUSED, DATE, LONG = "the simulator refused mknodat (EPERM)", "The simulated date is 2023", "larger than 16 KiB"
NODE = """#!/usr/bin/env python3
import json, os, sys
for message in map(json.loads, sys.stdin):
    body = message["body"]
    if body["type"] != "init":
        os.mkfifo("pipe")
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": {"type": "init_ok", "in_reply_to": body["msg_id"]}}), flush=True)
"""


def server(quirks):
    return f"exec python3 -S limited.py {quirks} {{port}} {{folder}}"


class LimitedTest(TryTest):
    def setUp(self):
        super().setUp()
        shutil.copy(HERE / "limited.py", self.folder)

    def run_gate(self, status, subject, faults="none", **fields):
        subject = {"name": "store", "nodes": 1, "keeps": ["linearizable"], "settings": {"ops": 60, "think": "100ms", "liveness": "3s"}, **subject}
        gate = {"clio_gate": 1, "seeds": {"count": 1}, "faults": {"f": faults}, "subjects": [subject], **fields}
        (self.folder / "gate.json").write_text(json.dumps(gate, indent=1))
        return self.run_command(status, CLIO, "gate", "gate.json", "--jobs", "1", "--shrink", "1")

    def saved_run(self):
        return next((self.folder / "clio-gate").glob("latest/runs/*/seed-1"))


class Limits(LimitedTest):
    def gate(self, status, quirks, faults="none", api=API, **fields):
        return self.run_gate(status, {"server": server(quirks), "api": api, **fields}, faults)

    def test_a_failure_after_a_limit_gives_no_verdict(self):
        for quirks, cause in ("exits", REFUSED), ("thread-dies,stops", REFUSED), ("complains,stops", DATE), ("complains,gives-up", DATE), ("long", LONG):
            with self.subTest(quirks):
                self.assertIn(cause, self.gate(3, quirks, fail_on=["Traceback"] if quirks == "exits" else []))
                said = self.run_command(2 if quirks == "exits" else 3, CLIO, "record", "--server", server(quirks), "--client-api", json.dumps(API),
                                        "--nodes", "1", "--ops", "60", "--liveness", "3s", "--folder", quirks, "-o", quirks + ".jsonl")
                self.assertIn(cause, said)

    def test_a_violation_at_the_wrong_date_gives_no_verdict_later_either(self):
        self.assertIn(DATE, self.gate(3, "complains,keeps-first"))
        self.assertIn(DATE, self.run_command(3, CLIO, "replay", self.saved_run()))
        self.run_command(3, CLIO, "gate", "--recheck", "clio-gate/latest")

    def test_a_maelstrom_node_that_exits_after_a_refused_call_gives_no_verdict(self):
        (self.folder / "node").write_text(NODE)
        (self.folder / "node").chmod(0o755)
        subject = {"name": "echo", "maelstrom": "-w echo --bin node --node-count 1 --time-limit 2"}
        (self.folder / "gate.json").write_text(json.dumps({"clio_gate": 1, "seeds": {"count": 1}, "subjects": [subject]}))
        self.assertIn(REFUSED, self.run_command(3, CLIO, "gate", "gate.json"))

    def test_a_harmless_limit_does_not_prevent_a_pass(self):
        for quirks in "survives", "survives-at-start", "thread-dies", "complains", "long-error":
            with self.subTest(quirks):
                self.gate(0, quirks)
        self.gate(0, "long", api={**API, "unknown": ["the response is larger than 16 KiB"]})

    def test_other_bugs_are_still_reported(self):
        for quirks in "survives,keeps-first", "exits,keeps-first", "long,keeps-first", "expired,keeps-first":
            with self.subTest(quirks):
                self.assertIn("linearizable is violated", self.gate(1, quirks))
        self.assertIn("giving up", self.gate(1, "always-survives,gives-up"))
        self.assertIn("signal 11", self.gate(1, "survives,faults"))
        self.assertIn("did not recover", self.gate(1, "survives,stops"))
        self.assertIn("corrupt log", self.gate(1, "survives-at-start,never-restarts", "crash,aimed=0,crash_for=100ms"))

    def test_a_cookie_expires_by_the_clock_of_the_run(self):
        self.gate(0, "cookie", api={**API, "token_field": "c", "headers": ["Cookie: c={token}"]}, settings={"ops": 60, "think": "500ms"})
        requests = (self.saved_run() / "logs/n0-server.log").read_text().split("HTTP/1.1")
        self.assertTrue(any("Cookie:" in request for request in requests))
        self.assertFalse(any("Cookie:" in request for request in requests[-10:]))


if __name__ == "__main__":
    unittest.main()
