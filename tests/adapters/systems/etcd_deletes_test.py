"""Records puts, gets and deletes of a real etcd, and checks the log with each field that docs/version-order.md lists for it.

usage: etcd_deletes_test.py CLIO
"""
import base64
import concurrent.futures
import csv
import http.client
import json
import random
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

CLIO = sys.argv.pop(1)
CLIENTS, OPERATIONS = 4, 150
COLUMNS = ["client", "op", "key", "value", "start", "end", "header_revision", "mod_revision", "counter"]
TARGETS = {"put": "put", "get": "range", "delete": "deleterange"}


def free_url():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return f"http://127.0.0.1:{listener.getsockname()[1]}"


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def run_client(url, client):
    dice, connection, rows = random.Random(client), http.client.HTTPConnection(url.removeprefix("http://"), timeout=60), []
    for _ in range(OPERATIONS):
        row = {"client": client, "op": dice.choice(["put", "get", "get", "delete"]), "key": dice.choice("xy")}
        request = {"key": encoded(row["key"])}
        if row["op"] == "put":
            row["value"] = dice.choice(["on", "off"])
            request["value"] = encoded(row["value"])
        row["start"] = time.monotonic_ns()
        connection.request("POST", "/v3/kv/" + TARGETS[row["op"]], json.dumps(request))
        response = json.load(connection.getresponse())
        row["end"] = time.monotonic_ns()
        row["header_revision"] = response["header"]["revision"]
        for found in response.get("kvs", []):
            row.update(value=base64.b64decode(found["value"]).decode(), mod_revision=found["mod_revision"], counter=found["version"])
        rows.append(row)
    connection.close()
    return rows


def record(folder):
    url, peer = free_url(), free_url()
    command = ["timeout", "120", "etcd", "--data-dir", folder, "--listen-client-urls", url, "--advertise-client-urls", url,
               "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", f"default={peer}"]
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as etcd:
        try:
            next(line for line in etcd.stderr if "serving" in line and "client" in line)
            with concurrent.futures.ThreadPoolExecutor(CLIENTS) as pool:
                return [row for rows in pool.map(run_client, [url] * CLIENTS, range(CLIENTS)) for row in rows]
        finally:
            etcd.terminate()


@unittest.skipUnless(shutil.which("etcd"), "there is no etcd")
class EtcdWithDeletes(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp()
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        cls.rows = record(cls.folder)

    def check(self, mapping, rows):
        log = Path(self.folder, "log.csv")
        with log.open("w", newline="") as file:
            writer = csv.DictWriter(file, COLUMNS)
            writer.writeheader()
            writer.writerows(rows)
        command = [CLIO, "check", "-m", "linearizable", "--version-order", "--columns", mapping, log]
        done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        return done.returncode, done.stdout

    def test_the_revisions_satisfy_linearizable(self):
        for mapping in ("version=header_revision", "version=mod_revision", "write.version=header_revision,read.version=mod_revision"):
            status, output = self.check(mapping, self.rows)
            self.assertEqual(status, 0, output)

    def test_the_counter_of_a_key_is_rejected(self):
        status, output = self.check("version=counter", self.rows)
        self.assertEqual(status, 2, output)
        self.assertIn("mod_revision", output)

    def test_a_stale_read_is_found(self):
        first = next(row for row in self.rows if row["op"] == "put")
        end = max(row["end"] for row in self.rows)
        status, output = self.check("version=header_revision", [*self.rows, {**first, "op": "get", "start": end + 1, "end": end + 2}])
        self.assertEqual(status, 1, output)


if __name__ == "__main__":
    unittest.main(verbosity=2)
