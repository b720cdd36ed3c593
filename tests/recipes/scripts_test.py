"""Protocols in Lua, as users run them. $CLIO is the program."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import unittest

from command_test import RecipeTest

# Node 1 takes over when node 0 falls silent, with the writes that it has.
STANDBY = """
function on_start(node, disk)
  node.log, node.leads = disk.log or {}, disk.leads or node.id == 0 and not disk.started
  persist("started", true)
  if node.leads then became_leader(node.id) end
  if node.id < 2 then set_timer("tick", node.id == 0 and 10 or 60) end
end
local function add(node, write)
  table.insert(node.log, write)
  persist("log", node.log)
  applied(write, #node.log)
end
function on_request(node, request)
  if not node.leads then return redirect(request) end
  if request.op == "write" then add(node, request) end
  local value
  for _, write in ipairs(node.log) do value = write.key == request.key and write.value or value end
  reply(request, { value = value })
end
function on_timer(node)
  if node.id == 1 and not node.leads then
    node.leads = true
    persist("leads", true)
    explain("takes over with ", #node.log, " writes")
    became_leader(1, #node.log)
  elseif node.id == 0 and node.leads then
    send(1, { type = "log", log = node.log })
    set_timer("tick", 10)
  end
end
function on_message(node, message)
  if node.leads then return end
  for position = #node.log + 1, #message.log do add(node, message.log[position]) end
  set_timer("tick", 60)
end
"""
# Node 0 stores all values, but the node that a client asks stamps its write.
LAST_WRITER_WINS = """
function on_start(node) node.data = {} end
function on_request(node, request) send(0, { type = "do", request = request, stamp = now() }) end
function on_message(node, message)
  local request, held = message.request, node.data[message.request.key] or { stamp = -1 }
  if request.op == "write" and message.stamp >= held.stamp then node.data[request.key] = { stamp = message.stamp, value = request.value } end
  reply(request, { value = held.value })
end
"""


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

    def write_script(self, declaration, body, name="p.lua"):
        (self.folder / name).write_text(f"protocol = {{ {declaration} }}\n{body}")

    def crash_standby(self, body):
        self.write_script('guarantees = { "read-your-writes" }', body)
        subject = {"name": "s", "protocol": "p.lua", "settings": {"ops": 60}}
        (self.folder / "gate.json").write_text(json.dumps({"clio_gate": 1, "stop": "first", "faults": {"f": "crash"}, "subjects": [subject]}))
        return re.sub(r"\s+", " ", self.clio(1, "gate", "gate.json", "--seeds", "20"))

    def test_a_failure_tells_its_story_in_the_terminal_the_page_and_the_replay(self):
        said = self.crash_standby(STANDBY)
        self.assertRegex(said, r"client \d+ at n0 wrote \d+.*n1 takes over with \d+ writes.*n1 becomes the leader")
        self.assertIn("cause: a failover lost the write", said)
        run = next(self.folder.glob("clio-gate/latest/failing/*/*/smallest.json")).parent
        page = (run / "report.html").read_text()
        self.assertIn("n1 takes over with", page)
        self.assertRegex(page, r"s  n1  leads = true")
        replay = self.clio(1, "replay", run)
        self.assertEqual(replay, (run / "story.txt").read_text() + "The replay has the same bytes.\n")
        self.assertIn("--protocol", self.clio(1, "replay", "--verbose", run))

    def test_a_failure_in_rounds_shrinks_and_replays(self):
        self.write_script('guarantees = { "read-your-writes" }', STANDBY)
        subject = {"name": "s", "protocol": "p.lua"}
        (self.folder / "gate.json").write_text(json.dumps({"clio_gate": 1, "stop": "first", "faults": {"f": "rounds"}, "subjects": [subject]}))
        self.clio(1, "gate", "gate.json", "--seeds", "20")
        smallest = next(self.folder.glob("clio-gate/latest/failing/*/*/smallest.json"))
        scenario = json.loads(smallest.read_text())
        self.assertLessEqual(len(scenario["plan"]) + len(scenario["schedule"]), 8, scenario)
        self.assertIn("The replay has the same bytes", self.clio(1, "replay", smallest.parent))
        for seed in range(1, 9):
            self.assertIn("round 2, ", self.clio(0, "record", "--protocol", "p.lua", "--faults", "rounds", "--seed", str(seed), "-o", f"{seed}.jsonl"))

    def test_a_leader_that_may_apply_the_write_later_has_not_lost_it(self):
        self.assertNotIn("cause:", self.crash_standby(STANDBY.replace("became_leader(1, #node.log)", "became_leader(1)")))

    def test_required_files_are_saved_with_the_run(self):
        (self.folder / "answers.lua").write_text('local keys = require "keys"\nreturn { give = function(request) reply(request, keys.none) end }')
        (self.folder / "keys.lua").write_text("return { none = {} }")
        self.write_script('guarantees = { "linearizable" }, nodes = 2',
                          'local answers = require("answers")\nfunction on_request(node, request) assert(node.count == 2) answers.give(request) end')
        self.gate(1, "p.lua")
        shutil.copytree(next(self.folder.glob("clio-gate/latest/failing/*/seed-1")), self.folder / "copy")
        (self.folder / "keys.lua").unlink()
        self.assertIn("keys.lua", self.gate(2, "p.lua"))
        self.assertIn("The replay has the same bytes", self.clio(1, "replay", "copy"))

    def test_the_clock_fault_breaks_last_writer_wins(self):
        self.write_script('guarantees = { "read-your-writes" }, writes = "local", nodes = 2', LAST_WRITER_WINS)
        for faults, status in (("none", 0), ("clock", 1)):
            gate = {"clio_gate": 1, "stop": "first", "faults": {"f": faults}, "subjects": [{"name": "s", "protocol": "p.lua", "keeps": ["linearizable"]}]}
            (self.folder / "gate.json").write_text(json.dumps(gate))
            self.clio(status, "gate", "gate.json", "--seeds", "5")
        self.assertRegex((self.folder / "clio-gate/latest/summary.md").read_text(), r'"by": ?\["clock"\]')
        self.assertIn("skewed clocks", (self.folder / "clio-gate/latest/summary.md").read_text())
        self.assertIn("has no clock", self.clio(2, "explore", "--protocol", "p.lua"))

    def test_a_gate_names_the_labels_that_no_run_reached(self):
        self.write_script('guarantees = { "linearizable" }, nodes = 1', """
            function on_start(node, disk) node.data = disk end
            function on_request(node, request)
              sometimes("a read", request.op == "read")
              if request.op == "cas" then sometimes("a cas") end
              if request.op == "write" then node.data[request.key] = request.value persist(request.key, request.value) end
              reply(request, { value = node.data[request.key] })
            end""")
        said = self.gate(0, "p.lua")
        self.assertIn('"a cas"', said)
        self.assertNotIn('"a read"', said)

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
        self.clio(0, "record", "--protocol", "c/chain.lua", "--runtime", "tcp", "--faults", "swarm", "--ops", "10", "--duration", "200ms", "-o", "swarm.jsonl")
        pathlib.Path(self.folder / "bad.lua").write_text("protocol = { guarantees = { 'causal' } }\nfunction on_request() error('no') end")
        self.assertIn("bad.lua:2: no; n0 was handling", self.clio(2, "record", "--protocol", "bad.lua", "--runtime", "tcp", "-o", "bad.jsonl"))
        self.assertIn("bad.lua:2: no; n0 was handling", self.gate(2, "bad.lua"))


if __name__ == "__main__":
    unittest.main()
