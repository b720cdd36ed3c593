"""recipes/clio_client.py and clio_client.cjs, as processes that get requests."""

import gzip
import json
import pathlib
import shutil
import subprocess
import sys
import unittest
import zlib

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

JAVASCRIPT_CLIENT = """
import { once } from "node:events";
import { createServer } from "node:net";
import { Refused, Unknown, fetchText, serve, valueOf } from "./clio_client.cjs";

const [, atConnect, atCommit, seconds] = process.argv;
let connects = 0;
setInterval(() => {}, 1000);  // like an open connection

async function happen(key, signal) {
  if (key === "slow") await new Promise(() => {});
  if (key.startsWith("late")) await once(signal, "abort");
  const error = { refused: Refused, unknown: Unknown, broken: Error, driver: RangeError, "late error": Error, mistake: TypeError }[key];
  if (error) throw new error(key);
}

serve(async (signal) => {
  connects += 1;
  if (connects === 1 || atConnect === "broken") await happen(atConnect === "once" ? "broken" : atConnect, signal);
  return {
    read: async ({ key }) => (await happen(key)) ?? connects,
    readList: () => [connects],
    write: ({ key }, signal) => console.log("write") ?? happen(key, signal),
    scan: async ({ start }) => (await happen(start)) ?? { [start]: 1 },
    dequeue: async ({ key }) => (await happen(key)) ?? null,
    cas: ({ expected }) => expected === null,
    acquire: ({ seconds }) => seconds,
    pop: ({ key }) => eval(key),
    begin() {},
    commit: () => console.log("commit") ?? happen(atCommit),
    close: () => console.log("close") ?? happen("broken"),

    // The server gives one reply, or none if that is null, and then refuses connections.
    async post({ reply, times }) {
      const server = createServer((socket) => socket.once("data", () => server.close() && socket.end(reply))).listen(0, "127.0.0.1");
      await once(server, "listening");
      const url = `http://127.0.0.1:${server.address().port}`;
      if (reply === null) server.close();
      if (times === 2) await fetchText(url, { method: "POST" });
      const { status, text } = await fetchText(url, { method: "POST" });
      return [status, text];
    },
  };
}, { timeoutMs: 1000 * seconds });
"""

# Runs each row of a table twice, the second time through fetch. Prints what the server and the caller saw.
FETCH_TWICE = r"""
const { subscribe } = require("node:diagnostics_channel");
const { once } = require("node:events");
const { createServer } = require("node:net");
const print = process.stdout.write.bind(process.stdout);
const { Refused, Unknown, fetchText } = require("./clio_client.cjs");

let fast, onHeaders;
subscribe("http.client.request.start", () => (fast = true));
subscribe("http.client.response.finish", () => onHeaders());
subscribe("undici:request:headers", () => onHeaders());

// The server sends the replies in turn. `then` says what happens after the last one.
async function observe({ call, replies, then }, extra) {
  const controller = new AbortController(), signal = controller.signal, requests = [], results = [], sockets = [];
  const server = createServer((socket) => {
    let input = "";
    sockets.push(socket);
    socket.setEncoding("latin1").on("error", () => {}).on("data", (data) => {
      input += data;
      const end = input.indexOf("\r\n\r\n"), head = input.slice(0, end), body = input.slice(end + 4);
      if (end < 0 || body.length < Number(/content-length: (\d+)/i.exec(head)?.[1] ?? 0)) return;
      input = "";
      requests.push([...head.replace(/host: 127.0.0.1:\d+/i, "host").split("\r\n").sort(), body]);
      const reply = replies[requests.length - 1];
      socket.write(reply, "latin1");
      if (requests.length < replies.length) return;
      if (then === "close") socket.end();
      const act = { reset: () => socket.resetAndDestroy(), abort: () => controller.abort() }[then];
      if (act && reply) onHeaders = () => setImmediate(act);
      else act?.();
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `http://127.0.0.1:${server.address().port}/`;
  if (then === "refuse") server.close();
  fast = false;
  onHeaders = () => {};
  for (let i = 0; i < replies.length; i++) {
    try {
      const [target, options] = eval(`[${call}]`);
      const reply = await fetchText(target, { signal, ...options, ...extra });
      const { ok, status, headers } = reply, cheap = [headers.getSetCookie(), headers.get("Set-Cookie"), headers.has("Content-Length")];
      results.push({ ok, status, cheap, headers: [...headers], isReal: headers instanceof Headers, copy: [...new Headers(headers)] });
      results.push(reply.text);
    } catch (error) {
      const kind = error instanceof Unknown || error instanceof Refused ? error.constructor.name : error.name;
      results.push(error.cause?.code === "ECONNREFUSED" ? `${kind}, ECONNREFUSED` : error.cause ? `${kind} with a cause` : kind);
    }
  }
  server.close();
  for (const socket of sockets) socket.destroy();
  return { fast, requests, results };
}

(async () => {
  for (const row of JSON.parse(require("node:fs").readFileSync(0, "utf8"))) {
    print(`${JSON.stringify([await observe(row, {}), await observe(row, { mode: "cors" })])}\n`);
  }
})();
"""


