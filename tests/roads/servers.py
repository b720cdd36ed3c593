"""A correct server for each object, written without Clio's code, and the requests that clients send to it.

A server is a function of (state, process, operation name, arguments, key). It changes the state, a dict, and returns the answer.
"""
import json
from typing import Any, Callable, NamedTuple

NO_ANSWER = "(no answer)"
BLOCKED = "(blocked)"


def same(a, b):
    """Equality as in JSON. Python's own takes True for 1."""
    return json.dumps(a) == json.dumps(b)


def register(state, process, name, given, key):
    if name == "read":
        return state.get("value")
    if name == "cas" and not same(state.get("value"), given["expected"]):
        return False
    state["value"] = given.get("value")
    return True if name == "cas" else NO_ANSWER


def counter(state, process, name, given, key):
    state["sum"] = state.get("sum", 0) + given.get("value", 0)
    return state["sum"] if name == "read" else NO_ANSWER


def tally(state, process, name, given, key):
    counter(state, process, name, given, key)
    return state["sum"]


def members(state, process, name, given, key):
    word = json.dumps(given.get("value"))
    if name == "read":
        return list(state.values())
    if name == "contains":
        return word in state
    state.pop(word, None)
    if name == "add":
        state[word] = given["value"]
    return NO_ANSWER


def sequence(state, process, name, given, key):
    items = state.setdefault("items", [])
    if name == "read":
        return items
    if name in ("dequeue", "pop"):
        return items.pop(0 if name == "dequeue" else -1) if items else None
    items.append(given["value"])
    return NO_ANSWER


def text(state, process, name, given, key):
    if name == "read":
        return state.get("text", "")
    state["text"] = (state.get("text", "") if name == "append" else "") + given["value"]
    return NO_ANSWER


def mutex(state, process, name, given, key):
    if state.get("holder") != (None if name == "acquire" else process):
        return BLOCKED
    state["holder"] = process if name == "acquire" else None
    return NO_ANSWER


def reentrant_mutex(state, process, name, given, key):
    depth = state.get("depth", 0)
    if name == "release" and not (depth and state["holder"] == process):
        return "not yours"
    if depth and state["holder"] != process:
        return BLOCKED
    state.update(holder=process, depth=depth + (1 if name == "acquire" else -1))
    return state["depth"]


def lease(state, process, name, given, key):
    if mutex(state, process, name, given, key) == BLOCKED:
        return "held" if name == "acquire" else "not yours"
    if name == "release":
        return "ok"
    state["token"] = state.get("token", 0) + 1
    return state["token"]


def semaphore(state, process, name, given, key):
    holders = state.setdefault("holders", [])
    if name == "acquire":
        if len(holders) == 2:
            return BLOCKED
        holders.append(process)
    elif process in holders:
        holders.remove(process)
    else:
        return "not yours"
    return "ok"


def versioned_register(state, process, name, given, key):
    if name == "get":
        return state or None
    if given["if_version"] not in (None, state.get("version", 0)):
        return "conflict"
    state.update(value=given["value"], version=state.get("version", 0) + 1)
    return "ok"


def log(state, process, name, given, key):
    entries = state.setdefault("entries", [])
    if name == "read":
        return entries[given["offset"]:]
    if name == "append":
        entries.append(given["value"])
    return len(entries) - (name == "append")


def bank(state, process, name, given, key):
    balances = state.setdefault("balances", {"0": 2, "1": 1})
    if name == "read":
        return balances
    transfer = given["value"]
    if balances[str(transfer["from"])] < transfer["amount"]:
        return BLOCKED
    balances[str(transfer["from"])] -= transfer["amount"]
    balances[str(transfer["to"])] += transfer["amount"]
    return NO_ANSWER


IDS = [2**63, "0e12", 2**63 + 1, "0e47", "007", 7, "ok", 2**64 - 1, "7 ", 0, *range(10, 40)]


def ids(state, process, name, given, key):
    state["given"] = state.get("given", 0) + 1
    return IDS[state["given"] - 1]


def priority_queue(state, process, name, given, key):
    entries = state.setdefault("entries", [])
    if name == "remove":
        return entries.pop(0)["value"] if entries else None
    entries.append(given)
    entries.sort(key=lambda entry: entry["priority"])
    return NO_ANSWER


