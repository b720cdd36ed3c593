"""clio try, against the stores of quirky.py. The variable CLIO names the program."""
import json
import re
import shlex
import shutil
import unittest

import try_test

HTTP = ["--write", "PUT /{key} {value}", "--read", "GET /{key}"]
ASK = "python3 -S quirky.py ask {port} {key}"


class Quirks(try_test.TryTest):
    def setUp(self):
        super().setUp()
        shutil.copy(try_test.HERE / "quirky.py", self.folder)

    def try_quirk(self, status, quirk, *options, nodes=1, requests=HTTP, ports="{ports}", faults="none"):
        return self.run_command(status, try_test.CLIO, "try", "--jobs", "1", "--shrink", "1", "--seeds", "1", "--faults", faults,
                                "--nodes", str(nodes), "--server", f"exec python3 -S quirky.py {quirk} {{id}} {ports}", *requests, *options)

    def suggestion(self, said, before, after):
        return shlex.split(re.search(f"{before}(.*?) {after}", said)[1])

    def test_a_dropped_write_that_looks_acknowledged_is_not_a_rejection(self):
        said = self.try_quirk(2, "drops", nodes=2)
        self.assertIn('n1: 200 {"ok":true,"role":"follower"}', said)
        self.assertIn("linearizable is violated", self.try_quirk(1, "drops", *self.suggestion(said, "success, pass ", "If it"), nodes=2))

    def test_one_question_covers_writes_reads_and_missing_keys(self):
        said = self.try_quirk(2, "forwards", nodes=2)
        self.assertEqual(said.count("cannot determine"), 1, said)
        self.try_quirk(0, "forwards", *self.suggestion(said, "the same, pass ", "If the first"), nodes=2)

    def test_the_rules_for_a_read_of_all_keys_can_be_pasted(self):
        self.try_quirk(0, "lists", *self.suggestion(self.try_quirk(2, "lists"), "list it, pass ", "Otherwise"))

    def test_followers_may_lag_if_only_the_primary_is_read(self):
        said = self.try_quirk(1, "lags", nodes=2)
        self.assertIn("--reads primary", said)
        result = json.loads((self.folder / "clio-gate/latest/result.json").read_text())
        self.assertLess(result["cases"][0]["operations"], 1000, "the first run is short")
        self.try_quirk(0, "lags", "--reads", "primary", nodes=2)

    def test_request_ids_are_not_taken_for_duplicates(self):
        constant = ["--write", "PUT /{key} c1 1 {value}", "--read", "GET /{key}"]
        self.assertIn("{request_id}", self.try_quirk(2, "deduplicates", "--liveness", "2s", requests=constant))
        unique = ["--write", "PUT /{key} c{client_id} {request_id} {value}", "--read", "GET /{key}"]
        self.try_quirk(0, "deduplicates", requests=unique, faults="pause")

    def test_fixed_ports_are_named_and_followed(self):
        self.assertIn("but on 4001", self.try_quirk(2, "none", "--liveness", "2s", ports="4001"))
        self.try_quirk(0, "none", "--addresses", "127.0.0.1:4001", ports="4001")

    def test_a_pass_says_that_lost_keys_are_not_detected(self):
        said = self.try_quirk(0, "never-missing", "--leader", "I lead", faults="pause")
        self.assertIn("not tested: lost keys", said)
        self.assertEqual(json.loads((self.folder / "clio-try.json").read_text())["subjects"][0]["leader"], "I lead")
        again = self.run_command(0, try_test.CLIO, "gate", "clio-try.json", "--only", "store / faults", "--verbose")
        self.assertIn("lost keys", again)
        self.assertNotIn("store / no faults", again)

    def test_a_server_that_reads_closed_connections_is_explained(self):
        self.assertIn("n0 keeps reading from connections", self.try_quirk(2, "spins"))

    def test_a_client_program_reports_a_missing_key_with_an_error(self):
        said = self.try_quirk(1, "lags", nodes=2, requests=["--api", "command", "--write", ASK + " {value}", "--read", ASK])
        self.assertIn("a missing key looks like exit 1 no such key", said)
        self.assertIn("linearizable is violated", said)

    def test_a_client_program_must_tell_an_unreachable_node_from_a_missing_key(self):
        silent = ["--api", "command", "--write", ASK + " {value}", "--read", ASK + " 2>&1 | grep -x '[0-9]*'"]
        self.assertIn("same response if it cannot reach the node", self.try_quirk(2, "none", requests=silent))


if __name__ == "__main__":
    unittest.main()
