"""A store with a backlog: it acknowledges each update at once, and applies one each second. It lives in its only client.

    python3 -S late_store.py OBJECT [FLAW]

Flaws: `loses` drops the second update, `doubles` applies the second once more before the last, and with `diverges` every other read
comes from an empty replica. With `result`, it responds as a script's object does.
"""
import sys
import time

kind, flaws = sys.argv[1], sys.argv[2:]
backlog, applied, free, reads = [], {}, 0, 0
updates = []
for line in sys.stdin:
    request = eval(line)  # the requests are valid Python
    while backlog and backlog[0][0] <= time.monotonic():
        update = backlog.pop(0)[1]
        for each in [*updates[1:2], update] if "doubles" in flaws and not backlog else [update]:
            applied.setdefault(each["key"], []).append(each["value"])
    values, answer = applied.get(request.get("key"), []), ""
    if "value" in request:
        updates.append(request)
        free = max(free, time.monotonic()) + 1
        if "loses" not in flaws or len(updates) != 2:
            backlog.append((free, request))
    elif request["op"] == "dequeue":
        answer = values.pop(0) if values else "null"
    elif request["op"] == "read":
        reads += 1
        answer = [] if "diverges" in flaws and reads % 2 else values
        if kind == "register":
            answer = values[-1] if values else "null"
        elif kind == "counter":
            answer = sum(values)
        elif kind == "text":
            answer = '"' + "".join(values) + '"'
    value = "" if answer == "" else f', "{"result" if "result" in flaws else "value"}": {answer}'
    print(f'{{"id": {request["id"]}, "status": "ok"{value}}}', flush=True)
