"""clio try, against the APIs of tricky.py and against real stores. The variable CLIO names the program."""
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
CLIO = pathlib.Path(os.environ["CLIO"]).resolve()
HTTP = ["--write", "POST /set?key={key}&value={value}", "--read", "GET /get?key={key}"]
LINES = ["--api", "lines", "--write", "put {key} {value}", "--read", "get {key}"]
CAS = ["--cas", "POST /cas?key={key}&old={expected}&value={value}"]

# For each API that can be learnt, a response that must get no meaning.
LEARNABLE = {"code": '"code":3', "echo": "ask the primary", "not-leader": "not leader", "header-404": "X-Primary",
             "base64": "unavailable", "term": "unavailable", "queued": "queued", "applied-503": "503",
             "redirect": "307", "cas": "false", "multi-lines": "aborted", "late-lines": "trouble"}
# What Clio must name, and what then makes the test pass.
OVERRIDES = {"bare-404": "--no-missing", "unframed": "--no-missing", "relayed": "--unknown '200 noted'",
             "flagged": """--unknown '200 {"fresh":false,"value":"{value}"}'""", "reign": "--varies reign", "copies": "--varies copies",
             "busy": "--unknown '404 busy'", "number": """--unknown '200 {"value":-1}'""", "electing": "--unknown '200 electing'"}
UNDER_FAULTS = {"reign", "copies", "number", "electing"}
# The response that the failure must quote.
UNLEARNABLE = {"twin-404": "'404' means that the key is missing", "error-lines": "'error' means that the key is missing",
               "ticket": """'200 {"ticket":{number}}' acknowledges a write"""}

# A correct single node. Every fifth read gets a response that never ends, is huge, or is not HTTP.
HOSTILE = r"""
import itertools, socket, sys, threading, time
data, reads = {}, itertools.count()
def converse(link):
    with link:
        _, _, key, *value = link.recv(999).split()[1].decode().split("/")
        data.update({key: value[0]} if value else {})
        turn = 0 if value else next(reads) % 15
        body = "saved" if value else data.get(key, "none")
        if turn == 4:
            link.sendall(b"HTTP/1.0 200 OK\r\n\r\n" + body.encode())
            for _ in range(100):
                time.sleep(0.1), link.sendall(b" ")
        body += " " * 70000 if turn == 9 else ""
        link.sendall(b"\xff\0 is not a status line\r\n\r\n" if turn == 14 else f"HTTP/1.1 200 OK\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
threading.excepthook = lambda _: None
listener = socket.create_server(("127.0.0.1", int(sys.argv[1])))
while True:
    threading.Thread(target=converse, args=(listener.accept()[0],)).start()
"""
# A single node that takes only lines which end with CRLF.
CRLF = r"""
import socket, sys
data, listener = {}, socket.create_server(("127.0.0.1", int(sys.argv[1])))
while True:
    with listener.accept()[0] as link:
        line = link.recv(999).decode()
        op, key, *value = line.split()
        if line.endswith("\r\n"):
            link.sendall(f"{'UPDATED' if key in data else 'CREATED'}\r\n".encode() if value else f"VALUE {key} {data.get(key)}\r\n".encode())
            data.update({key: value[0]} if value else {})
"""


class TryTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copy(HERE / "tricky.py", self.folder)

    def run_command(self, status, *command):
        """Returns what it has printed, with single spaces for all whitespace."""
        # A version manager's shim in place of python3 would cost more than the store.
        ended = subprocess.run(command, cwd=self.folder, env={**os.environ, "PATH": f"{CLIO.parent}:/usr/bin:{os.environ['PATH']}"},
                               stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=900)
        self.assertEqual(ended.returncode, status, ended.stdout)
        return " ".join(ended.stdout.split())

    def try_api(self, status, api, *options, mode="right"):
        requests = LINES if api.endswith("-lines") else HTTP + (CAS if api == "cas" else [])
        return self.run_command(status, CLIO, "try", "--jobs", "1", "--server",
                                f"exec python3 -S tricky.py {api} {mode} {{id}} {{folder}} {{ports}}", *requests, *options)


