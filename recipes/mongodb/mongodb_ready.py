# Forms the replica set, with short timeouts. Then it waits until a write has reached every member.
#     mongodb_ready.py ADDRESSES
import sys
import time

import pymongo  # type: ignore[import-not-found]

ADDRESSES = sys.argv[1].split(",")
SETTINGS = {"electionTimeoutMillis": 1000, "heartbeatIntervalMillis": 250, "catchUpTimeoutMillis": 500}
nodes = [pymongo.MongoClient(address, directConnection=True, w=len(ADDRESSES), wtimeoutms=5000) for address in ADDRESSES]

while True:
    try:
        states = [node.admin.command("isMaster") for node in nodes]
        primaries = [node for node, state in zip(nodes, states) if state["ismaster"]]
        if not any("setName" in state for state in states):
            members = [{"_id": number, "host": address} for number, address in enumerate(ADDRESSES)]
            nodes[0].admin.command("replSetInitiate", {"_id": "rs", "members": members, "settings": SETTINGS})
        elif len(primaries) == 1 and all(state["ismaster"] or state["secondary"] for state in states):
            primaries[0].clio.lists.update_one({"_id": "ready"}, {"$inc": {"times": 1}}, upsert=True)
            break
    except pymongo.errors.PyMongoError as error:
        print(error)
    time.sleep(0.25)
