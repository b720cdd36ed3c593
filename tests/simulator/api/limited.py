"""An HTTP store for limits_test.py and secrets_test.py. It logs its arguments and each request, and keeps each key in a file.

    limited.py QUIRKS PORT FOLDER [ARGUMENT...]     serves PUT /KEY/VALUE and GET /KEY on 127.0.0.1 for at most an hour
"""
import os
import signal
import socket
import sys
import threading
import time

quirks, port, folder = sys.argv[1].split(","), int(sys.argv[2]), sys.argv[3]
has_restarted = os.path.exists(folder + "/started")
open(folder + "/started", "w").close()
writes = 0
print(*sys.argv[4:], os.environ.get("DB_PASSWORD", ""), flush=True)


def refused():
    os.mkfifo(folder + "/pipe")


def survive_refusal():
    try:
        refused()
    except OSError:
        pass


def at_sixth_write():
    if "survives" in quirks:
        survive_refusal()
    if "exits" in quirks:
        refused()
    if "thread-dies" in quirks:
        threading.Thread(target=refused).start()
    if "complains" in quirks:
        print("certificate is not yet valid", flush=True)
    if "expired" in quirks:
        print("x509: certificate has expired or is not yet valid: current time 2023-11-14T22:13:20Z is after 2020-01-01T00:00:00Z", flush=True)
    if "faults" in quirks:
        os.kill(os.getpid(), signal.SIGSEGV)
    if "gives-up" in quirks:
        sys.exit("giving up")


def respond(key, value):
    global writes
    writes += bool(value)
    if "always-survives" in quirks:
        survive_refusal()
    if value and writes == 6:
        at_sixth_write()
    if writes > 6 and "stops" in quirks:
        return 503, "unavailable"
    if writes in range(6, 12) and not value and ("long" in quirks or "long-error" in quirks):
        return 200 if "long" in quirks else 500, "x" * 20000
    if value and not ("keeps-first" in quirks and os.path.exists(f"{folder}/{key}")):
        with open(f"{folder}/new", "w") as file:
            file.write(value)
        os.rename(f"{folder}/new", f"{folder}/{key}")
    if value:
        return 200, "saved"
    return (200, open(f"{folder}/{key}").read()) if os.path.exists(f"{folder}/{key}") else (404, "no such key")


if "survives-at-start" in quirks:
    survive_refusal()
if "never-restarts" in quirks and has_restarted:
    sys.exit("corrupt log")
listener = socket.create_server(("127.0.0.1", port))
end = time.monotonic() + 3600
listener.settimeout(3600)
while time.monotonic() < end:
    with listener.accept()[0] as link:
        try:
            request = link.recv(9999).decode()
        except OSError:
            continue
        if not request:
            continue
        print(request, flush=True)
        path, _, query = request.split()[1].partition("?")
        status, body = respond(*(path.split("/") + [""])[1:3])
        body += " for " + query if "echoes" in quirks and body == "saved" else ""
        body += open("issued").read() if "issues" in quirks else ""
        if "checks" in quirks and os.environ["DB_PASSWORD"] not in request:
            status, body = 401, "denied"
        cookie = "Set-Cookie: c=fresh; Max-Age=1\r\n" if "cookie" in quirks and writes < 3 else ""
        try:
            link.sendall(f"HTTP/1.1 {status} X\r\n{cookie}Content-Length: {len(body)}\r\n\r\n{body}".encode())
        except OSError:
            pass
