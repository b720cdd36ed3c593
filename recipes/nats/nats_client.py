# A client for a key-value bucket of NATS JetStream.
#     nats_client.py ADDRESS leader         reads at the stream's leader
#     nats_client.py ADDRESS direct         reads at any replica, as the official clients do
#     nats_client.py ADDRESS ready NODES    makes the bucket, and succeeds once it has a leader and a current majority
import base64
import json
import os
import signal
import sys
from typing import Any, List, Tuple

from clio_client import Connection, Refused, Unknown, serve, value_of

NO_MESSAGE, NO_STREAM, WRONG_LAST_SEQUENCE = 10037, 10059, 10071


class Client:
    def __init__(self) -> None:
        self.server = Connection(sys.argv[1])
        self.server.line()
        self.inbox, self.count = "_INBOX." + os.urandom(8).hex(), 0
        self.server.send(f'CONNECT {{"verbose":false,"headers":true,"no_responders":true}}\r\nSUB {self.inbox}.* 1\r\n')

    def write(self, key: str, value: int) -> None:
        answer = json.loads(self.request("$KV.b." + key, str(value))[1])
        if "error" in answer:
            raise Unknown(answer["error"]["description"])

    def read(self, key: str) -> Any:
        if sys.argv[2] == "direct":
            status, body = self.request("$JS.API.DIRECT.GET.KV_b.$KV.b." + key)
            if status not in ("", "404"):
                raise Refused(status)
            return None if status else value_of(body)
        text, revision = self.latest(key)
        return value_of(text) if revision else None

    def append(self, key: str, value: int) -> None:
        """Replaces the revision that it has read. It tries again only if the leader says that the key has another revision."""
        while True:
            text, revision = self.latest(key)
            header = f"NATS/1.0\r\nNats-Expected-Last-Subject-Sequence: {revision}\r\n\r\n"
            answer = json.loads(self.request("$KV.b." + key, f"{text} {value}".lstrip(), header)[1])
            if "error" not in answer:
                return
            if answer["error"].get("err_code") != WRONG_LAST_SEQUENCE:
                raise Unknown(answer["error"]["description"])

    def read_list(self, key: str) -> List[Any]:
        found = self.read(key)
        return [] if found is None else [value_of(item) for item in str(found).split()]

    def latest(self, key: str) -> Tuple[str, int]:
        """The key's text and revision at the leader. A missing key has revision 0."""
        answer = self.api("STREAM.MSG.GET.KV_b", last_by_subj="$KV.b." + key)
        if "error" not in answer:
            return base64.b64decode(answer["message"]["data"]).decode(errors="backslashreplace"), answer["message"]["seq"]
        if answer["error"].get("err_code") != NO_MESSAGE:
            raise Refused(answer["error"]["description"])
        return "", 0

    def api(self, subject: str, **body: object) -> Any:
        return json.loads(self.request("$JS.API." + subject, json.dumps(body) if body else "")[1])

    def request(self, subject: str, body: str = "", header: str = "") -> Tuple[str, str]:
        """Returns the status in the answer's header, and its body."""
        self.count += 1
        reply = f"{self.inbox}.{self.count}"
        command = f"HPUB {subject} {reply} {len(header)}" if header else f"PUB {subject} {reply}"
        self.server.send(f"{command} {len(header + body)}\r\n{header}{body}\r\n")
        while True:
            kind, *words = self.server.line().split()
            if kind == "PING":
                self.server.send("PONG\r\n")
            if kind not in ("MSG", "HMSG"):
                continue
            data = self.server.take(int(words[-1]) + 2)[:-2]
            header_size = int(words[-2]) if kind == "HMSG" else 0
            status = data[:header_size].split("\r\n")[0][9:12]
            if words[0] == reply and status == "503":
                raise Refused("no responders")
            if words[0] == reply:
                return status, data[header_size:]


def is_ready(nodes: int) -> bool:
    signal.alarm(3)
    client = Client()
    info = client.api("STREAM.INFO.KV_b")
    if info.get("error", {}).get("err_code") == NO_STREAM:
        info = client.api("STREAM.CREATE.KV_b", name="KV_b", subjects=["$KV.b.>"], max_msgs_per_subject=1, storage="file",
                          num_replicas=nodes, allow_direct=True, discard="new")
    cluster = info.get("cluster", {})
    print(info.get("error") or cluster)
    return "leader" in cluster and sum(replica["current"] for replica in cluster.get("replicas", [])) >= nodes // 2


if sys.argv[2] == "ready":
    sys.exit(0 if is_ready(int(sys.argv[3])) else 1)
serve(Client)
