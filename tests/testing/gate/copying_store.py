"""A store of lists for the tests of rounds, whose nodes talk over UDP. It imports little, so that it starts fast.

    python3 -S copying_store.py server ID PORTS [early] [mute] [beats]
    python3 -S copying_store.py client PORTS

n0 orders all appends, and answers once another node has a copy. Reads go to n0 too. With the flaw `early` it answers at once, and reads go
to n1. With `mute` it does not say that it leads. With `beats` it sends heartbeats.
"""
import _socket
import sys

role, flaws = sys.argv[1], sys.argv[3:]
ports = [int(port) for port in sys.argv[3 if role == "server" else 2].split(",")]
door = _socket.socket(_socket.AF_INET, _socket.SOCK_DGRAM)


def send(port, *words):
    door.sendto(" ".join(map(str, words)).encode(), ("127.0.0.1", port))


def receive():
    data, (_, port) = door.recvfrom(65536)
    return port, data.decode().split()


def serve(node):
    door.bind(("127.0.0.1", ports[node]))
    log, copied, waiting = [], 0, {}
    if node == 0 and "mute" not in flaws:
        print("became leader", flush=True)
    if node == 0 and "beats" in flaws:
        door.settimeout(0.05)
    while True:
        try:
            port, (what, *rest) = receive()
        except TimeoutError:
            for other in ports[1:]:
                send(other, "copy", *log)
            continue
        if what == "append":
            log.append(rest[1])
            waiting[len(log)] = port, rest[0]
            for other in ports[1:]:
                send(other, "copy", *log)
        elif what == "copy":
            log = max(log, rest, key=len)
            copied = len(log)
            send(port, "copied", copied)
        elif what == "copied":
            copied = max(copied, int(rest[0]))
        else:
            send(port, rest[0], *(entry.split("=")[1] for entry in log[:copied] if entry.startswith(rest[1] + "=")))
        for length in [length for length in waiting if length <= copied or "early" in flaws]:
            send(*waiting.pop(length))


def member(line, name):
    return line.partition(f'"{name}":')[2].replace("}", ",").split(",")[0].strip('"')


def ask(line):
    number, key, op = member(line, "id"), member(line, "key"), member(line, "op")
    if op == "append":
        send(ports[0], op, number, key + "=" + member(line, "value"))
    elif op == "read":
        send(ports[1 if "early" in flaws else 0], op, number, key)
    else:
        return '"status":"ok"' if op == "ready" else '"status":"fail"'
    try:
        while (words := receive()[1])[0] != number:
            pass
    except TimeoutError:
        return '"status":"unknown"'
    return '"status":"ok"' + (f',"value":[{",".join(words[1:])}]' if op == "read" else "")


if role == "server":
    serve(int(sys.argv[2]))
door.settimeout(0.2)
for request in sys.stdin:
    print(f'{{"id":{member(request, "id")},{ask(request)}}}', flush=True)
