# A store of registers and lists on PySyncObj. A request is a JSON array on one line, and reads also go through the log.
#     pysyncobj_node.py PORT PEER_ADDRESS PEER_ADDRESSES FOLDER LOG_ENTRIES    it compacts a log of more than LOG_ENTRIES
import contextlib
import json
import os
import socketserver
import sys
import threading
from typing import Any, Dict

from pysyncobj import SyncObj, SyncObjConf, SyncObjConsumer, SyncObjException, replicated  # type: ignore


def log(line: str) -> None:
    os.write(1, f"{line}\n".encode())


class Table(SyncObjConsumer):  # type: ignore
    def __init__(self) -> None:
        super().__init__()
        self.values: Dict[str, Any] = {}  # snapshots hold the members that are set after super().__init__()

    @replicated  # type: ignore
    def apply(self, operation: str, key: str, *values: Any) -> Any:
        log(f"entry {raft.raftLastApplied + 1} is {operation} {key} {json.dumps(values)}")
        old = self.values.get(key)
        if operation == "read":
            return old
        if operation == "cas" and old != values[0]:
            return False
        self.values[key] = (old or []) + [values[0]] if operation == "append" else values[-1]
        return True


class Requests(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):
            for line in self.rfile:
                if not line.endswith(b"\n"):
                    return
                try:
                    reply = {"result": table.apply(*json.loads(line), sync=True, timeout=2)}
                except SyncObjException as error:
                    reply = {"error": error.errorCode}
                self.wfile.write(f"{json.dumps(reply)}\n".encode())


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 64


def log_leader(*_: int) -> None:
    if raft._isLeader():
        log(f"leads term {raft._getTerm()}")


port, address, addresses, folder, log_entries = sys.argv[1:]
table = Table()
raft = SyncObj(address, addresses.split(","), consumers=[table], conf=SyncObjConf(
    journalFile=f"{folder}/journal", fullDumpFile=f"{folder}/snapshot", logCompactionMinEntries=int(log_entries),
    onStateChanged=log_leader, autoTick=False))
threading.Thread(target=Server(("127.0.0.1", int(port)), Requests).serve_forever, args=(None,), daemon=True).start()
commit_index = 0
while True:
    raft.doTick(raft.conf.autoTickPeriod)
    if raft.raftCommitIndex != commit_index:
        commit_index = raft.raftCommitIndex
        log(f"commit index {commit_index}")