def http_reply(*headers, body="42", status=200):
    """Adds a Content-Length to the headers. Each character stands for one byte."""
    text = body.decode("latin1") if isinstance(body, bytes) else body
    return "\r\n".join([f"HTTP/1.1 {status} X", *headers, f"Content-Length: {len(text)}", "", text])


def exchange(outcome="42", call="url", replies=(http_reply(),), then="wait", fast=True):
    """A row for FETCH_TWICE. `call` has the arguments of fetchText, and `outcome` is the last text or error."""
    return {"outcome": outcome, "call": call, "replies": [replies] if isinstance(replies, str) else replies, "then": then, "fast": fast}


def write(key):
    return {"op": "write", "key": key, "value": 5}


class SharedRules:
    def ask(self, request, connect="", commit=""):
        lines = [json.dumps({"id": 1, **request}), '{"id":2,"op":"read","key":"k"}']
        times_out = "slow" in lines[0] or "late" in lines[0] + connect
        return subprocess.run([*self.command, connect, commit, "0.5" if times_out else "60"], input="\n".join(lines),
                              capture_output=True, text=True, cwd=RECIPES, timeout=120)

    def expect(self, request, answer, connects, **troubles):
        with self.subTest(request):
            first, second = map(json.loads, self.ask(request, **troubles).stdout.splitlines())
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
        answer = self.ask({"op": "append", "key": "k", "value": 5}).stdout.splitlines()[0]
        self.assertEqual(json.loads(answer), {"id": 1, "status": "fail", "why": "the client has no method append"})

    def test_a_mistake_ends_the_client(self):
        ended = self.ask(write("mistake"))
        self.assertEqual((ended.returncode, ended.stdout), (1, ""))
        self.assertIn("Error: mistake", ended.stderr.replace("'", ""))


class Answers(SharedRules, unittest.TestCase):
    command = [sys.executable, "-B", "-c", CLIENT]

    def test_replies_of_redis_are_whole_or_unknown(self):
        self.expect({"op": "redis", "key": "*3\r\n$2\r\n42\r\n$-1\r\n$3\r\n07\n\r\n"}, {"status": "ok", "result": [42, None, "07\n"]}, 1)
        for reply in ("-ERR no\r\n", "$2\r\n4", ":4", ""):
            self.expect({"op": "redis", "key": reply}, {"status": "unknown"}, 2)


