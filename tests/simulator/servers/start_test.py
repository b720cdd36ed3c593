"""How nodes start, what Clio reports about them, and which nodes calibration asks. The variable CLIO names the program."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

CLIO = pathlib.Path(os.environ["CLIO"]).resolve()

# It asks only its own node.
CLIENT = """
import json, socket, sys
host, port = sys.argv[1].split(":")
for line in sys.stdin:
    try:
        with socket.create_connection((host.encode(), int(port)), 1) as link:
            link.sendall(line.encode())
            answer = json.loads(link.recv(9999))
    except (OSError, ValueError):
        answer = {"status": "unknown"}
    print(json.dumps({"id": json.loads(line)["id"], **answer}), flush=True)
"""
# It runs the test's code at its start. That may replace the hooks.
SERVER = """
import json, os, socket, sys, time
PORT, ARGUMENTS, data = int(sys.argv[1]), sys.argv[2:], {}
OPERATIONS, accepted, wrap = ["ready", "read", "write"], lambda link: True, lambda value: value
%s
listener = socket.create_server(("", PORT))
while True:
    try:
        with listener.accept()[0] as link:
            serves, request = accepted(link), json.loads(link.recv(9999))
            op, key, answer = request["op"], request.get("key"), {"status": "ok" if request["op"] in OPERATIONS else "fail"}
            if op == "cas" and op in OPERATIONS:
                answer["success"] = data.get(key) == request["expected"]
            if op == "write" or answer.get("success"):
                data.update({key: request["value"]} if op in OPERATIONS else {})
            if op == "append" and op in OPERATIONS:
                data[key] = [*data.get(key, []), request["value"]]
            if op == "read" and op in OPERATIONS:
                answer["value"] = wrap(data[key]) if key in data else None
            link.sendall(json.dumps(answer).encode() if serves else b"")
    except (OSError, ValueError):
        pass
"""
SHORT = {"clients": 3, "ops": 30, "keys": 1, "liveness": "5s"}
SWARM = "swarm,-crash,-rounds,scale=100ms,slowest=1ms"


class GateTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def gate(self, status, code, arguments="", faults="none", seeds=1, **subject):
        """Returns what the gate has printed, with single spaces for all whitespace."""
        (self.folder / "client.py").write_text(CLIENT)
        (self.folder / "server.py").write_text(SERVER % code)
        commands = {"server": "exec python3 -S server.py {port} " + arguments, "client": "exec python3 -S client.py {addresses[0]}", "nodes": 3}
        subject = {"name": "s", "keeps": ["linearizable"], "settings": SHORT, **({} if "server_file" in subject else commands), **subject}
        (self.folder / "gate.json").write_text(json.dumps({"clio_gate": 1, "path": ["/usr/bin"], "seeds": {"count": seeds}, "limits": {"shrink": 1},
                                                           "faults": {"f": faults}, "subjects": [subject]}))
        ended = subprocess.run([CLIO, "gate", "gate.json"], cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=600)
        self.assertEqual(ended.returncode, status, ended.stdout)
        return " ".join(ended.stdout.split())

    def log_of(self, node):
        return next(self.folder.glob(f"clio-gate/latest/runs/*/*/logs/{node}-server.log")).read_text()


class Starting(GateTest):
    def test_ids_may_begin_at_1_and_lists_may_omit_the_node(self):
        self.gate(0, "print(*ARGUMENTS)", "{id} {other_ids} {other_ports} {other_addresses[1]} '{id+1}'", first_id=1)
        self.assertIn("2 1,3 20000,20002 127.0.0.1:20002 {id+1}\n", self.log_of("n1"))

    def test_a_command_that_had_other_ids_as_text_keeps_it(self):
        self.gate(0, "print(*ARGUMENTS)", "{id} {other_ids}")
        self.assertIn("1 {other_ids}\n", self.log_of("n1"))

    def test_nodes_may_start_in_order_and_the_first_with_another_command(self):
        joins = "time.sleep(1) if ARGUMENTS == ['first'] else socket.create_connection((b'127.0.0.1', int(ARGUMENTS[0]))).close()"
        first = "exec python3 -S server.py {port} first"
        self.assertIn("ConnectionRefusedError", self.gate(2, joins, "{ports[0]}", first_server=first))
        self.gate(0, joins, "{ports[0]}", first_server=first, start_in_order=True)

    def test_each_node_may_have_its_own_directory(self):
        (self.folder / "data").mkdir()
        (self.folder / "data/.gitkeep").write_text("")
        (self.folder / "settings.txt").write_text("shared")
        code = "with open('data/state', 'x') as file: file.write(open('settings.txt').read())"
        self.assertNotIn("warning: s / f: a server wrote", self.gate(0, code, own_directory=True))
        self.assertFalse((self.folder / "data/state").exists())

    def test_data_outside_the_folder_is_reported(self):
        self.assertIn("a server wrote state, which is outside {folder}", self.gate(0, "with open('state', 'w') as file: file.write('x')"))

    def test_only_outside_data_that_is_really_read_forbids_a_pass(self):
        durable = """import mmap
