"""The client. It begins at one node, follows redirects, and moves on after an error.

    client.py SESSION ADDRESS,ADDRESS,... [no-lists]
"""
import json
import sys

from clio_client import Connection, Refused, Unknown, serve

NODES = sys.argv[2].split(",")
at = int(sys.argv[1]) % len(NODES)


class Client:
    server = None

    def write(self, key, value):
        self.ask(op="write", key=key, value=value)

    def read(self, key):
        return self.ask(op="read", key=key)["value"]

    def ask(self, **request):
        for _ in NODES:
            try:
                self.server = self.server or Connection(NODES[at])
            except OSError as error:
                why = str(error)
                self.close()
                continue
            self.server.send(json.dumps({"type": "request", **request}) + "\n")
            answer = json.loads(self.server.line())
            if "error" in answer:
                raise Unknown(answer["error"])
            if "refused" not in answer:
                return answer
            why = answer["refused"]
            if answer["try"] == at:
                break
            self.close(answer["try"])
        raise Refused(why)

    def close(self, then=None):
        global at
        at = (at + 1) % len(NODES) if then is None else then
        server, self.server = self.server, None
        if server:
            server.close()


class ListClient(Client):
    def append(self, key, value):
        self.ask(op="append", key=key, value=value)

    def read_list(self, key):
        return self.read(key) or []


serve(Client if sys.argv[3:] == ["no-lists"] else ListClient)
