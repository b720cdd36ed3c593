"""With default settings, Clio saves no secret, passes no broken store and fails no correct one. The variable CLIO names the program."""
import json
import os
import shutil
import unittest
from unittest import mock

from try_test import CLIO, HERE, TryTest

API = {"write": "PUT /{key}/{value}", "read": "GET /{key}", "acknowledged": ['200 {"ok":true}'], "value": ["200 {value}"], "missing": ["404 no such key"]}
SECRET = "a+b/c-secret"
ONE_CRASH = "crash,aimed=0,crash_for=100ms"
# A client of a running store, which keeps each key in a file.
CLIENT = """
import json, pathlib, sys
for request in map(json.loads, sys.stdin):
    file, response = pathlib.Path("live", request["key"]), {"id": request["id"], "status": "ok"}
    if request["op"] == "write":
        file.write_text(json.dumps(request["value"]))
    else:
        response["value"] = json.loads(file.read_text()) if file.exists() else None
    print(json.dumps(response), flush=True)
"""


def server(quirk):
    return f"exec python3 -S defaults.py {quirk} {{id}} {{folder}} {{ports}}"


class DefaultsTest(TryTest):
    def setUp(self):
        super().setUp()
        shutil.copy(HERE / "defaults.py", self.folder)

    def write_gate(self, quirk, faults="none", api=None, seeds=1, **fields):
        subject = {"name": "store", "server": server(quirk), "nodes": 1, "api": {**API, **(api or {})}, "keeps": ["linearizable"], **fields}
        subject["settings"] = {"ops": 60, "think": "300ms", **subject.get("settings", {})}
        gate = {"clio_gate": 1, "seeds": {"count": seeds}, "faults": {"f": faults}, "subjects": [{k: v for k, v in subject.items() if v}]}
        (self.folder / "gate.json").write_text(json.dumps(gate))

    def gate(self, status, *options):
        return self.run_command(status, CLIO, "gate", "gate.json", "--jobs", "1", *options)

    def try_store(self, status, quirk, *options, write="PUT /{key}/{value}", read="GET /{key}"):
        return self.run_command(status, CLIO, "try", "--jobs", "1", "--server", server(quirk), "--write", write, "--read", read,
                                "--faults", "none", "--seeds", "1", "--shrink", "1", *options)

    def saved_run(self):
        return next((self.folder / "clio-gate").glob("latest/runs/*/seed-1"))


class Secrets(DefaultsTest):
    def files_with_secret(self, *given):
        files = [path for path in self.folder.rglob("*") if path.is_file() and path.name not in ("defaults.py", *given)]
        self.assertIn("report.html", [path.name for path in files])
        return [str(path) for path in files if b"c-secret" in path.read_bytes()]

    def write_gate_with(self, header, **fields):
        api = {"headers": [header, "Accept: text/plain"], "write": "PUT /{key}/{value}?t={env.T}", "read": "GET /{key}?t={env.T}"}
        self.write_gate("keeps-first", api=api, **fields)
        self.enterContext(mock.patch.dict(os.environ, T=SECRET))

    def test_a_replay_reads_a_header_from_the_gate_file_again(self):
        self.write_gate_with(f"Cookie: session={SECRET}")
        self.assertNotIn("c-secret", self.gate(1))
        self.assertEqual(self.files_with_secret("gate.json"), [])
        self.assertIn("Accept: text/plain", (self.folder / "clio-gate/latest/configuration.json").read_text())
        self.assertIn("The replay has the same bytes", self.run_command(1, CLIO, "replay", self.saved_run()))
        self.assertNotIn("differs", self.run_command(0, CLIO, "debug", self.saved_run(), "--run", "true"))
        (self.folder / "gate.json").unlink()
        self.assertIn("replace *** with the password", self.run_command(2, CLIO, "replay", self.saved_run()))

    def test_a_merge_reads_it_again_too(self):
        self.write_gate_with(f"X-Master-Key: {SECRET}")
        self.gate(0, "--shard", "1/1", "--out", "shards")
        said = self.run_command(1, CLIO, "gate", "--merge", "shards")
        self.assertIn("smallest run", said)
        self.assertEqual(self.files_with_secret("gate.json"), [])

    def test_a_header_can_refer_to_a_variable(self):
        self.write_gate_with("Authorization: Bearer {env.T}")
        self.gate(1)
        self.assertEqual(self.files_with_secret(), [])
        self.assertIn("The replay has the same bytes", self.run_command(1, CLIO, "replay", self.saved_run()))
        del os.environ["T"]
        self.assertIn("set that environment variable", self.run_command(2, CLIO, "replay", self.saved_run()))
        self.assertIn("the environment variable T is not set", self.gate(2))

    def test_try_saves_a_variable_in_place_of_a_header(self):
        self.enterContext(mock.patch.dict(os.environ, T=SECRET))
        said = self.try_store(1, "keeps-first", "--header", f"X-Key: {SECRET}", "--acknowledged", '200 {"ok":true}',
                              write="PUT /{key}/{value}?t={env.T}", read="GET /{key}?t={env.T}")
        self.assertIn("CLIO_HEADER_X_KEY", said)
        self.assertEqual(self.files_with_secret(), [])
        os.environ["CLIO_HEADER_X_KEY"] = SECRET
        self.assertIn("is violated", self.run_command(1, CLIO, "gate", "clio-try.json", "--shrink", "1"))

    def test_try_saves_variables_in_place_of_the_secrets_of_a_command(self):
        curl = f"curl -s -H 'X-Key: {SECRET}' -b sid=c-secret2 {{address}}/{{key}}"
        self.try_store(0, "none", "--api", "command", "--nodes", "1", write=curl + "/{value} -X PUT", read=curl)
        saved = (self.folder / "clio-try.json").read_text()
        self.assertIn("-H 'X-Key: {env.CLIO_SECRET:raw}' -b sid={env.CLIO_SECRET_2} ", saved)

    def test_a_capture_is_written_only_on_request(self):
        self.write_gate_with("Cookie: {env.T}")
        self.gate(1, "--pcap")
        self.assertEqual(sorted(map(os.path.basename, self.files_with_secret())), ["smallest.pcapng", "traffic.pcapng"])


