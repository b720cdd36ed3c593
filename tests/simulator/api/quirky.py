"""A small HTTP store with one quirk of real stores, for quirks_test.py.

    quirky.py QUIRK ID PORTS     serves PUT /KEY with the value as its body, and GET /KEY, on 127.0.0.1 for at most an hour
    quirky.py ask PORT KEY [VALUE]     is its client program
"""
import json
import os
import socket
import sys
import threading
import time

data, last_sequence = {}, {}


def ask(port, key, value=""):
    with socket.create_connection(("127.0.0.1", int(port)), 1) as link:
        link.sendall(f"{'PUT' if value else 'GET'} /{key} HTTP/1.1\r\nContent-Length: {len(value)}\r\n\r\n{value}".encode())
        head, _, body = link.makefile().read().partition("\n\n")
        return int(head.split()[1]), body


def usual(key, value, acknowledgement="saved"):
    if value:
        data[key] = value
        return 200, acknowledgement
    return (200, data[key]) if key in data else (404, "no such key")


def respond(quirk, node, ports, key, value):
    """Returns the status, the body and optionally a header."""
    if quirk == "drops" and node > 0:
        return (200, '{"ok":true,"role":"follower"}') if value else (503, "ask the leader")
    if quirk == "drops":
        return usual(key, value, '{"ok":true,"role":"leader"}')
    if quirk == "forwards" and node > 0:
        return *ask(ports[0], key, value), "Via: follower\r\n"
    if quirk == "lags" and node > 0:
        return (421, "not the primary") if value else usual(key, "")
    if quirk == "deduplicates" and value:
        client, sequence, value = value.split()
        if int(sequence) <= last_sequence.get(client, 0):
            return 200, "saved"
        last_sequence[client] = int(sequence)
    if quirk == "lists" and not value:
        return 200, json.dumps({"kv": data})
    if quirk == "never-missing" and not value and key not in data:
        raise OSError
    return usual(key, value)


def converse(link, quirk, node, ports):
    with link, link.makefile("rb") as stream:
        lines = [stream.readline()]
        while lines[-1].strip():
            lines.append(stream.readline())
        length = sum(int(line[15:]) for line in lines if line.startswith(b"Content-Length:"))
        value = stream.read(length).decode()
        if not lines[-1] or len(value) < length:
            return
        status, body, *header = respond(quirk, node, ports, lines[0].split()[1].decode()[1:], value)
        link.sendall(f"HTTP/1.1 {status} -\r\n{''.join(header)}Content-Length: {len(body)}\r\n\r\n{body}".encode())
        while quirk == "spins":
            link.recv(99)


def serve(quirk, node, ports):
    threading.Thread(target=lambda: (time.sleep(3600), os._exit(0)), daemon=True).start()
    listener = socket.create_server(("127.0.0.1", int(ports[node])))
    while True:
        arguments = (listener.accept()[0], quirk, node, ports)
        try:
            threading.Thread(target=converse, args=arguments).start() if quirk == "spins" else converse(*arguments)
        except OSError:
            pass


if sys.argv[1] == "ask":
    code, text = ask(*sys.argv[2:])
    print(text)
    sys.exit(code != 200)
serve(sys.argv[1], int(sys.argv[2]), sys.argv[3].split(","))