class Probe(TryTest):
    def rules_of(self, api, *options):
        """The test ends after the probe, because the gate cannot be saved."""
        said = self.try_api(2, api, "--save", "tricky.py", *options)
        self.assertIn("tricky.py already exists with different contents", said)
        self.assertEqual((self.folder / "tricky.py").read_text(), (HERE / "tricky.py").read_text())
        return said

    def test_it_gives_no_meaning_to_a_trap(self):
        for api, trap in LEARNABLE.items():
            with self.subTest(api):
                rules = self.rules_of(api)
                self.assertRegex(rules, r"acknowledged by .+ a read's response looks like .*\{value(64)?\}.* looks like")
                self.assertNotIn(trap, rules.split("a rejection looks like")[0])
                self.assertNotIn("not known", rules)

    def test_it_names_the_option_that_settles_a_question(self):
        for api in OVERRIDES.keys() - UNDER_FAULTS:
            with self.subTest(api):
                self.assertIn(OVERRIDES[api], self.try_api(2, api))
                self.rules_of(api, *shlex.split(OVERRIDES[api]))

    def test_it_shows_the_responses_if_nothing_can_be_read_back(self):
        said = self.run_command(2, CLIO, "try", "--server", "exec python3 -S tricky.py not-leader right {id} {folder} {ports}", "--liveness", "2s",
                                "--write", "POST /set?key={key}&value={value}", "--read", "GET /get?key=x{key}")
        for part in ("no written value could be read back", "n0: 200 saved", "n0: 404 no such key", "n1, n2: 404 not leader"):
            self.assertIn(part, said)

    def test_it_rejects_a_cas_that_ignores_the_expected_value(self):
        said = self.try_api(2, "term", "--cas", "POST /set?key={key}&old={expected}&value={value}")
        self.assertIn("a compare-and-set took effect although", said)

    def test_it_rejects_an_override_that_matches_nothing(self):
        self.assertIn("404 no such key", self.try_api(2, "queued", "--missing", "404"))

    def test_it_finds_the_line_ending(self):
        (self.folder / "crlf.py").write_text(CRLF)
        said = self.run_command(2, CLIO, "try", "--nodes", "1", "--server", "python3 -S crlf.py {port}", *LINES, "--save", "crlf.py")
        self.assertIn("CREATED or UPDATED a read's response looks like VALUE {key} {value} a missing key looks like VALUE {key} None", said)

    def test_mistakes_name_their_option(self):
        for options, message in ((["--nodes", "many"], "--nodes"), (["--keeps", "linearisble"], "linearizable"), (["--faults", "crsh"], "--faults"),
                                 (["--seeds", "0"], "--seeds is 0"), (["--header", "x"], "--header must be"), (["--liveness", "5"], "5s"),
                                 (["--value", "200"], "--value"), (["--api", "grpc"], "--api command"), (["--cas", "./ctl {key} {expected} {value}"], "own-server.md"),
                                 (["--first-server", "./kv {id+1}"], "--first-id 1")):
            with self.subTest(options):
                self.assertIn(message, self.try_api(2, "code", *options))


class Verdicts(TryTest):
    def test_a_pass_leaves_a_gate_that_uses_only_its_own_rules(self):
        (self.folder / "clio-try.json").write_text("mine")
        said = self.try_api(0, "cas", "--seeds", "2")
        self.assertIn("✓ passed", said)
        self.assertIn("in CI: clio gate clio-try-2.json", said)
        self.assertEqual((self.folder / "clio-try.json").read_text(), "mine")
        tested = json.loads((self.folder / "clio-gate/latest/result.json").read_text())["cases"][0]["tested"]
        self.assertGreater(tested["operations"]["cas"]["answered"], 0)

        gate = json.loads((self.folder / "clio-try-2.json").read_text())
        gate["subjects"][0]["api"]["value"] = ["200 found {value}"]
        gate["subjects"][0]["settings"] = {"ops": 100, "liveness": "2s"}
        (self.folder / "gate.json").write_text(json.dumps(gate))
        self.assertIn("'200 value={value}' resembles an acknowledgement or a value", self.run_command(3, CLIO, "gate", "gate.json"))

    def test_a_failure_without_faults_names_weaker_models_and_replays(self):
        said = self.try_api(1, "lagging")
        self.assertIn("no faults: linearizable is violated", said)
        self.assertIn("'200 saved' acknowledges a write", said)
        self.assertIn("--keeps eventual", said)
        self.assertIn("same bytes", self.run_command(1, "./" + re.search(r"replay: (\S+)", said)[1]))

    def test_a_number_that_changes_under_faults_prevents_a_pass(self):
        self.assertIn("""'201 {"copies":2}' differs from a rule""", self.try_api(2, "copies", mode="hasty"))
        self.assertIn("linearizable is violated", self.try_api(1, "copies", "--varies", "copies", mode="hasty"))

    def test_an_endless_huge_or_malformed_response_is_unknown(self):
        (self.folder / "hostile.py").write_text(HOSTILE)
        self.run_command(0, CLIO, "try", "--nodes", "1", "--server", "python3 -S hostile.py {port}", "--write", "PUT /kv/{key}/{value}",
                         "--read", "GET /kv/{key}", "--faults", "none", "--seeds", "1", "--unknown", "the response is larger than 16 KiB")
        output = next(self.folder.glob("clio-gate/latest/runs/*/*/output.txt")).read_text()
        for reason in ("no complete response in time", "larger than 16 KiB", "not HTTP"):
            self.assertRegex(output, f'unknown, ".*{reason}')


