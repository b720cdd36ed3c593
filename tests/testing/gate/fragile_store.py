"""Stores for harsh_machine_test.cpp. Each keeps its registers in another way, and has a bug that only one kind of fault shows.

    python3 -S fragile_store.py server WAY right|wrong PORTS ID FOLDER
    python3 -S fragile_store.py client PORTS

Node 0 keeps the data, and the others forward requests to it. A register that holds 0 is empty.
"""
import _socket
import contextlib
import mmap
import os
import struct
import sys
import zlib

KEYS = 4
NUMBER = struct.Struct("q")
RECORD = struct.Struct("qqI")


def opened(name, size=0):
    file = os.open(name, os.O_RDWR | os.O_CREAT)
    if os.fstat(file).st_size < size:
        os.ftruncate(file, size)
        os.fsync(file)
    return file


def number_at(file, offset):
    return NUMBER.unpack(os.pread(file, NUMBER.size, offset))[0]


def checksum_of(key, value):
    return zlib.crc32(NUMBER.pack(key) + NUMBER.pack(value))


def sync_folder():
    folder = os.open(".", os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


class Slots:
    """A file for each key. The bugs: it does not sync what it finds after a kill, or it syncs again after a sync has failed."""

    def __init__(self):
        self.files = [opened(str(key), NUMBER.size) for key in range(KEYS)]
        if RIGHT or WAY != "sync-in-recovery":
            for key in range(KEYS):  # a sync alone would miss what an earlier sync has failed to write
                self.write(key, self.read(key))

    def read(self, key):
        return number_at(self.files[key], 0)

    def write(self, key, value):
        os.pwrite(self.files[key], NUMBER.pack(value), 0)
        try:
            os.fsync(self.files[key])
        except OSError:
            if not RIGHT:
                return os.fsync(self.files[key])
            while True:  # the page counts as clean now, so it must be written again
                with contextlib.suppress(OSError):
                    return self.write(key, value)


class Pointers:
    """A value goes to a new sector, and then the key's sector points to it. The bug: there is no sync between the two."""

    def __init__(self):
        self.file = opened("pages", 512 * 1000)
        os.fsync(self.file)

    def read(self, key):
        return number_at(self.file, 512 * (KEYS + number_at(self.file, 512 * key)))

    def write(self, key, value):
        os.pwrite(self.file, NUMBER.pack(value), 512 * (KEYS + value))
        if RIGHT:
            os.fsync(self.file)
        os.pwrite(self.file, NUMBER.pack(value), 512 * key)
        os.fsync(self.file)


class Log:
    """The bugs: it takes zeros or garbage at the end for a record, it skips a damaged one, or it ignores a full disk."""

    def __init__(self):
        self.file, self.values, self.end = opened("log"), {}, 0
        data = os.read(self.file, 1 << 20)
        for key, value, checksum in RECORD.iter_unpack(data[:len(data) - len(data) % RECORD.size]):
            trusted = not RIGHT and {"zeros": not any((key, value, checksum)), "garbage": any((key, value, checksum))}.get(WAY)
            if checksum == checksum_of(key, value) or trusted:
                self.values[key % KEYS] = value
            elif WAY == "damage" and RIGHT:
                sys.exit("the log is damaged")
            elif WAY == "refusal" and RIGHT:
                self.read = self.write = self.refuse
                return
            else:
                break
            self.end += RECORD.size
        os.ftruncate(self.file, self.end)
        os.fsync(self.file)

    def refuse(self, *_):
        raise OSError("the log is damaged")

    def read(self, key):
        return self.values.get(key, 0)

    def write(self, key, value):
        written = 0
        with contextlib.suppress(OSError):
            written = os.pwrite(self.file, RECORD.pack(key, value, checksum_of(key, value)), self.end)
        if written < RECORD.size and (RIGHT or WAY != "no-room"):
            sys.exit("the log cannot be written")
        os.fsync(self.file)
        self.values[key], self.end = value, self.end + written


class Names:
    """A value is the name of an empty file; of several, the oldest counts. The bugs: a creation, rename or removal is not synced."""

    def __init__(self):
        for key in range(KEYS):
            for name in self.names(key)[1:]:
                os.unlink(name)
        sync_folder()

    def names(self, key):
        return sorted(name for name in os.listdir() if name.startswith(f"{key}-"))

    def read(self, key):
        return int(self.names(key)[0].split("-")[2]) if self.names(key) else 0

    def write(self, key, value):
        old = self.names(key)
        name = f"{key}-{int(old[0].split('-')[1]) + 1 if old else 0:06}-{value}"
        if WAY == "rename" and old:
            os.rename(old.pop(), name)
        else:
            os.close(opened(name))
        if RIGHT or WAY == "delete" or (WAY == "rename" and name.split("-")[1] == "000000"):
            sync_folder()
        for stale in old:
            if WAY == "create":
                sync_folder()
            os.unlink(stale)
            if RIGHT or WAY == "create":
                sync_folder()


class Mapped:
    """The bug: there is no msync."""

    def __init__(self):
        self.memory = mmap.mmap(opened("memory", 4096), 4096)
        self.memory.flush()

    def read(self, key):
        return NUMBER.unpack_from(self.memory, NUMBER.size * key)[0]

    def write(self, key, value):
        NUMBER.pack_into(self.memory, NUMBER.size * key, value)
        if RIGHT:
            self.memory.flush()


class Sqlite:
    """SQLite in WAL mode. The bug: with synchronous=NORMAL, a commit is not synced."""

    def __init__(self):
        import sqlite3
        self.db = sqlite3.connect("db", isolation_level=None)
        self.db.executescript(f"""pragma journal_mode=WAL; pragma synchronous={"FULL" if RIGHT else "NORMAL"}; pragma wal_autocheckpoint=8;
                                  create table if not exists registers (key integer primary key, value integer)""")
        os.sync()

    def read(self, key):
        return self.db.execute("select coalesce(max(value), 0) from registers where key = ?", [key]).fetchone()[0]

    def write(self, key, value):
        self.db.execute("replace into registers values (?, ?)", [key, value])


def receive(connection, whole=True):
    line = connection.recv(100)
    while whole and line and not line.endswith(b"\n"):
        line = line + more if (more := connection.recv(100)) else b""
    return line


def call(port, request, timeout):
    connection = _socket.socket()
    connection.settimeout(timeout)
    answer = b""
    with contextlib.suppress(OSError):
        connection.connect(("127.0.0.1", port))
        connection.sendall(request)
        answer = receive(connection)
    connection.close()
    return answer


def serve(ports, node):
    kinds = {"barrier": Pointers, "msync": Mapped, "sqlite": Sqlite, **dict.fromkeys(["zeros", "garbage", "damage", "refusal", "no-room"], Log),
             **dict.fromkeys(["create", "rename", "delete"], Names)}
    store = kinds.get(WAY, Slots)() if node == 0 else None
    listener = _socket.socket()
    listener.setsockopt(_socket.SOL_SOCKET, _socket.SO_REUSEADDR, 1)
    listener.bind(("127.0.0.1", ports[node]))
    listener.listen(100)
    while True:
        connection = _socket.socket(fileno=listener._accept()[0])
        connection.settimeout(0.03)
        with contextlib.suppress(OSError, ValueError):
            request = receive(connection, whole=RIGHT or WAY != "one-recv")
            if store is None:
                connection.sendall(call(ports[0], request, 0.03 if RIGHT else None))
            else:
                key, value = (int(word) for word in request.split())
                if value != 0:
                    store.write(key, value)
                connection.sendall(b"%d\n" % store.read(key))
        connection.close()


def ask(ports):
    import json
    port = ports[int(os.environ["CLIO_SESSION"]) % len(ports)]
    for line in sys.stdin:
        request = json.loads(line)
        answer = call(port, b"%s %d\n" % (request["key"][1:].encode(), request.get("value", 0)), 0.05)
        told = {"status": "unknown"} if not answer else {"status": "ok"}
        if answer and request["op"] == "read":
            told["value"] = int(answer) or None
        print(json.dumps({"id": request["id"], **told}), flush=True)


if sys.argv[1] == "client":
    ask([int(port) for port in sys.argv[2].split(",")])
else:
    WAY, RIGHT = sys.argv[2], sys.argv[3] == "right"
    os.chdir(sys.argv[6])
    serve([int(port) for port in sys.argv[4].split(",")], int(sys.argv[5]))
