"""Four small systems with Compose files. examples/NAME.json is what `docker compose config` prints for examples/NAME.yaml."""
import glob
import json
import os
import pathlib
import platform
import shutil
import subprocess
import unittest

from support import CLIO, HERE, ImageTest, file, link, programs, skeleton, with_shell

LINES = ["--api", "lines", "--write", "put {key} {value}", "--read", "get {key}"]
LINES_API = {"protocol": "lines", "write": "put {key} {value}", "read": "get {key}", "acknowledged": ["ok"], "value": ["value {value}"],
             "missing": ["missing"]}
REDIS_API = {"protocol": "resp", "write": "SET {key} {value}", "read": "GET {key}", "acknowledged": ["+OK"], "value": ["$9 {value}"],
             "missing": ["$-1"]}
REDIS_ENTRYPOINT = """#!/usr/bin/env bash
set -e
if [ "$(id -u)" = 0 ]; then
  chown -R store:store /data
  exec gosu store "$0" "$@"
fi
until [ -z "${WAIT_FOR:-}" ] || getent hosts "$WAIT_FOR"; do sleep 1; done
echo "$(id -un) on $(hostname) in $(pwd -P)"
exec redis-server "$@"
"""
POSTGRES_ENTRYPOINT = """#!/bin/sh
set -e
if [ "$(id -u)" = 0 ]; then
  mkdir -p /var/run/postgresql
  chown store /data /var/run/postgresql
  exec gosu store "$0" "$@"
fi
if [ ! -f /data/PG_VERSION ]; then
  initdb -D /data -A trust -U postgres
  echo 'host all all all trust' >> /data/pg_hba.conf
fi
exec postgres -D /data -c listen_addresses='*' "$@"
"""
NOBODY = 65534


class ExampleTest(ImageTest):
    def use(self, name, **variables):
        """Copies the example, and sets environment variables of its service `store`."""
        model = json.loads((HERE / "examples" / f"{name}.json").read_text())
        if variables:
            model["services"]["store"]["environment"].update(variables)
        (self.folder / "compose.json").write_text(json.dumps(model))
        shutil.copy(HERE / "examples/redis.conf", self.folder)

    def expect_same_run_for_two_users(self, *arguments):
        """The second run has another user if Clio runs as root, and always another directory and cache."""
        command = ["record", "--compose", "compose.json", "--faults", "all", "--duration", "8s", "--ops", "60", "--seed", "3", "--folder", "run",
                   "-o", "run.jsonl", *arguments]
        other = self.folder / "another place"
        other.mkdir()
        for name in ("compose.json", "redis.conf"):
            shutil.copy(self.folder / name, other)
        self.clio(0, *command)
        shutil.copytree(pathlib.Path(CLIO).parent, self.folder / "bin", ignore=lambda _, names: set(names) - {"clio"})
        user = {"user": NOBODY, "group": NOBODY, "extra_groups": []} if os.geteuid() == 0 else {}
        for path, mode in ((self.folder, 0o755), (other, 0o777), (self.mock / "calls", 0o666)):
            path.chmod(mode)
        environment = {"PATH": self.environment["PATH"], "CLIO_CACHE": str(other / "its cache")}
        ended = subprocess.run([self.folder / "bin/clio", *command], cwd=other, env=environment, capture_output=True, text=True, **user)
        self.assertEqual(ended.returncode, 0, ended.stdout + ended.stderr)
        history = (self.folder / "run.jsonl").read_text()
        self.assertEqual((other / "run.jsonl").read_text(), history)
        self.assertIn('"op":"write"', history)
        for log in (self.folder / "run/logs").iterdir():
            self.assertEqual((other / "run/logs" / log.name).read_text(), log.read_text())