@unittest.skipUnless(shutil.which("node"), "there is no node")
class JavaScriptAnswers(SharedRules, unittest.TestCase):
    command = ["node", "--input-type=module", "-e", JAVASCRIPT_CLIENT, "--"]

    def test_a_late_promise_leads_to_no_further_step(self):
        for request, connect, calls in ((write("k"), "late", "close\n"), ({"op": "txn", "txn": [write("late")]}, "", "write\nclose\n")):
            ended = self.ask(request, connect)
            self.assertEqual([json.loads(line)["status"] for line in ended.stdout.splitlines()], ["fail", "ok"])
            self.assertEqual(ended.stderr, calls)
        self.expect(write("late error"), {"status": "unknown"}, 2)

    def test_large_integers_stay_exact(self):
        values = [2**53 + 1, -2**63, 0.12345678901234568, f'"{2**60}']
        self.expect({"op": "acquire", "key": "k", "seconds": values}, {"status": "ok", "result": values}, 1)
        self.expect({"op": "pop", "key": f"['{2**53 + 1}', '07', '', null].map(valueOf)"}, {"status": "ok", "value": [2**53 + 1, "07", "", None]}, 1)

    def test_a_value_that_json_would_change_ends_the_client(self):
        for value in ("undefined", "[NaN]", "2 ** 53", "[Promise.resolve(1)]"):
            ended = self.ask({"op": "pop", "key": value})
            self.assertEqual((ended.returncode, ended.stdout), (1, ""))
            self.assertIn("cannot answer with", ended.stderr)

    def test_a_fetch_fails_only_if_nothing_was_sent(self):
        redirect = "HTTP/1.1 303 See Other\r\nLocation: /next\r\nConnection: close\r\nContent-Length: 2\r\n\r\n42"
        self.expect({"op": "post", "reply": None}, {"status": "fail"}, 1)
        self.expect({"op": "post", "reply": redirect}, {"status": "ok", "result": [303, "42"]}, 1)
        self.expect({"op": "post", "reply": redirect, "times": 2}, {"status": "unknown"}, 2)
        for rest in ("", "\r\n4", "Content-Length: 2\r\n\r\n4", "Connection: close\r\nContent-Length: 2\r\n\r\n4",
                     "Connection: close\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n4"):
            self.expect({"op": "post", "reply": "HTTP/1.1 200 OK\r\n" + rest}, {"status": "unknown"}, 2)

    def compare_with_fetch(self, *rows):
        ended = subprocess.run(["node", "-e", FETCH_TWICE], input=json.dumps(rows), capture_output=True, text=True, cwd=RECIPES, timeout=120)
        self.assertEqual((ended.returncode, len(ended.stdout.splitlines())), (0, len(rows)), ended.stderr)
        for row, line in zip(rows, ended.stdout.splitlines()):
            with self.subTest(row):
                actual, reference = json.loads(line)
                self.assertEqual((actual.pop("fast"), reference.pop("fast")), (row["fast"], False))
                self.assertEqual(actual, reference)
                self.assertEqual(actual["results"][-1], row["outcome"])

    def test_the_fast_path_sends_what_fetch_sends(self):
        self.compare_with_fetch(*(exchange(call=call) for call in (
            "url", "new URL('a b/../é?q=1 2#part', url)", "url, { method: 'put', body: 'é€', headers: { cookie: '' } }",
            "url, { method: 'POST' }", "url, { method: 'PUT', body: '' }", "url, { method: 'PATCH', body: null, signal: undefined }",
            "url, { method: 'DELETE' }", "url, { method: 'DELETE', body: '' }", "url, { method: 'DELETE', body: 'x' }",
            "url, { method: 'OPTIONS' }", "url, { method: 'POST', body: Buffer.from([0, 255]) }",
            "url, { method: 'POST', body: '{}', headers: { 'Content-Type': 'application/json', Accept: 'a b', 'X-N': 1, 'X-L': [1, 2] } }")))

    def test_other_requests_go_through_fetch(self):
        self.compare_with_fetch(
            *(exchange(call=call, fast=False) for call in (
                "new Request(url)", "url, { headers: new Headers({ a: 'b' }) }", "url, { headers: [['a', 'b']] }", "url, { cache: 'no-store' }",
                "url, { headers: { a: ' b ' } }", "url, { headers: { a: 'é' } }", "url, { headers: { a: 'b', A: 'c' } }",
                "url, { headers: { 'If-Match': 'x' } }", "url, { method: 'PURGE' }", "url, { method: 'POST', body: new URLSearchParams('a=b') }")),
            *(exchange("TypeError", call, fast=False) for call in (
                "url, { body: 'x' }", "url, { method: 'TRACE' }", "url.replace('//', '//a:b@')", "url, { headers: { 'a b': 'c' } }")),
            exchange("AbortError", "url, { signal: AbortSignal.abort() }", fast=False))
        for customize in ("globalThis.fetch = async () => new Response('7', { headers: { 'content-length': 1 } })",
                          "globalThis[Symbol.for('undici.globalDispatcher.1')] = { dispatch() { throw new Error('mock'); } }"):
            row = exchange("7" if "Response" in customize else "TypeError with a cause", f"({customize}, url)", fast=False)
            self.compare_with_fetch(row)
            self.compare_with_fetch(exchange(), row)

    def test_the_fast_path_returns_what_fetch_returns(self):
        deflated = zlib.compress(b"42")
        self.compare_with_fetch(
            *(exchange(replies=reply) for reply in (
                http_reply("Set-Cookie: a=1, x", "Set-Cookie: b=2", "ETag: 1", "etag: \xe9"), http_reply(status=500), http_reply("Folded: a", " b"),
                http_reply("Location: /next", status=307), http_reply(body=b"\xef\xbb\xbf42"), http_reply("Content-Encoding: other"),
                http_reply("Content-Encoding: GZIP", body=gzip.compress(b"42")), http_reply("Content-Encoding: br", body=b"\x8b\x00\x8042\x03"),
                http_reply("Content-Encoding: deflate", body=deflated), "HTTP/1.1 103 X\r\n\r\n" + http_reply(),
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n4\r\n1\r\n2\r\n0\r\n\r\n")),
            exchange("é\ufffd", replies=http_reply(body=b"\xc3\xa9\xff")),
            exchange("", replies=http_reply("Content-Encoding: gzip", body="")),
            exchange("", "url, { method: 'HEAD' }", http_reply("Content-Encoding: gzip")[:-2]),
            *(exchange("", replies=f"HTTP/1.1 {status} X\r\n\r\n") for status in (204, 304)),
            *(exchange("", replies=http_reply(status=status)[:-2]) for status in (204, 304)))
        if not subprocess.check_output(["node", "--version"]).startswith(b"v18."):  # its fetch cannot decode these
            self.compare_with_fetch(exchange(replies=http_reply("Content-Encoding: deflate", body=deflated[2:-4])),
                                    exchange(replies=http_reply("Content-Encoding: deflate, gzip", body=gzip.compress(deflated))))

    def test_the_fast_path_fails_as_fetch_fails(self):
        network_error, start = "TypeError with a cause", "HTTP/1.1 200 OK\r\n"
        chunked = "Transfer-Encoding: chunked\r\n\r\n1\r\n4\r\n"
        cut_off = {"": network_error, http_reply()[:-1]: network_error, http_reply("Connection: close")[:-1]: network_error,
                   start + chunked: network_error, start + "Connection: close\r\n" + chunked: "Unknown", start + "\r\n4": "Unknown",
                   start + "Transfer-Encoding: identity\r\n\r\n4": "Unknown"}
        self.compare_with_fetch(
            *(exchange(outcome, replies=reply, then=then) for reply, outcome in cut_off.items() for then in ("close", "reset")),
            *(exchange("AbortError", replies=reply, then="abort") for reply in cut_off),
            *(exchange(network_error, "url, { method: 'PUT' }", [http_reply(), ""], then) for then in ("close", "reset")),
            *(exchange(network_error, replies=reply, then="close") for reply in (
                start, "HTTP/1.1 101 X\r\nConnection: upgrade\r\nUpgrade: x\r\n\r\n")),
            exchange(network_error, replies=http_reply(status=407)), exchange("TypeError, ECONNREFUSED", then="refuse"),
            exchange(network_error, replies="nonsense\r\n\r\n", then="close"))  # last, because it ends the fast path

    def test_a_response_that_only_fetch_can_parse_ends_the_fast_path(self):
        row = exchange(replies=[http_reply("Name : value")] * 2)
        ended = subprocess.run(["node", "-e", FETCH_TWICE], input=json.dumps([row]), capture_output=True, text=True, cwd=RECIPES, timeout=120)
        actual, reference = json.loads(ended.stdout)
        self.assertEqual(actual["results"][-1], reference["results"][-1])


if __name__ == "__main__":
    unittest.main()
