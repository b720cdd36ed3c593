"""Each scenario in witnesses/ is linearizable without a bug, and is not with the bug of its name. The argument is the folder of clio and raftkv."""
import pathlib
import subprocess
import sys
import tempfile
import unittest

WITNESSES = pathlib.Path(__file__).resolve().with_name("witnesses")
PROGRAMS = sys.argv.pop(1)


class Witnesses(unittest.TestCase):
    def clio(self, *arguments):
        return subprocess.run(["./clio", *arguments], cwd=PROGRAMS, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def assert_verdict(self, scenario, bug, status):
        with self.subTest(scenario=scenario.name, bug=bug), tempfile.TemporaryDirectory() as folder:
            history = f"{folder}/history.jsonl"
            run = self.clio("record", "--server-file", WITNESSES / "servers.json", "--choose", f"bug={bug}", "--scenario", scenario, "-o", history)
            self.assertLessEqual(run.returncode, status, run.stdout)
            check = self.clio("check", "-m", "linearizable", history)
            self.assertEqual(check.returncode, status, run.stdout + check.stdout)

    def test_only_the_bug_makes_its_scenario_fail(self):
        scenarios = sorted(set(WITNESSES.glob("*.json")) - {WITNESSES / "servers.json"})
        self.assertEqual(len(scenarios), 10)
        for scenario in scenarios:
            self.assert_verdict(scenario, "none", 0)
            if scenario.stem != "whole-procedure":
                self.assert_verdict(scenario, scenario.stem, 1)


unittest.main()