class EveryApi(TryTest):
    def test_correct_stores_pass(self):
        for api, options in {**dict.fromkeys(LEARNABLE, ""), "lagging": "--keeps eventual", **OVERRIDES}.items():
            with self.subTest(api):
                if api in UNDER_FAULTS:
                    self.assertIn(options, self.try_api(2, api))
                self.try_api(0, api, *shlex.split(options))

    def test_the_gates_of_an_earlier_release_still_pass(self):
        gates = sorted((HERE / "gates_0_7_0").glob("*.json"))
        self.assertEqual(len(gates), 3)
        for gate in gates:
            with self.subTest(gate.stem):
                if gate.stem == "number":  # -1 might mean that a value is lost, so this gate needs the changelog's upgrade step
                    self.assertIn("matches no rule", self.run_command(3, CLIO, "gate", gate, "--jobs", "1", "--only", "store / faults"))
                    upgraded = json.loads(gate.read_text())
                    upgraded["subjects"][0]["api"]["unknown"] = ['200 {"value":-1}']
                    gate = self.folder / "upgraded.json"
                    gate.write_text(json.dumps(upgraded))
                self.run_command(0, CLIO, "gate", gate, "--jobs", "1", "--only", "store / faults")

    def test_a_failure_quotes_the_response_that_cannot_be_learnt(self):
        for api, quotation in UNLEARNABLE.items():
            with self.subTest(api):
                self.assertIn(quotation, self.try_api(1, api))

    def test_stale_reads_are_found(self):
        for api in [*LEARNABLE, "lagging", *OVERRIDES, *UNLEARNABLE]:
            with self.subTest(api):
                self.assertIn("linearizable is violated", self.try_api(1, api, *shlex.split(OVERRIDES.get(api, "")), mode="stale"))


class RealStores(TryTest):
    """It runs the commands of the manual."""

    def run_example(self, status, program, old="", new=""):
        if not shutil.which(program):
            self.skipTest(f"{program} is not installed")
        blocks = re.findall(r"^    clio try .*?[^\\]$", (HERE.parents[2] / "docs/try.md").read_text(), re.M | re.S)
        return self.run_command(status, "sh", "-c", next(block for block in blocks if program in block).replace(old, new))

    def test_etcd_passes(self):
        self.run_example(0, "etcd")

    def test_the_serializable_reads_of_etcd_are_stale(self):
        self.assertIn("linearizable is violated", self.run_example(1, "etcd", 'range {"key"', 'range {"serializable":true,"key"'))

    def test_the_replicas_of_redis_are_stale_without_faults(self):
        self.assertIn("no faults: linearizable is violated", self.run_example(1, "redis-server"))

    def test_etcd_passes_through_etcdctl(self):
        self.run_example(0, "etcdctl")

    def test_the_serializable_reads_of_etcdctl_are_stale(self):
        self.assertIn("linearizable is violated", self.run_example(1, "etcdctl", "get {key}'", "get {key} --consistency s' --shrink 1"))

    def test_the_primary_of_redis_is_linearizable_without_faults(self):
        self.run_example(0, "redis-server", "--api resp", "--api resp --reads primary --faults none --seeds 1")

    def test_memcached_passes_without_crashes(self):
        self.run_example(0, "memcached")


if __name__ == "__main__":
    unittest.main()