class SmallStore(ExampleTest):
    def setUp(self):
        super().setUp()
        store = self.compile("examples/kv.c", compiler="musl-gcc")
        loader = f"lib/ld-musl-{platform.machine()}.so.1"
        self.layer = [*skeleton(), *programs("busybox"), *(link("usr/bin/" + name, "/bin/busybox") for name in ("sh", "mkdir", "hostname")),
                      file(loader, pathlib.Path("/" + loader).read_bytes(), 0o755), file("usr/local/bin/kv", store, 0o755),
                      file("usr/local/bin/entry", '#!/bin/sh\nmkdir -p "$DATA"\nhostname\nexec kv\n', 0o755)]
        self.config = {"Entrypoint": ["entry"], "Env": ["DATA=/data", "SYNC=yes"]}
        self.image_id = self.add_to_engine("kv:1", [self.layer], self.config)

    def test_it_passes_and_each_run_uses_the_same_translation(self):
        self.use("kv")
        self.environment["CLIO_SNAPSHOTS"] = "always"
        said = self.clio(0, "try", "--compose", "compose.json", *LINES, "--seeds", "8")
        self.assertRegex(said, r"role kv +front1, front2, store\nrequests go to +front1:7000,front2:7000,store:7000")
        self.assertNotIn("snapshot", said)
        (self.mock / "calls").unlink()
        self.clio(0, "gate", "clio-try.json", "--seeds", "4")
        self.assertLessEqual((self.mock / "calls").read_text().count("config"), 2)

    def test_a_missing_fsync_is_caught_on_a_volume_and_in_the_writable_layer(self):
        for data in ("/data", "/var/lib/kv"):
            self.use("kv", SYNC="no", DATA=data)
            said = self.clio(1, "try", "--compose", "compose.json", *LINES, "--shrink", "500")  # shrinking ends by itself
            self.assertIn("power failure of store", said)
            self.assertIn("loses data that it had not synced: ", said)
            self.assertRegex(said, "client . at (front.|store) ")

        saved = next(self.folder.glob("clio-gate/latest/runs/*/*/repro.sh")).parent
        self.assertEqual(json.loads((saved / "inputs.json").read_text())["images"], {"kv:1": self.image_id})
        self.assertNotIn("has changed", self.clio(1, "replay", saved))
        self.clio(0, "debug", saved, "--at", "0s", "--files", "copied")
        self.assertTrue((self.folder / "copied/store/var/lib/kv").is_dir())
        self.assertFalse((self.folder / "copied/store/usr").is_symlink())
        self.add_to_engine("kv:1", [self.layer, [file("rebuilt")]], self.config)
        self.assertIn("the image kv:1 has changed", self.clio(1, "replay", saved))

    def test_a_crash_has_a_stack_trace(self):
        self.use("kv", CRASH_AT_KEY="put")
        said = self.clio(1, "record", "--compose", "compose.json", "--client-api", json.dumps(LINES_API), "--ops", "5", "-o", "run.jsonl")
        self.assertRegex(said, r"crash_on_purpose \(kv.c:\d+\)")

    def test_two_users(self):
        self.use("kv")
        self.expect_same_run_for_two_users("--client-api", json.dumps(LINES_API))


class RealStores(ExampleTest):
    def test_etcd_without_a_shell(self):
        self.add_to_engine("etcd:1", [[*skeleton(), *programs("etcd")]], {"Entrypoint": ["etcd"], "User": "999:999"})
        self.use("etcd")
        self.expect_same_run_for_two_users("--client", "exec " + self.adapter("etcd") + " client --at {etcd.addresses}")
        self.clio(0, "record", "--compose", "compose.json", "--client", self.adapter("etcd") + " client --at {etcd.addresses}",
                  "--faults", "threads", "--ops", "200", "-o", "run.jsonl", "--trace", "trace.jsonl")
        self.assertRegex((self.folder / "trace.jsonl").read_text(), r"paused thread at \w+\.go:\d+ on etcd\d")

    def test_redis_with_an_init_process(self):
        layer = with_shell("bash", "env", "id", "chown", "sleep", "hostname", "getent", "tini", "gosu", "redis-server", "redis-cli")
        self.add_to_engine("redis:1", [layer, [file("usr/local/bin/entry", REDIS_ENTRYPOINT, 0o755)]],
                           {"Entrypoint": ["tini", "--", "entry"], "WorkingDir": "/data"})
        self.use("redis")
        self.expect_same_run_for_two_users("--client-api", json.dumps(REDIS_API))
        self.assertIn("store on replica-2 in /data", self.log_of("replica-2"))

    def test_postgres_with_initdb(self):
        base = max(glob.glob("/usr/lib/postgresql/*/bin/initdb"), default="/missing/bin/initdb").removesuffix("/bin/initdb")
        layer = with_shell("id", "mkdir", "chown", "gosu", f"{base}/bin/postgres", f"{base}/bin/initdb", f"{base}/lib/plpgsql.so",
                           f"{base}/lib/dict_snowball.so")
        for path in (*pathlib.Path("/usr/share/postgresql").rglob("*"), *pathlib.Path("/usr/share/zoneinfo").glob("UTC")):
            layer += [file(str(path)[1:], path.read_bytes())] if path.is_file() else []
        layer += [link("usr/local/bin/" + name, f"{base}/bin/{name}") for name in ("postgres", "initdb")]
        self.add_to_engine("postgres:1", [layer, [file("usr/local/bin/entry", POSTGRES_ENTRYPOINT, 0o755)]], {"Entrypoint": ["entry"]})
        self.use("postgres")
        self.expect_same_run_for_two_users("--client", "exec " + self.adapter("postgres") + " client --user postgres --at {db.addresses}")

    def adapter(self, store):
        """Copies the store's client to a place that every user can reach."""
        return str(shutil.copy(f"{CLIO}-{store}", self.mock))


if __name__ == "__main__":
    unittest.main()
