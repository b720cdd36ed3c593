"""A Maelstrom node for gallery_test.cpp. It is correct on one node, but for the flaw that its argument names."""
import json
import sys

flaw = sys.argv[1]
values, messages = {}, []


def step(function, key, value):
    if function == "r":
        return [function, key, None if flaw == "reads-null" else values.get(key)]
    values[key] = value
    return [function, key, value]


def reply_to(body, count):
    name = body["type"]
    if name in ("init", "topology"):
        return {}
    if flaw == "goes-silent" and count > 120 or flaw == f"ignores-{name}":
        return None
    if flaw == f"refuses-{name}" or flaw == "refuses-long-transactions" and len(body["txn"]) > 1:
        return {"type": "error", "code": 11}
    if flaw == "turns-read-only" and count > 60 and name == "broadcast":
        return {"type": "error", "code": 11}
    if name == "txn":
        return {"txn": [step(*one) for one in body["txn"]]}
    if name == "broadcast":
        messages.append(body["message"])
    elif name == "generate":
        return {"id": count}
    elif "key" not in body:
        return {"messages": messages}
    elif name != "write" and body["key"] not in values:
        return {"type": "error", "code": 20}
    elif name == "read":
        return {"value": values[body["key"]]}
    elif name == "cas" and values[body["key"]] != body["from"]:
        return {"type": "error", "code": 22}
    else:
        values[body["key"]] = body.get("value", body.get("to"))
    return {}


for count, line in enumerate(sys.stdin):
    message = json.loads(line)
    request = message["body"]
    if (answer := reply_to(request, count)) is not None:
        answer = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"], **answer}
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": answer}), flush=True)
