"""Generates logs as test harnesses write them, each with a verdict that is known by construction.

A log records one run of an atomic store, so it is linearizable. A third of the logs end with a planted violation whose operations are
further apart than the clock's resolution. Columns, error messages, the clock and the order of rows vary, and none affects the verdict.
"""
import csv
import io
import json
import random
from collections import defaultdict
from dataclasses import dataclass

UPDATES = {"register": "put", "flag": "put", "counter": "add", "queue": "enqueue", "stack": "push", "set": "add", "list": "append"}
READS = {"queue": "dequeue", "stack": "pop"}

# None of these says that a key is missing, although some contain the words.
ERRORS = ("node is not the leader", "the cluster is down", "context deadline exceeded", "connection reset by peer", "EOF", "ErrWrongLeader",
          "etcdserver: request timed out", "too many requests", "rpc error: code = Unavailable desc = transport is closing", "E4711", "1205",
          "dial tcp: lookup n2: no such host", "leader not found", "Empty reply from server", "NoNodeAvailableException", "quorum lost")

# By name, a function of the random generator and the operation.
EXTRA_COLUMNS = {
    "timeout_ms": lambda rng, op: 500,
    "timeout": lambda rng, op: rng.choice((100, 500, 40001)),
    "deadline": lambda rng, op: op.call + 500_000,
    "error_count": lambda rng, op: rng.choice((0, 0, 0, 1, 2)),
    "retries": lambda rng, op: rng.choice((None, None, 1, 2)),
    "retry_reason": lambda rng, op: rng.choice((None, None, None, "redirect", "backoff")),
    "attempt": lambda rng, op: rng.randint(1, 3),
    "state": lambda rng, op: rng.choice(("leader", "follower")),
    "country_code": lambda rng, op: rng.choice(("DE", "US", "JP")),
    "zip_code": lambda rng, op: rng.choice((10115, 80331, 20095)),
    "opcode": lambda rng, op: len(op.name),
    "cache_status": lambda rng, op: rng.choice(("HIT", "STALE", "BYPASS")) if op.name == "get" else None,
    "result_size": lambda rng, op: rng.choice((0, 8, 64)),
    "pool": lambda rng, op: rng.choice(("new connection", "connection reused")),
    "read_only": lambda rng, op: op.name == "get",
    "failover_enabled": lambda rng, op: True,
    "term": lambda rng, op: 1 + op.call // 2000,
    "trace_id": lambda rng, op: "t%08x" % rng.getrandbits(32),
    "run": lambda rng, op: "nightly",
}

