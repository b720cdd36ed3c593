"""Tests small servers in the simulator. The variable CLIO names the program."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / "docs/examples"
CLIO = pathlib.Path(os.environ["CLIO"]).resolve()


class ServerTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        for file in (*EXAMPLES.glob("store/*.*"), EXAMPLES / "http_store.py", ROOT / "tests/testing/gate/tiny_store.py"):
            shutil.copy(file, self.folder)

    def output_of(self, status, *command):
        # /usr/bin comes early because a version manager's python3 takes longer to start than the server.
        ended = subprocess.run(command, cwd=self.folder, env={**os.environ, "PATH": f"{CLIO.parent}:/usr/bin:{os.environ['PATH']}"},
                               stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", timeout=900)
        self.assertEqual(ended.returncode, status, ended.stdout)
        return ended.stdout


class CorrectServer(ServerTest):
    def test_it_passes_under_faults(self):
        self.assertIn("passed", self.output_of(0, CLIO, "gate", "gate.json", "--seeds", "2"))


class FaultyServer(ServerTest):
    def test_its_failure_is_shrunk_and_replays(self):
        gate = self.folder / "gate.json"
        gate.write_text(gate.read_text().replace("{folder} {ports}", "{folder} {ports} early-ack"))
        self.assertIn("linearizable is violated", self.output_of(1, CLIO, "gate", gate.name))
        smallest = next(self.folder.glob("clio-gate/latest/runs/*/*/smallest.json"))
        self.assertIn("same bytes", self.output_of(1, smallest.with_name("repro.sh")))


class NoFalsePass(ServerTest):
    """These runs violate no model, and must still fail the gate."""

    def findings(self, status, flaw="", faults="none", **settings):
        subject = {"name": "tiny", "nodes": 1, "keeps": ["linearizable"], "settings": {"ops": 100, "think": "50ms", **settings},
                   "server": "python3 -S tiny_store.py server {port} {folder} " + flaw, "client": "python3 -S tiny_store.py client {ports}"}
        gate = {"clio_gate": 1, "seeds": {"count": 2}, "faults": {"faults": faults}, "subjects": [subject]}
        (self.folder / "tiny.json").write_text(json.dumps(gate))
        self.output_of(status, CLIO, "gate", "tiny.json")
        return {json.loads(line).get("finding") for line in (self.folder / "clio-gate/latest/runs.jsonl").read_text().splitlines()}

    def test_a_server_that_exits(self):
        self.assertIn("server-exited", self.findings(1, "exits"))

    def test_a_server_that_hangs_after_a_restart(self):
        self.assertIn("not-available", self.findings(1, "hangs", faults="crash"))

    def test_a_server_that_accepts_no_write(self):
        self.assertIn("nothing-done", self.findings(3, "read-only"))

    def test_a_workload_without_reads(self):
        self.assertIn("passed", self.findings(3, **{"read-ratio": 0, "final-reads": "no"}))


class Try(ServerTest):
    def test_it_finds_the_stale_read_without_a_client(self):
        output = self.output_of(1, CLIO, "try", "--server", "python3 http_store.py {id} {folder} {addresses}",
                                "--write", "PUT /kv/{key} {value}", "--read", "GET /kv/{key}")
        self.assertIn("linearizable is violated: stale read", output)


unittest.main()
