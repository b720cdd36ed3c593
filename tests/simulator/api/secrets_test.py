"""Plants made-up secrets in every text of a test, in every syntax, and searches all output. The variable CLIO names the program."""
import json
import os
import random
import re
import string
import unittest
import urllib.parse
from unittest import mock

from limits_test import API, LimitedTest, server
from try_test import CLIO, HERE

# The syntaxes of docs/deployments.md, with % in place of the secret.
IN_COMMANDS = ["--password %", "--api-key=%", "DB_TOKEN=%", "'user=me password=% db=x'", "db://me:%@host/d", "'http://host/?api_key=%&a=1'",
               "--user me:%", "redis-cli -a %", "curl -b sid=%", "-H 'X-Key: %'", """'{"secret": "%"}'""", r'''"{\"a\": {\"passwd\": \"%\"}}"''',
               "sh -c 'client --token %'", "--password ${UNSET:-%}", "-d 'password=%&user=me'", "--password \\\n %",
               "rabbitmqctl add_user me %", "redis-cli CONFIG SET requirepass %", "redis-cli ACL SETUSER me on '>%'", "sh -c 'redis-cli auth me %'",
               r"'AUTH %\r\nPING'", """-c "CREATE USER me PASSWORD '%'" """, """-e "CREATE USER me IDENTIFIED BY '%'" """]
IN_REQUESTS = ["?api_key=%", "?a=1&access_token=%&b={key}", " password=%&key={key}", ' {"user": "me", "password": "%"}', ' [{"a": {"secret": "%"}}]',
               ' {"dsn": "db://me:%@host/d"}', " password: %", "?user%5Bpassword%5D=%", " user[password]=%&a=1", ' {"secret": {"v": "%"}}',
               " <password2>%</password2>"]
IN_HEADERS = ["Authorization: Bearer %", "Cookie: a=1; sid=%", "X-Key: %-{key}"]
IN_RESPONSES = [" token=% n=1", ' {"api_key":"%"}', " (Authorization: Bearer %)"]
IN_PATTERNS = ["password=%", "db://me:%@host", "secret: %"]
COMMAND_FIELDS, PATTERN_FIELDS = {"server", "first_server", "finally", "client", "command"}, {"fail_on", "agree", "never_falls", "leader", "advice"}


