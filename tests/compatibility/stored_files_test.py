"""Opens the files that each release wrote, in stored_files. The variable CLIO names the program."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import stored_files

CLIO = pathlib.Path(os.environ["CLIO"]).resolve()


class StoredFiles(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        stored_files.write_inputs(self.folder)

    def clio(self, status, *arguments):
        ended = subprocess.run([CLIO, *arguments], cwd=self.folder, capture_output=True, encoding="utf-8", timeout=120, check=False)
        self.assertEqual(ended.returncode, status, f"{arguments}\n{ended.stdout}{ended.stderr}")
        return ended.stdout

    def releases_with(self, name):
        releases = [release for release in sorted(stored_files.FIXTURES.iterdir()) if (release / name).exists()]
        self.assertGreaterEqual(len(releases), 6)
        return releases

    def test_certificates_are_accepted(self):
        for model in stored_files.MODELS:
            for release in self.releases_with(f"{model}.cert"):
                said = self.clio(0, "verify", release / f"{model}.cert", "history.jsonl")
                self.assertIn("violated" if model == "linearizable" else "satisfied", said, release)

    def test_binary_histories_have_all_operations(self):
        expected = self.clio(0, "convert", "--to", "native", "history.jsonl", "-")
        for release in self.releases_with("history.clio"):
            self.assertEqual(self.clio(0, "convert", "--to", "native", release / "history.clio", "-"), expected, release)

    def test_shards_of_a_check_are_merged(self):
        for release in self.releases_with("keys-1.json"):
            merged = json.loads(self.clio(1, "check", "--json", "--merge", release / "keys-1.json", release / "keys-2.json"))
            self.assertEqual(merged["operations"], len(stored_files.OPERATIONS), release)
            self.assertEqual(merged["results"][0]["verdict"], "violated", release)

    def test_checkpoints_are_resumed(self):
        for release in self.releases_with("run.watch"):
            shutil.copy(release / "run.watch", self.folder)
            self.assertIn("stale read", self.clio(1, "watch", "--idle", "0", "--checkpoint", "run.watch", "run.rec"), release)

    def test_traces_are_shown(self):
        for release in self.releases_with("trace.jsonl"):
            self.clio(0, "check", release / "traced.jsonl", "--trace", release / "trace.jsonl", "--report", "report.html", "--allow-untested")
            with_trace = (self.folder / "report.html").read_text(encoding="utf-8")
            self.clio(0, "check", shutil.copy(release / "traced.jsonl", self.folder), "--report", "report.html", "--allow-untested")
            without = (self.folder / "report.html").read_text(encoding="utf-8")
            self.assertEqual(with_trace.count("the trace is not shown"), without.count("the trace is not shown"), release)
            self.assertGreater(len(with_trace), len(without) + 500, release)

    def test_shards_of_a_gate_are_merged_into_its_result(self):
        def outcome(file):
            return [(case["name"], case["runs"], case["outcome"]) for case in json.loads(file.read_text(encoding="utf-8"))["cases"]]

        for release in self.releases_with("shard-1/shard.jsonl"):
            self.clio(1, "gate", "--merge", release / "shard-1", release / "shard-2", "--out", release.name)
            self.assertEqual(outcome(self.folder / release.name / "latest/result.json"), outcome(release / "whole/result.json"), release)

    def test_results_serve_as_a_base(self):
        gate = {**stored_files.GATE, "subjects": [{**subject, "keeps": ["monotonic-writes"]} for subject in stored_files.GATE["subjects"]]}
        (self.folder / "weaker.json").write_text(json.dumps(gate))
        self.clio(0, "gate", "weaker.json")
        for release in self.releases_with("whole/result.json"):
            self.assertIn("linearizable", self.clio(1, "gate", "weaker.json", "--base", release / "whole"), release)


if __name__ == "__main__":
    unittest.main()