class LiveKeys(DefaultsTest):
    def setUp(self):
        super().setUp()
        (self.folder / "client.py").write_text(CLIENT)
        (self.folder / "live").mkdir()
        for key, value in (("k0", "17"), ("k1", '"Alice"')):
            (self.folder / "live" / key).write_text(value)

    def live_values(self):
        return [(self.folder / "live" / key).read_text() for key in ("k0", "k1")]

    def record(self, status, *options):
        return self.run_command(status, CLIO, "record", "--client", "python3 -S client.py", "--clients", "1", "--ops", "30", "-o", "run.jsonl", *options)

    def test_runs_and_gates_use_new_keys(self):
        self.record(0)
        self.record(0)
        subject = {"name": "live", "client": "python3 -S client.py", "keeps": ["linearizable"], "settings": {"clients": 1, "ops": 30}}
        (self.folder / "gate.json").write_text(json.dumps({"clio_gate": 1, "seeds": {"count": 1}, "subjects": [subject]}))
        self.gate(0)
        self.assertEqual(self.live_values(), ["17", '"Alice"'])
        self.assertEqual(len(list((self.folder / "live").iterdir())), 2 + 3 * 3)

    def test_an_empty_prefix_asks_for_the_fixed_keys(self):
        self.assertIn("this run overwrites values that Clio did not write", self.record(0, "--key-prefix", ""))
        self.assertNotIn('"Alice"', self.live_values())

    def test_a_started_server_in_front_of_live_data_stops_the_run(self):
        said = self.record(2, "--server", server("none"), "--nodes", "1", "--runtime", "tcp")
        self.assertIn('would overwrite values that Clio did not write: k1 ("Alice")', said)
        self.assertEqual(self.live_values(), ["17", '"Alice"'])