state = os.open(ARGUMENTS[0] + "/state", os.O_RDWR | os.O_CREAT | os.O_APPEND | os.O_SYNC)
os.sync()
class Durable(dict):
    def update(self, new):
        os.write(state, json.dumps(new).encode() + b"\\n")
        os.write(log, b"written")
        os.path.lexists(symlink) or os.symlink("written", symlink)
        dict.update(self, new)
data = Durable(pair for line in os.pread(state, 99999, 0).splitlines() for pair in json.loads(line).items())
log, symlink = os.open(ARGUMENTS[1] + "/log", os.O_RDWR | os.O_CREAT | os.O_APPEND), ARGUMENTS[1] + "/link"
if data: """
        faults = "crash,disk,kills=0,in_sync=0,torn=0,crash_every=500ms,crash_for=100ms"
        for read in ("pass", "os.read(log, 1)", "os.pread(log, 1, 0)", "os.preadv(log, [bytearray(1)], 0)", "mmap.mmap(log, 0, mmap.MAP_PRIVATE)",
                     "os.sendfile(os.pipe()[1], log, 0, 1)", "os.readlink(symlink)"):
            with self.subTest(read), tempfile.TemporaryDirectory() as outside:
                said = self.gate(0 if read == "pass" else 3, durable + read, "{folder} " + outside, faults, nodes=1, settings={**SHORT, "think": "300ms"})
                self.assertEqual("recovers data from" in said, read != "pass", said)

    def test_a_host_name_that_does_not_resolve_is_reported(self):
        said = self.gate(2, "socket.gethostbyname('node1')")
        self.assertIn("looked up the host name node1, which does not resolve", said)
        self.assertIn("Name or service not known", said)

    def test_the_only_node_of_a_role_has_its_name(self):
        role = {"port": 7000, "processes": [{"command": "exec python3 -S server.py {port}"}]}
        file = {"roles": {"db": role, "web": {**role, "nodes": 2}}, "client": "exec python3 -S client.py {db.address}"}
        (self.folder / "servers.json").write_text(json.dumps(file))
        self.assertNotIn("does not resolve", self.gate(0, "socket.gethostbyname('db')", server_file="servers.json"))
        self.assertIn("the host name web,", self.gate(2, "socket.gethostbyname('web')", server_file="servers.json"))


class Blame(GateTest):
    def test_a_socket_option_is_blamed_only_if_the_server_gives_the_socket_up(self):
        code = """
def accepted(link):
    accepted.count = getattr(accepted, "count", 0) + 1
    try:
        accepted.count > 12 and link.setsockopt(socket.SOL_SOCKET, 60, 1)
    except OSError:
        %s
    return accepted.count <= 12
"""
        self.assertNotIn("may have caused the failure", self.gate(1, code % "pass", nodes=1))
        self.assertIn("may have caused the failure", self.gate(3, code % "raise", nodes=1))

    def test_values_inside_a_text_point_to_the_client(self):
        said = self.gate(1, "wrap = lambda value: f'result={value}'")
        self.assertIn("the client must parse the response", said)
        self.assertNotIn("how to suppress", said)
        self.assertIn("how to suppress", self.gate(1, "wrap = lambda value: 'other'"))


class Calibration(GateTest):
    def calibration(self, code, nodes=3):
        said = self.gate(0, code, "{id}", SWARM, seeds=2, nodes=nodes, client="exec python3 -S client.py {address}",
                         settings={**SHORT, "clients": nodes, "ops": 150, "read-ratio": 0.5})
        self.assertNotIn("calibration run", said)
        return json.loads((self.folder / "clio-gate/latest/result.json").read_text())["cases"][0]["calibration"]

    def test_it_finds_the_only_node_that_serves(self):
        code = "OPERATIONS = ['ready', 'read', 'write', 'cas'] if ARGUMENTS == ['4'] else ['ready']"
        values = self.calibration(code, nodes=5)
        self.assertIn("cas=yes", values)
        self.assertIn("rejoin=0", values)

    def test_a_store_of_registers_is_normal(self):
        self.assertIn("lists=no", self.calibration("", nodes=1))


if __name__ == "__main__":
    unittest.main()