# Each keeps the order of one client's rows.
ROW_ORDERS = {
    "by call": lambda op, tick: op.call,
    "by return": lambda op, tick: op.end,
    "client by client": lambda op, tick: (op.client, op.call),
    "by rounded times": lambda op, tick: (op.call // tick, op.end // tick, op.client, op.call),
    "in batches": lambda op, tick: ((op.end + 700 * op.client) // 3000, op.client, op.call),
}


@dataclass
class Operation:
    client: int
    name: str
    key: str
    call: int  # microseconds
    effect: int
    end: int
    value: object = None
    error: str = ""


@dataclass
class Log:
    name: str  # of the file
    text: str
    model: str
    holds: bool
    about: str


def perform(kind, state, op):
    """Applies the operation to the list of the key's updates, and fills in a read's value."""
    if op.name == UPDATES[kind]:
        state.append(op.value)
    elif kind in READS:
        op.value = state.pop(0 if kind == "queue" else -1) if state else None
    else:
        op.value = sum(state) if kind == "counter" else list(state) if kind in ("set", "list") else state[-1] if state else None


def run_store(rng, kind, clients, count, keys=1, duration=200, error_share=0.0):
    """The operations of one run, each of which takes about `duration` microseconds."""
    operations = []
    for client in range(clients):
        now = rng.randint(0, duration)
        for _ in range(count // clients):
            effect = now + rng.randint(1, duration)
            name = UPDATES[kind] if rng.random() < 0.5 else READS.get(kind, "get")
            operations.append(Operation(client, name, "k%d" % rng.randrange(keys), now, effect, effect + rng.randint(1, duration)))
            now = operations[-1].end + rng.randint(1, duration // 4)
    states = defaultdict(list)
    for number, op in enumerate(sorted(operations, key=lambda op: op.effect), 1):
        is_update = op.name == UPDATES[kind]
        if is_update:
            op.value = 1 if kind == "counter" else rng.randint(1, 3) if kind == "flag" else number
        if rng.random() < error_share:
            op.error = rng.choice(ERRORS)
        if not op.error or (is_update and rng.random() < 0.5):
            perform(kind, states[op.key], op)
    return operations


def closing_operations(kind, start, gap, is_correct):
    """Two updates of a new key, and a read of it. If it is not correct, the read has missed one of them."""
    steps = [Operation(0, UPDATES[kind], "last", 0, 0, 0, value) for value in ((1, 1) if kind == "counter" else (1, 2))]
    steps.append(Operation(1, READS.get(kind, "get"), "last", 0, 0, 0))
    missed, state = None if is_correct else steps[0 if kind == "queue" else 1], []
    for place, op in enumerate(steps):
        op.call = op.effect = start + (2 * place + 2) * gap
        op.end = op.call + gap // 2
        if op is not missed:
            perform(kind, state, op)
    return steps


def written(rows, notation):
    if notation == "jsonl":
        return "".join(json.dumps(row) + "\n" for row in rows)

    def cell(value):
        return "" if value is None else value if isinstance(value, str) else json.dumps(value, separators=(",", ":"))

    if notation == "log":
        quoted = [{name: json.dumps(cell(value)) if " " in cell(value) else cell(value) for name, value in row.items()} for row in rows]
        return "".join(" ".join(f"{name}={text or 'null'}" for name, text in row.items()) + "\n" for row in quoted)
    out = io.StringIO()
    csv.writer(out, lineterminator="\n").writerows([list(rows[0])] + [[cell(value) for value in row.values()] for row in rows])
    return out.getvalue()


def row_of(op, tick):
    unit = "_ms" if tick == 1000 else "_us"
    scale = 1 if tick == 1000 else tick
    return {"client": "c%d" % op.client, "op": op.name, "key": op.key, "value": op.value,
            "start" + unit: op.call // tick * scale, "end" + unit: op.end // tick * scale}


def log_of_operations(rng, holds):
    kind = rng.choice(("register", "register", "register") + tuple(UPDATES))
    tick, order = rng.choice((1, 1, 100, 1000)), rng.choice(tuple(ROW_ORDERS))
    outcomes = rng.choice(((), ("status",), ("error",), ("status", "error")))
    operations = run_store(rng, kind, rng.randint(2, 4), rng.choice((8, 24, 120)), rng.randint(1, 3), error_share=0.08 if outcomes else 0)
    operations += closing_operations(kind, max(op.end for op in operations), 2 * max(tick, 100), holds)
    extras = rng.sample(tuple(EXTRA_COLUMNS), rng.choice((0, 1, 1, 2, 4)))
    rows = []
    for op in sorted(operations, key=lambda op: ROW_ORDERS[order](op, tick)):
        outcome = {"status": "error" if op.error else "ok", "error": op.error or None}
        rows.append({**row_of(op, tick), **{name: outcome[name] for name in outcomes}, **{name: EXTRA_COLUMNS[name](rng, op) for name in extras}})
    return rows, "linearizable", f"{kind}, a clock of {tick} us, rows {order}"


def log_of_statements(rng, holds):
    """Transactions that run one after the other. The violation is a write skew at the end."""
    steps, state = [(0, "put", "x", 100, ""), (0, "get", "x", 100, "")], {"x": 100}
    for number in range(1, rng.randint(2, 8)):
        client, read, write = rng.randrange(3), rng.choice("xyz"), rng.choice("xyz")
        error = rng.choice(ERRORS + ("40001",)) if rng.random() < 0.2 else ""
        steps += [(client, "begin", None, None, ""), (client, "get", read, state.get(read), ""), (client, "put", write, number, ""),
                  (client, "commit", None, None, error)]
        if not error or (error != "40001" and rng.random() < 0.5):
            state[write] = number
    for client, read, found, write in ((3, "p", None, "q"), (4, "q", 1 if holds else None, "p")):
        steps += [(client, "begin", None, None, ""), (client, "get", read, found, ""), (client, "put", write, 1, ""),
                  (client, "commit", None, None, "")]
    extras = rng.sample(tuple(EXTRA_COLUMNS), rng.choice((0, 1, 2)))
    rows = [{"session": "s%d" % client, "op": name, "key": key, "value": value, "error": error or None,
             **{extra: EXTRA_COLUMNS[extra](rng, Operation(client, name, key, 500 * place, 0, 0)) for extra in extras}}
            for place, (client, name, key, value, error) in enumerate(steps)]
    return rows, "serializable", "statements"


def ordinary_log(seed):
    rng = random.Random(seed)
    holds = rng.random() < 2 / 3
    rows, model, about = (log_of_statements if rng.random() < 0.15 else log_of_operations)(rng, holds)
    notation = rng.choice(("csv", "csv", "jsonl", "log"))
    return Log(f"seed-{seed}.{notation}", written(rows, notation), model, holds, about)
