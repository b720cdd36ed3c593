# A small store with threads (see client.py). It logs what would differ between two real runs.
#     python3 store.py ID FOLDER PORT,PORT,...
import contextlib
import os
import random
import socket
import sys
import threading
import time

node, folder, ports = int(sys.argv[1]), sys.argv[2], [int(port) for port in sys.argv[3].split(",")]
disk = open(os.path.join(folder, "log"), "a+")
disk.seek(0)
registers = dict(line.split() for line in disk if line.endswith("\n") and len(line.split()) == 2)
lock = threading.Lock()


def log(*words):
    print(time.time(), time.monotonic(), time.process_time(), os.getpid(), threading.get_native_id(), *words, flush=True)


def serve(connection):
    with connection, contextlib.suppress(OSError):
        for line in connection.makefile():
            words = line.split()
            with lock:
                if len(words) == 3 and registers.get(words[1]) != words[2]:
                    registers[words[1]] = words[2]
                    print(*words[1:], file=disk, flush=True)
                    if random.random() < 0.5:
                        os.fsync(disk)
                    log(*words, connection.getpeername(), os.fstat(disk.fileno()).st_mtime_ns)
            if words[0] != "copy":
                connection.sendall(b"ok\n" if words[0] == "put" else registers.get(words[1], "null").encode() + b"\n")


def replicate(port):
    while True:
        with contextlib.suppress(OSError), socket.create_connection(("localhost", port), timeout=1) as backup:
            while True:
                backup.sendall("".join(f"copy {key} {registers[key]}\n" for key in set(registers)).encode())  # in the order of their hashes
                time.sleep(random.uniform(0.05, 0.15))
        time.sleep(0.2)


log("starts", os.getppid(), os.getcwd(), __file__, os.stat(__file__), os.listdir(folder), os.urandom(8).hex(), hash("x"), id(lock), os.cpu_count())
listener = socket.create_server(("localhost", ports[node]))
for port in ports[1:] if node == 0 else []:
    threading.Thread(target=replicate, args=[port]).start()
while True:
    threading.Thread(target=serve, args=[listener.accept()[0]]).start()
