#!/usr/bin/python3 -S
"""A causally convergent store for the lin-kv workload, in memory: vector clocks, and the last writer wins.

    causal.py [off-by-one]

Each node answers from its own copy. It sends its writes to the other nodes, and repeats them until they are acknowledged.
off-by-one: BUG. A node applies a write although the newest write that it depends on is missing.
"""
import json
import os
import select
import sys
import time

SLACK = 1 if "off-by-one" in sys.argv else 0
RESEND_SECONDS = 0.5

me, peers = None, []
applied = {}  # for each node, the number of its writes that this node has applied
data, own_writes, acknowledged, pending = {}, [], {}, {}


def send(dest, **body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def apply(write):
    applied[write["origin"]] += 1
    stamp = (sum(write["after"].values()), write["origin"])
    if write["key"] not in data or data[write["key"]][0] < stamp:
        data[write["key"]] = (stamp, write["value"])


def next_ready():
    for origin, count in applied.items():
        write = pending.get((origin, count))
        if write and all(applied[node] + SLACK >= needed for node, needed in write["after"].items()):
            return pending.pop((origin, count))
    return None


def handle(src, body):
    global me, peers
    kind, request = body["type"], body.get("msg_id")
    if kind == "init":
        me = body["node_id"]
        peers = [node for node in body["node_ids"] if node != me]
        applied.update(dict.fromkeys(body["node_ids"], 0))
        acknowledged.update(dict.fromkeys(peers, 0))
        send(src, type="init_ok", in_reply_to=request)
    elif kind == "read" and body["key"] in data:
        send(src, type="read_ok", in_reply_to=request, value=data[body["key"]][1])
    elif kind == "read":
        send(src, type="error", in_reply_to=request, code=20)
    elif kind == "write":
        write = {"origin": me, "after": dict(applied), "key": body["key"], "value": body["value"]}
        own_writes.append(write)
        apply(write)
        for peer in peers:
            send(peer, type="replicate", writes=[write])
        send(src, type="write_ok", in_reply_to=request)
    elif kind == "replicate":
        pending.update({(src, write["after"][src]): write for write in body["writes"] if write["after"][src] >= applied[src]})
        while write := next_ready():
            apply(write)
        send(src, type="applied", count=applied[src])
    elif kind == "applied":
        acknowledged[src] = max(acknowledged[src], body["count"])
    else:
        send(src, type="error", in_reply_to=request, code=10)


unread, resend_at = b"", 0.0
while True:
    if select.select([0], [], [], RESEND_SECONDS)[0]:
        chunk = os.read(0, 65536)
        if not chunk:
            break
        *lines, unread = (unread + chunk).split(b"\n")
        for message in map(json.loads, lines):
            handle(message["src"], message["body"])
    if time.monotonic() >= resend_at:
        resend_at = time.monotonic() + RESEND_SECONDS
        for peer, count in acknowledged.items():
            if count < len(own_writes):
                send(peer, type="replicate", writes=own_writes[count:])
