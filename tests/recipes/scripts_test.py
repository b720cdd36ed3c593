"""Protocols in Lua, as users run them. $CLIO is the program."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import unittest

from command_test import RecipeTest


class Scripts(RecipeTest):
    def test_the_examples_pass_and_their_bugs_shrink_to_six_operations(self):
        for name in ("lua-chain", "lua-causal", "lua-primary-backup"):
            said = self.clio(0, "recipe", "run", name, "--only", "losses")
            sizes = [int(size) for size in re.findall(r"faults?\s+to\s+(\d+)\s+operations", said)]
            self.assertEqual(len(sizes), 2, said)
            self.assertLessEqual(max(sizes), 6, said)
            self.assertIn("1 of 1 guarantees held", self.clio(0, "recipe", "run", name, "--only", "promises", "--seeds", "20"))

    def gate(self, status, script, *options):
        subject = {"name": "mine", "protocol": script}
        (self.folder / "gate.json").write_text(json.dumps({"clio_gate": 1, "faults": {"swarm": "swarm"}, "subjects": [subject]}))
        return self.clio(status, "gate", "gate.json", "--seeds", "3", *options)

    def break_chain(self):
        self.clio(0, "recipe", "copy", "lua-chain", "my chain")
        script = self.folder / "my chain/chain.lua"
        shutil.copy(script, self.folder / "correct.lua")
        script.write_text(script.read_text().replace('if mutant == "early-ack" then reply(request) end', "reply(request)"))

    def test_a_saved_run_replays_without_the_script(self):
        self.break_chain()
        self.gate(1, "my chain/chain.lua")
        shutil.copytree(next(self.folder.glob("clio-gate/latest/failing/*/seed-1")), self.folder / "copy")
        for gone in ("my chain", "clio-gate"):
            shutil.rmtree(self.folder / gone)
        self.assertIn("The replay has the same bytes", self.clio(1, "replay", "copy"))
        self.assertIn("violated   as expected", self.clio(0, "record", "--scenario", "copy/smallest.json"))
        self.assertRegex(self.clio(1, "record", "--scenario", "copy/smallest.json", "--protocol", "correct.lua"), "sequential +satisfied")

    def test_a_base_shows_what_an_edit_has_weakened(self):
        self.break_chain()
        (self.folder / "correct.lua").rename(self.folder / "chain.lua")
        self.gate(0, "chain.lua", "--out", "before")
        said = self.gate(1, "my chain/chain.lua", "--base", "before/latest/result.json")
        self.assertIn("changes against the base", said)
        self.assertIn("was met before, is not met now", (self.folder / "clio-gate/latest/summary.md").read_text())

    def test_replays_blame_asynchronous_replication_only_if_the_script_notes_its_writes(self):
        self.break_chain()
        script = self.folder / "my chain/chain.lua"
        gate = {"clio_gate": 1, "faults": {"swarm": "swarm"}, "subjects": [{"name": "s", "protocol": "my chain/chain.lua", "keeps": ["sequential"]}]}
        (self.folder / "asked.json").write_text(json.dumps(gate))
        script.write_text(script.read_text().replace('"sequential", "eventual"', '"eventual"'))
        self.assertIn("Asynchronous replication", self.clio(1, "gate", "asked.json", "--seeds", "1"))
        script.write_text(script.read_text().replace("applied(write, position)", ""))
        self.assertNotIn("synchronous", self.clio(1, "gate", "asked.json", "--seeds", "1"))

    def test_an_invariant_is_never_dropped_silently(self):
        self.break_chain()
        script = self.folder / "correct.lua"
        self.gate(0, "correct.lua", "--out", "before")
        self.assertIn("only the simulator calls", self.clio(0, "record", "--protocol", "correct.lua", "--runtime", "tcp", "--ops", "9", "-o", "run.jsonl"))
        script.write_text(script.read_text().replace("function invariant", "local function invariant"))
        self.assertIn("invariant is never called", self.gate(2, "correct.lua"))
        script.write_text(script.read_text().replace("local function invariant", "local function retired"))
        self.assertIn("no longer checks the invariant", self.gate(1, "correct.lua", "--base", "before/latest/result.json"))

    def test_a_canary_with_a_lua_error_fails_even_if_it_is_caught(self):
        (self.folder / "p.lua").write_text("""protocol = { guarantees = { "linearizable" } }
            function on_request(node, request) assert(request.id > 1 or request.client > 0 or request.op == "read", "boom") reply(request) end""")
        subject = {"name": "s", "protocol": "p.lua", "keeps": [], "canary": True, "caught": ["linearizable"]}
        (self.folder / "gate.json").write_text(json.dumps({"clio_gate": 1, "subjects": [subject]}))
        passing = [seed for seed in range(1, 20) if self.runs_without_error(seed)]
        failing = next(seed - 1 for seed in passing if seed > 1 and seed - 1 not in passing)
        self.clio(0, "gate", "gate.json", "--from", str(failing + 1), "--seeds", "1")
        self.assertIn("boom", self.clio(2, "gate", "gate.json", "--from", str(failing), "--seeds", "2"))

    def runs_without_error(self, seed):
        command = [os.environ["CLIO"], "record", "--protocol", "p.lua", "--seed", str(seed), "-o", "-"]
        return subprocess.run(command, cwd=self.folder, capture_output=True).returncode == 0

    def test_a_search_in_which_nothing_succeeds_is_no_pass(self):
        (self.folder / "silent.lua").write_text("protocol = { guarantees = { 'causal' } }\nfunction on_request() end")
        self.assertIn("operation 1 of c0 succeeds in no schedule", self.clio(3, "explore", "--protocol", "silent.lua"))

    def test_nodes_run_as_processes_and_a_mistake_ends_the_run(self):
        self.clio(0, "recipe", "copy", "lua-chain", "c")
        self.clio(0, "record", "--protocol", "c/chain.lua", "--runtime", "tcp", "--ops", "40", "-o", "run.jsonl")
        self.clio(0, "check", "-m", "sequential", "run.jsonl")
        pathlib.Path(self.folder / "bad.lua").write_text("protocol = { guarantees = { 'causal' } }\nfunction on_request() error('no') end")
        self.assertIn("bad.lua:2: no; n0 was handling", self.clio(2, "record", "--protocol", "bad.lua", "--runtime", "tcp", "-o", "bad.jsonl"))
        self.assertIn("bad.lua:2: no; n0 was handling", self.gate(2, "bad.lua"))


if __name__ == "__main__":
    unittest.main()