class PlantedSecrets(LimitedTest):
    def setUp(self):
        super().setUp()
        self.random, self.planted = random.Random(1), []

    def plant(self, syntax):
        self.planted.append("".join(self.random.choices(string.ascii_letters, k=9)) + "7x")
        return re.sub("%(?!5[BD])", self.planted[-1], syntax)

    def plant_number(self) -> int:
        self.planted.append(str(self.random.randrange(10**14, 10**15)))
        return int(self.planted[-1])

    def arguments(self):
        """A server logs its arguments. The last one repeats a secret without its name."""
        return " " + " ".join(self.plant(syntax) for syntax in IN_COMMANDS) + " " + self.planted[-1]

    def assert_no_secret(self, said, *given):
        files = [path for path in self.folder.rglob("*") if path.is_file() and path.name not in given]
        texts = {"the output": said, **{str(path.relative_to(self.folder)): path.read_text(errors="replace") for path in files}}
        self.assertEqual({(name, text[max(0, text.find(secret) - 30):text.find(secret)]) for name, text in texts.items()
                          for secret in self.planted if secret in text}, set())

    def assert_replays_without_secrets(self, said, *given):
        self.assertTrue((self.saved_run() / "report.html").exists())
        said += self.run_command(1, CLIO, "replay", self.saved_run())
        self.assertNotIn("differs", said)
        said += self.run_command(1, CLIO, "gate", "--recheck", "clio-gate/latest")
        self.assert_no_secret(said, "gate.json", *given)

    def test_every_text_field_is_covered(self):
        """A new field must get a secret below, or be listed here as a name."""
        fields = json.loads((HERE.parents[2] / "docs/schema/gate.schema.json").read_text())["$defs"]["server"]["properties"]
        names = {"server_file", "compose", "without", "once", "role", "images", "first_id", "start_in_order", "own_directory", "key_prefix"}
        of_tests = {name for name in fields if re.search(f'^    {{"{name}", "', (HERE.parents[2] / "src/testing/record/fields.cpp").read_text(), re.M)}
        self.assertEqual(of_tests - names - COMMAND_FIELDS - PATTERN_FIELDS, {"api", "choose"})

    def test_a_gate_of_servers(self):
        for write, read in zip(IN_REQUESTS[::2], [*IN_REQUESTS[1::2], ""], strict=True):
            with self.subTest(write):
                api = {**API, "write": API["write"] + self.plant(write), "read": API["read"] + self.plant(read),
                       "headers": [self.plant(header) for header in IN_HEADERS], "unknown": ["401 " + self.plant(syntax) for syntax in IN_PATTERNS]}
                subject = {"server": server("keeps-first") + self.arguments(), "first_server": server("keeps-first") + self.arguments(), "api": api,
                           "finally": {"check": "true" + self.arguments()}, "fail_on": [self.plant(syntax) for syntax in IN_PATTERNS],
                           "agree": [self.plant("/(a) (b) password=%/")], "never_falls": [self.plant("/([0-9]+) secret=%/")],
                           "leader": self.plant(self.random.choice(IN_PATTERNS)), "advice": "See " + self.plant(self.random.choice(IN_PATTERNS))}
                subject["known"] = [{"name": "#1", "log": self.plant("password=%")}, {"name": "#2", "log": f"login with {subject['server'].split()[-1]} failed"}]
                self.assert_replays_without_secrets(self.run_gate(1, subject))

    def test_a_gate_with_a_server_file_and_a_client(self):
        client = r"""sed -u '/"write"/s/.*"id": *\([0-9]*\).*/{"id": \1, "status": "ok"}/; t; s/.*"id": *\([0-9]*\).*/{"id": \1, "status": "ok", "value": null}/'"""
        servers = {"processes": [{"command": server("none") + " {login} {password} {pin_token}" + self.arguments()}], "environment": {"DB_PASSWORD": self.plant("%")},
                   "choices": {"login": ["none", self.plant("--password %")], "password": ["none"], "pin_token": [0]}}
        servers["processes"][0]["files"] = {"a.conf": [self.plant(line) for line in ("requirepass %", "masterauth %", "user app on >% ~*", "password % ")]}
        servers["processes"][0]["command"] = "cat {folder}/a.conf; " + servers["processes"][0]["command"]
        (self.folder / "servers.json").write_text(json.dumps(servers))
        subject = {"server_file": "servers.json", "choose": {"password": self.plant("%"), "pin_token": self.plant_number()},
                   "client": "echo" + self.arguments() + " >&2; " + client}
        self.assert_replays_without_secrets(self.run_gate(1, subject, seeds={"count": 2}), "servers.json")

    def test_a_gate_of_a_command(self):
        history = '{"process":0,"op":"read","key":"x","value":1,"call":0,"return":1}'
        subject = {"name": "store", "command": f"echo {self.arguments()}; echo '{history}' >{{out}}", "keeps": ["linearizable"]}
        (self.folder / "gate.json").write_text(json.dumps({"clio_gate": 1, "seeds": {"count": 1}, "subjects": [subject]}))
        self.assert_no_secret(self.run_command(1, CLIO, "gate", "gate.json"), "gate.json")

    def test_a_name_with_a_secret_and_an_invalid_template_are_rejected_without_it(self):
        said = self.run_gate(2, {"name": self.plant("store password=%"), "server": server("none"), "api": API})
        self.assertIn("contains a secret", said)
        said += self.run_gate(2, {"server": server("none"), "api": {**API, "read": self.plant("GET /?password=%")}})
        self.assert_no_secret(said, "gate.json")
        self.run_gate(0, {"name": "auth=scram-sha-256", "server": server("none"), "api": API})

    def try_store(self, status, command, *options):
        return self.run_command(status, CLIO, "try", "--jobs", "1", "--nodes", "1", "--faults", "none", "--seeds", "1", "--shrink", "1",
                                "--server", command, *options)

    def test_try_saves_variables_with_which_the_test_runs(self):
        self.planted.append("made%2Bup/Word=7")
        command = f"DB_PASSWORD='{self.planted[0]}' {server('keeps-first,checks,echoes')} --token {self.plant('%')}"
        said = self.try_store(1, command, "--write", f"PUT /{{key}}/{{value}}?api_key={self.planted[0]}", "--header", self.plant("X-Key: %"),
                              "--read", f'GET /{{key}} {{"password": "{self.planted[0]}"}}', "--acknowledged", "200 saved for api_key=" + self.planted[0])
        variables = dict(zip(["CLIO_SECRET", "CLIO_SECRET_2", "CLIO_HEADER_X_KEY"], self.planted, strict=True))
        self.assertEqual(set(re.findall(r"CLIO_[A-Z_0-9]+", said)), set(variables))
        self.assertIn("--token {env.CLIO_SECRET_2}", said)
        self.assertIn("CLIO_HEADER_X_KEY is not set", self.run_command(2, CLIO, "gate", "clio-try.json"))
        self.enterContext(mock.patch.dict(os.environ, variables))
        said += self.run_command(1, CLIO, "gate", "clio-try.json", "--shrink", "1")
        self.assertIn("The replay has the same bytes", self.run_command(1, CLIO, "replay", self.saved_run()))
        self.planted.append(urllib.parse.unquote(self.planted[0]))
        self.assert_no_secret(said)
        os.environ["CLIO_HEADER_X_KEY"] = "x"
        self.assertIn("check whether they have changed", self.run_command(1, CLIO, "replay", self.saved_run()))

    def test_try_saves_no_secret_in_any_syntax(self):
        for write, read in zip(IN_REQUESTS[::2], [*IN_REQUESTS[1::2], ""], strict=True):
            with self.subTest(write):
                headers = [word for header in IN_HEADERS for word in ("--header", self.plant(header))]
                said = self.try_store(0, server("echoes") + self.arguments(), "--first-server", server("echoes") + self.arguments(), *headers,
                                      "--write", API["write"] + self.plant(write), "--read", API["read"] + self.plant(read),
                                      "--leader", self.plant("password=%"), "--unknown", self.plant("401 secret: %"))
                self.assert_no_secret(said)

    def issue(self, syntax: str) -> None:
        """Makes the server add a secret of two words to each response."""
        self.planted += ["madeUpAndIssued", "made7up8"]
        (self.folder / "issued").write_text(syntax.replace("%", "-".join(self.planted[-2:])))

    def test_try_learns_rules_without_the_secrets_that_a_server_issues(self) -> None:
        for syntax in IN_RESPONSES:
            with self.subTest(syntax):
                self.issue(syntax)
                self.assert_no_secret(self.try_store(0, server("issues"), "--write", API["write"], "--read", API["read"]), "issued")

    def test_no_message_quotes_a_secret_that_a_server_issues(self) -> None:
        self.issue(IN_RESPONSES[0])
        said = self.try_store(2, server("issues"), "--write", API["write"], "--read", API["read"], "--acknowledged", "200 other")
        self.assertIn("token={word}-{numeric}", said)
        said += self.run_gate(3, {"server": server("issues"), "api": {**API, "acknowledged": ["200 saved {any}"]}})
        self.assert_no_secret(said, "issued")

    def test_try_leaves_placeholders_and_switches_alone(self):
        said = self.try_store(0, server("none") + " --auth none", "--write", API["write"] + "?password=value", "--read", API["read"])
        self.assertEqual(set(re.findall(r"CLIO_[A-Z_0-9]+", said)), {"CLIO_SECRET"})

    def test_a_known_entry_with_a_secret_equals_that_of_the_base(self):
        subject = {"server": server("none"), "api": API, "known": [{"name": "#1", "log": self.plant("password=%")}]}
        self.run_gate(0, subject)
        (self.folder / "base.json").write_text((self.folder / "clio-gate/latest/result.json").read_text())
        said = self.run_command(0, CLIO, "gate", "gate.json", "--jobs", "1", "--base", "base.json")
        self.assertNotIn('a "known" entry', said)
        self.assert_no_secret(said, "gate.json")

    def test_a_numeric_secret_leaves_generated_values_alone(self):
        self.run_gate(0, {"server": server("none"), "api": {**API, "headers": ["X-Timeout-Ms: 100000"]}})
        log = (self.saved_run() / "logs/n0-server.log").read_text()
        self.assertRegex(log, "/7310000")
        self.assertIn("X-Timeout-Ms: ***", log)
        self.assertNotRegex(log, r"\d\*\*\*")


if __name__ == "__main__":
    unittest.main()
