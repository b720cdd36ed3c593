"""Listens on 127.0.0.1, runs a command with the port in place of {port}, and ends it once it connects. Fails if it does not connect."""
import select
import socket
import subprocess
import sys
import time

with socket.create_server(("127.0.0.1", 0)) as listener:
    port = str(listener.getsockname()[1])
    with subprocess.Popen([word.replace("{port}", port) for word in sys.argv[1:]]) as command:
        deadline = time.monotonic() + 60
        connected = ended = False
        while not connected and not ended and time.monotonic() < deadline:
            ended = command.poll() is not None  # first, so that a connection just before the end is seen
            connected = bool(select.select([listener], [], [], 0.1)[0])
        command.kill()
sys.exit(0 if connected else 1)
