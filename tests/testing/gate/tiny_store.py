"""A store of one node for the gate's tests. It imports little, so that it starts fast.

    python3 -S tiny_store.py server PORT FOLDER [FLAW...]
    python3 -S tiny_store.py client PORT

Flaws: `forgets` keeps nothing on disk, `no-fsync` does not sync it, `counts` logs a counter that it keeps outside its folder,
`exits` ends when it is asked to write k1, `sigio` asks for a signal that the simulator never sends,
`hangs` listens after a restart but serves nobody, `slow` does so for 20 s, `damaged` cannot read the keys after k0 once it has restarted,
`ignores` forgets each write as soon as it has answered, and `read-only` closes the connection instead of writing.
"""
import _socket
import fcntl
import os
import sys
import time

role, port, flaws = sys.argv[1], int(sys.argv[2]), sys.argv[4:]


def count():
    with open("counter", "a") as counter:
        counter.write("x")
        print("run", counter.tell(), flush=True)


def serve():
    disk = open("/dev/null" if "forgets" in flaws else os.path.join(sys.argv[3], "log"), "a+", encoding="latin-1")
    os.fsync(os.open(sys.argv[3], os.O_RDONLY))
    disk.seek(0)
    registers = dict(line.split() for line in disk if line.endswith("\n") and len(line.split()) == 2 and line.split()[1].isdecimal())
    if disk.tell() > 0:
        print(" torn", file=disk, flush=True)  # ends what a power failure has left of a line
    listener = _socket.socket()
    if "sigio" in flaws:
        fcntl.fcntl(listener, fcntl.F_SETFL, os.O_ASYNC)
    listener.setsockopt(_socket.SOL_SOCKET, _socket.SO_REUSEADDR, 1)
    listener.bind(("127.0.0.1", port))
    listener.listen()
    print("listening", *flaws, flush=True)
    if registers and ("hangs" in flaws or "slow" in flaws):
        time.sleep(20 if "slow" in flaws else 1e6)
    damaged = set(registers) - {"k0"} if "damaged" in flaws else set()
    while True:
        connection = _socket.socket(fileno=listener._accept()[0])
        try:
            words = connection.recv(100).decode().split()
            if words and words[0] in damaged:
                print("error: bad checksum in", words[0], flush=True)
                words = []
            if len(words) == 2 and "read-only" in flaws:
                words = []
            if len(words) == 2:
                if "exits" in flaws and words[0] == "k1":
                    sys.exit("cannot write k1")
                if "counts" in flaws and not registers:
                    count()
                registers[words[0]] = words[1]
                print(*words, file=disk, flush=True)
                if "no-fsync" not in flaws and "forgets" not in flaws:
                    os.fsync(disk)
            if words:
                connection.sendall(registers.get(words[0], "null").encode())
            if "ignores" in flaws:
                registers.clear()
        except OSError:
            pass
        connection.close()


def ask():
    for line in sys.stdin:
        request = eval(line)  # the requests of reads and writes are valid Python
        status, value = "fail", b""
        connection = _socket.socket()
        connection.settimeout(0.5)
        try:
            connection.connect(("127.0.0.1", port))
            status = "unknown"
            connection.sendall(f"{request['key']} {request.get('value', '')}".encode())
            value = connection.recv(100)
        except OSError:
            pass
        connection.close()
        read = f', "value": {value.decode()}' if value and request["op"] == "read" else ""
        print(f'{{"id": {request["id"]}, "status": "{"ok" if value else status}"{read}}}', flush=True)


serve() if role == "server" else ask()
