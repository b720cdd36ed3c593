"""Tests the manual's example servers in the simulator. The variable CLIO names the program."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

EXAMPLES = pathlib.Path(__file__).resolve().parents[2] / "docs/examples"
CLIO = pathlib.Path(os.environ["CLIO"]).resolve()


class ServerTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        for file in (*EXAMPLES.glob("store/*.*"), EXAMPLES / "http_store.py"):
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


class Try(ServerTest):
    def test_it_finds_the_stale_read_without_a_client(self):
        output = self.output_of(1, CLIO, "try", "--server", "python3 http_store.py {id} {folder} {addresses}",
                                "--write", "PUT /kv/{key} {value}", "--read", "GET /kv/{key}")
        self.assertIn("linearizable is violated: stale read", output)


unittest.main()