class Passes(DefaultsTest):
    def test_another_way_to_say_that_a_key_is_missing_needs_a_rule(self):
        for quirk in "then-404-entry-has-no-data", "then-410-gone", "then-500-key-not-found", "then-404-key-not-found-on-this-node":
            self.write_gate(quirk, ONE_CRASH)
            self.assertIn("may mean that the store has lost the value", self.gate(3), quirk)
        self.write_gate("then-410-gone", ONE_CRASH, {"missing": ["404 no such key", "410 gone"]})
        self.assertIn("linearizable is violated", self.gate(1, "--shrink", "1"))

    def test_a_rejection_cannot_hide_a_success(self):
        buffered = ['200 {"buffered":true,"ok":true}']
        self.write_gate("buffers", api={"rejected": buffered})
        self.assertIn("resembles an acknowledgement", self.gate(3))
        self.write_gate("buffers", api={"unknown": buffered})
        self.gate(0)

    def test_a_pass_says_what_reads_from_the_primary_cannot_see(self):
        self.write_gate("none", api={"reads": "primary"})
        self.assertIn("not tested: stale reads at followers or at a former leader", self.gate(0))

    def roles(self, quirk):
        command = f"exec python3 -S defaults.py {quirk} NUMBER {{folder}} 7000,7000"
        text = (self.folder / "defaults.py").read_text()
        (self.folder / "defaults.py").write_text(text.replace('create_server(("127.0.0.1"', 'create_server((socket.gethostname()'))
        roles = {name: {"port": 7000, "processes": [{"command": command.replace("NUMBER", str(i))}]} for i, name in enumerate(("east", "west"))}
        (self.folder / "servers.json").write_text(json.dumps({"roles": roles}))

    def test_a_pass_names_a_role_without_requests(self):
        self.roles("none")
        self.write_gate("", api={"addresses": "{east.addresses}"}, server="", nodes=0, server_file="servers.json")
        self.assertIn("direct reads from west", self.gate(0))

    def test_the_probe_names_nodes_as_reports_do(self):
        self.roles("names-itself")
        said = self.run_command(2, CLIO, "try", "--server-file", "servers.json", "--addresses", "{east.addresses},{west.addresses}",
                                "--write", "PUT /{key}/{value}", "--read", "GET /{key}")
        self.assertRegex(said, "west[^ ]*: 200 noted")

    def test_a_mutant_keeps_the_invariants(self):
        subject = {"name": "store", "protocol": "causal", "settings": {"mutant": "dropped-dependency-check"}, "keeps": ["causal-convergent"]}
        gate = {"clio_gate": 1, "seeds": {"count": 100}, "stop": "first", "faults": {"f": "swarm"}, "subjects": [subject]}
        (self.folder / "gate.json").write_text(json.dumps(gate))
        said = self.gate(1)
        self.assertIn("an invariant of the protocol is broken", said)
        self.assertNotIn("not repeatable", said)

    def test_faults_last_as_long_as_the_workload(self):
        def share_with_faults(*options):
            self.run_command(0, CLIO, "record", "--faults", "crash", "-o", "run.jsonl", *options)
            lines = list(map(json.loads, (self.folder / "run.jsonl").read_text().splitlines()))
            last_fault, calls = max(line.get("begin", 0) for line in lines), [line["call"] for line in lines if "call" in line]
            return sum(call < last_fault for call in calls) / len(calls)

        long_run = "--protocol", "primary-backup", "--ops", "20000"
        self.assertGreater(share_with_faults(*long_run), 0.9)
        self.assertLess(share_with_faults(*long_run, "--duration", "1500ms"), 0.1)
        self.assertIn("--duration 1500000", (self.folder / "run.jsonl").read_text().partition("\n")[0])
        self.assertGreater(share_with_faults("--server", server("none"), "--nodes", "1", "--client-api", json.dumps(API), "--ops", "100", "--think", "5s"), 0.7)


class CorrectStores(DefaultsTest):
    def test_a_slow_recovery_is_not_a_bug(self):
        for quirk in "starts-45", "refuses-45":
            self.write_gate(quirk, ONE_CRASH)
            self.assertIn("slow to recover", self.gate(0), quirk)
            self.assertIn("The replay has the same bytes", self.run_command(0, CLIO, "replay", self.saved_run()))
            self.run_command(0, CLIO, "record", "--server", server(quirk), "--nodes", "1", "--client-api", json.dumps(API), "--faults", ONE_CRASH,
                             "--ops", "60", "--think", "300ms", "-o", "run.jsonl")

    def test_it_is_one_if_the_user_has_set_a_limit(self):
        self.write_gate("starts-45", ONE_CRASH, settings={"liveness": "30s"})
        self.assertIn("did not recover", self.gate(1, "--shrink", "1"))

    def test_a_store_that_never_recovers_fails_and_replays_without_the_long_wait(self):
        self.write_gate("refuses-for-ever", ONE_CRASH)
        said = self.gate(1, "--shrink", "2")
        self.assertIn("did not recover", said)
        self.assertIn("waited for five minutes", said)
        self.assertEqual(json.loads((self.saved_run() / "replay.json").read_text())["test"]["settings"]["recovery-limit"], "0")
        self.assertIn("The replay has the same bytes", self.run_command(1, CLIO, "replay", self.saved_run()))

    def test_a_slow_acknowledgement_gets_a_longer_timeout(self):
        self.assertIn("already exists", self.try_store(2, "slow-writes", "--nodes", "1", "--save", "defaults.py"))

    def test_a_long_constant_is_not_a_wildcard(self):
        self.assertIn("acknowledged by 200 rc 0x00000000", self.try_store(2, "long-code", "--nodes", "1", "--save", "defaults.py"))

    def test_runs_begin_once_the_cluster_has_formed(self):
        self.try_store(0, "joins-late")
        warm_up = json.loads((self.folder / "clio-try.json").read_text())["subjects"][0]["settings"]["warm-up"]
        self.assertIn(int(warm_up.removesuffix("s")), range(5, 10))


if __name__ == "__main__":
    unittest.main()
