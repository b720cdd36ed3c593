"""recipes/clio_client.py, as a process that gets requests."""

import json
import os
import pathlib
import subprocess
import sys
import unittest

RECIPES = pathlib.Path(__file__).resolve().parents[2] / "recipes"

# The key says what happens to an operation.
CLIENT = """
import signal, socket, sys
from clio_client import Connection, Refused, Unknown, serve, value_of

class DriverError(Exception): pass
connects = 0

def happen(key):
    if key == "slow":
        try: signal.pause()
        except Exception: return
    error = {"refused": Refused, "unknown": Unknown, "broken": ConnectionError, "driver": DriverError, "mistake": KeyError}.get(key)
    if error: raise error(key)

class Client:
    def __init__(self):
        global connects
        connects += 1
        happen("broken" if sys.argv[1] == "once" and connects == 1 else sys.argv[1])
    def read(self, key): return happen(key) or connects
    def read_list(self, key): return [connects]
    def write(self, key, value): happen(key)
    def scan(self, start, end): return happen(start) or [(start, 1)]
    def dequeue(self, key): happen(key)
    def cas(self, key, expected, value): return expected is None
    def acquire(self, key, seconds): return seconds
    def begin(self): pass
    def commit(self): happen(sys.argv[2])
    def close(self): happen("broken")

    def redis(self, key):
        listener = socket.create_server(("127.0.0.1", 0))
        connection = Connection("127.0.0.1:%d" % listener.getsockname()[1])
        server = listener.accept()[0]
        server.sendall(key.encode())
        server.shutdown(socket.SHUT_WR)
        reply = connection.redis("GET", "k")
        return [value_of(text) for text in reply] if isinstance(reply, list) else reply

serve(Client, DriverError, timeout=float(sys.argv[3]))
"""


def run(request, connect="", commit=""):
    lines = [json.dumps({"id": 1, **request}), '{"id":2,"op":"read","key":"k"}']
    return subprocess.run([sys.executable, "-B", "-c", CLIENT, connect, commit, "0.5" if request.get("key") == "slow" else "60"],
                          input="\n".join(lines), capture_output=True, text=True, env={**os.environ, "PYTHONPATH": str(RECIPES)})


def write(key):
    return {"op": "write", "key": key, "value": 5}


class Answers(unittest.TestCase):
    def expect(self, request, answer, connects, **troubles):
        with self.subTest(request):
            first, second = map(json.loads, run(request, **troubles).stdout.splitlines())
            self.assertEqual({name: value for name, value in first.items() if name != "why"}, {"id": 1, **answer})
            self.assertEqual(second.get("value"), connects)

    def test_only_a_refusal_fails_an_update(self):
        self.expect(write("k"), {"status": "ok"}, 1)
        self.expect(write("refused"), {"status": "fail"}, 1)
        for key in ("unknown", "broken", "driver", "slow"):
            self.expect(write(key), {"status": "unknown"}, 2)
        self.expect({"op": "dequeue", "key": "broken"}, {"status": "unknown"}, 2)

    def test_what_changes_nothing_fails(self):
        self.expect({"op": "read", "key": "broken"}, {"status": "fail"}, 2)
        self.expect({"op": "scan", "from": "broken", "to": "c"}, {"status": "fail"}, 2)
        self.expect({"op": "append", "key": "k", "value": 5}, {"status": "fail"}, 1)
        self.expect(write("k"), {"status": "fail"}, None, connect="broken")

    def test_a_transaction_is_unknown_only_once_its_commit_is_sent(self):
        read = {"op": "read", "key": "k"}
        self.expect({"op": "txn", "txn": [write("k"), read]}, {"status": "ok", "txn": [write("k"), {**read, "value": 1}]}, 1)
        self.expect({"op": "txn", "txn": [write("broken")]}, {"status": "fail"}, 2)
        self.expect({"op": "txn", "txn": [write("refused")]}, {"status": "fail"}, 2)
        self.expect({"op": "txn", "txn": [write("k")]}, {"status": "unknown"}, 2, commit="driver")

    def test_each_operation_answers_in_its_field(self):
        self.expect({"op": "dequeue", "key": "k"}, {"status": "ok", "value": None}, 1)
        self.expect({"op": "scan", "from": "a", "to": "c"}, {"status": "ok", "value": [["a", 1]]}, 1)
        self.expect({"op": "cas", "key": "k", "expected": 1, "value": 2}, {"status": "ok", "success": False}, 1)
        self.expect({"op": "acquire", "key": "k", "seconds": 3}, {"status": "ok", "result": 3}, 1)

    def test_lists_are_read_after_ready(self):
        self.expect({"op": "ready"}, {"status": "ok"}, [1])
        self.expect({"op": "ready"}, {"status": "fail"}, [2], connect="once")

    def test_a_missing_method_is_named(self):
        answer = run({"op": "append", "key": "k", "value": 5}).stdout.splitlines()[0]
        self.assertEqual(json.loads(answer), {"id": 1, "status": "fail", "why": "the client has no method append"})

    def test_replies_of_redis_are_whole_or_unknown(self):
        self.expect({"op": "redis", "key": "*3\r\n$2\r\n42\r\n$-1\r\n$3\r\n07\n\r\n"}, {"status": "ok", "result": [42, None, "07\n"]}, 1)
        for reply in ("-ERR no\r\n", "$2\r\n4", ":4", ""):
            self.expect({"op": "redis", "key": reply}, {"status": "unknown"}, 2)

    def test_a_mistake_ends_the_client(self):
        ended = run(write("mistake"))
        self.assertEqual((ended.returncode, ended.stdout), (1, ""))
        self.assertIn("KeyError", ended.stderr)


if __name__ == "__main__":
    unittest.main()
