"""clio try, against sequentially and causally consistent stores. The variable CLIO names the program."""
import json
import unittest

from try_test import CLIO, HERE, TryTest

STORES = HERE.parents[1] / "lecture_servers"
PLAIN = ["--write", "PUT /kv/{key} {value}", "--read", "GET /kv/{key}"]
TOKENS = {
    "body": ["--token", "context", "--write", 'PUT /kv/{key} {"value": "{value}", "context": {token}}', "--read", 'GET /kv/{key} {"context": {token}}'],
    "header": ["--token", "x-context", "--header", "X-Context: {token}", *PLAIN],
    "cookie": ["--token", "context", "--header", "Cookie: context={token}", *PLAIN],
    "assignment": ["--token", "causal-metadata", "--write", 'PUT /kvs/{key} {"value": "{value}", "causal-metadata": {token}}',
                   "--read", 'GET /kvs/{key} {"causal-metadata": {token}}']}
MOVED = "This violation needs a client that moved between nodes"


class CausalTest(TryTest):
    def try_store(self, status, store, *options, keeps="causal-convergent"):
        name, *arguments = store.split()
        server = f"exec python3 -B -S {STORES / name / 'node.py'} {{id}} {{folder}} {{addresses}} {' '.join(arguments)}"
        return self.run_command(status, CLIO, "try", "--jobs", "1", "--server", server, "--keeps", keeps, *options)


class Sticky(CausalTest):
    def test_correct_stores_pass_and_the_pass_names_its_limit(self):
        for store, model in (("causal 0", "causal-convergent"), ("sequential 0", "sequential")):
            with self.subTest(store):
                said = self.try_store(0, store, *PLAIN, "--seeds", "2", keeps=model)
                self.assertRegex(said, "not tested: clients that move between nodes")
                self.assertEqual("pass --token context" in said, store == "causal 0")

    def test_the_first_seed_finds_a_wrong_dependency_check_and_it_replays(self):
        said = self.try_store(1, "causal 1", *PLAIN, "--seeds", "1")
        self.assertRegex(said, "causal-convergent is violated: causality violation, under seed 1.* smallest run: [45] operations")
        self.assertNotIn(MOVED, said)
        self.assertIn("fault profile: episodes", self.run_command(1, CLIO, "replay", "--verbose", *self.folder.glob("clio-gate/latest/*/store-faults*/seed-1")))

    def test_every_api_can_stay_at_one_node(self):
        islands = f"python3 -S {HERE / 'islands.py'}"
        apis = {"lines": ["--write", "SET {key} {value}", "--read", "GET {key}"], "resp": [],
                "command": ["--write", islands + " ask {addresses} SET {key} {value}", "--read", islands + " ask {address} GET {key}"]}
        for api, requests in apis.items():
            with self.subTest(api):
                command = [CLIO, "try", "--server", f"exec {islands} serve {{port}}", "--api", api, *requests, "--faults", "none", "--seeds", "1"]
                self.assertIn("passed", self.run_command(0, *command, "--keeps", "causal"))
                if api == "lines":
                    self.assertRegex(self.run_command(1, *command, "--keeps", "read-your-writes"), MOVED + ".* pass --reads sticky")

    def test_clients_leave_a_node_that_rejects_their_requests(self):
        for api in ("not-leader", "redirect"):
            with self.subTest(api):
                said = self.try_api(0, api, "--keeps", "sequential", "--seeds", "2")
                self.assertIn("a client changes nodes after", said)
                self.assertNotIn("of the operations succeeded", said)

    def test_a_failure_says_that_the_other_causal_model_holds(self):
        gate = {"clio_gate": 1, "seeds": {"count": 300}, "stop": "first", "faults": {"f": "swarm"}}
        for concurrent, violated, other in (("last-writer", "causal", "causal-convergent"), ("arrival", "causal-convergent", "causal")):
            subject = {"name": "s", "protocol": "causal", "settings": {"concurrent": concurrent}, "keeps": [violated]}
            (self.folder / "gate.json").write_text(json.dumps({**gate, "subjects": [subject]}))
            self.assertIn(f"This run satisfies {other}. Use causal-convergent for", self.run_command(1, CLIO, "gate", "gate.json"))


class Tokens(CausalTest):
    def test_moving_clients_pass_with_each_kind_of_token(self):
        for api, options in TOKENS.items():
            with self.subTest(api):
                said = self.try_store(0, "causal 0 " + api, *options, "--seeds", "1")
                self.assertNotIn("clients that move", said)
                self.assertNotIn("variables in place of your secrets", said)

    def test_a_read_that_checks_only_part_of_the_token_is_found(self):
        said = self.try_store(1, "causal 6", *TOKENS["body"], "--seeds", "4")
        self.assertIn(MOVED + ". It sent its token", said)
        self.assertNotIn("--reads sticky", said)
        self.assertIn("same bytes", self.run_command(1, CLIO, "replay", *self.folder.glob("clio-gate/latest/*/store-faults*/seed-*")))

    def test_a_failure_says_that_reads_carry_no_token(self):
        self.assertIn("The template for reads has no {token}", self.try_store(1, "causal 0", *TOKENS["body"][:4], *PLAIN[2:], "--shrink", "2"))

    def test_the_probe_suggests_a_token_and_ignores_its_changes(self):
        for api, field in (("header", "X-Context"), ("cookie", "context"), ("assignment", "causal-metadata")):
            with self.subTest(api):
                requests = [text.replace("{token}", "null") for text in TOKENS[api][-4:]]
                self.assertIn(f"pass --token {field},", self.try_store(0, "causal 0 " + api, *requests, "--faults", "none", "--seeds", "1"))

    def test_mistakes_are_named(self):
        self.assertIn("--token needs {token} in a request", self.try_store(2, "causal 0", "--token", "context", *PLAIN))
        self.assertIn("a request contains {token}; pass --token", self.try_store(2, "causal 0", *TOKENS["body"][2:]))
        self.assertIn("no response has a JSON field, header or cookie named clock; did you mean --token context?",
                      self.try_store(2, "causal 0", "--token", "clock", *TOKENS["body"][2:]))


if __name__ == "__main__":
    unittest.main()