def sorted_map(state, process, name, given, key):
    if name == "scan":
        return [[k, value] for k, value in sorted(state.items())][:given["limit"]]
    if name == "get":
        return state.get(key)
    found = key in state
    state.pop(key, None)
    if name == "delete":
        return found
    state[key] = given["value"]
    return NO_ANSWER


def promise(state, process, name, given, key):
    if name == "read":
        return state or None
    if name == "create":
        if state:
            return "exists"
        state["status"] = "pending"
    elif state.get("status") != "pending":
        return "settled" if state else "missing"
    else:
        state.update(status="resolved", value=given["value"])
    return "ok"


def etcd(state, process, name, given, key):
    keys = state.setdefault("keys", {})
    revision = state.setdefault("revision", 1)
    if name == "range":
        found = [keys[given["from"]]] if given["from"] in keys else []
        return {"revision": revision, "count": len(found), "kvs": found}
    put = given["on_success"][0]
    state["revision"] += 1
    keys[put["key"]] = {"key": put["key"], "value": put["value"], "revision": revision + 1}
    return {"revision": revision + 1, "succeeded": True, "results": [{}]}


class Object(NamedTuple):
    name: str
    server: Callable
    requests: Callable  # (a function that draws a value, a Random) -> [(operation name, arguments)]
    built_in: bool = False
    one_state: bool = False  # all keys share a state
    keyed: bool = True
    strings: bool = False  # values are strings
    initial: Any = None


def plain(*names):
    """Requests whose only argument is a value; a name that ends in ? has none."""
    return lambda value, _: [(name[:-1], {}) if name.endswith("?") else (name, {"value": value()}) for name in names]


def amounts(_, random):
    return [("add", {"value": random.randint(1, 2)}), ("read", {})]


OBJECTS = [
    Object("register", register, lambda value, random: plain("write", "write", "read?", "read?", "read?", "delete?")(value, random)
           + [("cas", {"expected": value(), "value": value()})], built_in=True),
    Object("counter", counter, amounts, built_in=True),
    Object("set", members, plain("add", "add", "remove", "contains", "read?", "read?"), built_in=True),
    Object("queue", sequence, plain("enqueue", "dequeue?"), built_in=True),
    Object("stack", sequence, plain("push", "pop?"), built_in=True),
    Object("list", sequence, plain("append", "read?"), built_in=True),
    Object("mutex", mutex, plain("acquire?", "release?"), built_in=True),
    Object("text", text, plain("write", "append", "read?", "read?"), built_in=True, strings=True),
    Object("bank", bank, lambda _, random: [("read", {})] + [("transfer", {"value": {"from": a, "to": 1 - a, "amount": 1}}) for a in (0, 1)],
           one_state=True, keyed=False, initial={"0": 2, "1": 1}),
    Object("etcd", etcd, lambda value, _: [("range", {"from": value()}),
                                           ("txn", {"compare": [], "on_success": [{"op": "put", "key": value(), "value": value()}], "on_failure": []})],
           one_state=True, keyed=False, strings=True),
    Object("ids", ids, plain("generate?"), one_state=True, keyed=False),
    Object("lease", lease, plain("acquire?", "release?")),
    Object("log", log, lambda value, random: [("append", {"value": value()}), ("read", {"offset": random.randint(0, 1)}), ("tail", {})]),
    Object("priority-queue", priority_queue, lambda value, random: [("insert", {"value": value(), "priority": random.randint(1, 3)}), ("remove", {})]),
    Object("promise", promise, plain("create?", "resolve", "read?")),
    Object("reentrant-mutex", reentrant_mutex, plain("acquire?", "release?")),
    Object("semaphore", semaphore, plain("acquire?", "release?"), initial=2),
    Object("sorted-map", sorted_map, lambda value, random: plain("put", "put", "get?", "delete?")(value, random) + [("scan", {"limit": random.randint(1, 2)})],
           one_state=True, strings=True),
    Object("tally", tally, amounts),
    Object("versioned-register", versioned_register,
           lambda value, random: [("put", {"value": value(), "if_version": random.choice([None, None, 0, 1])}), ("get", {})]),
]
