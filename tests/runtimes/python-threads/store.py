import os
import random
import re
import sys
import threading
import uuid

data = dict(re.findall(r"\[(\S+) ([0-9]+)\]", open(sys.argv[2], encoding="latin1").read()))
log, turn = open(sys.argv[2], "ab", 0), threading.Lock()
os.fsync(log)
print("random", uuid.uuid4(), random.random(), hash("a"), flush=True)


def ask(key, value):
    with turn:
        if value:
            log.write(f"[{key} {value}]\n".encode())
            os.fsync(log)
            data[key] = value
        return f"<{data.get(key, '')}>".encode()
