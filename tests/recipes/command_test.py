"""clio recipe, as users call it. $CLIO is the program."""

import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

RECIPES = pathlib.Path(__file__).resolve().parents[2] / "recipes"


class RecipeTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name).resolve()

    def call(self, status, *command):
        run = subprocess.run(command, cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, env={**os.environ, "PATH": "/usr/bin:/bin"})
        if "may not be traced" in run.stdout:
            self.skipTest("there is no simulator")
        self.assertEqual(run.returncode, status, run.stdout)
        return run.stdout

    def clio(self, status, *arguments):
        return self.call(status, os.environ["CLIO"], *arguments)

    def edit(self, file, change):
        content = json.loads((self.folder / file).read_text())
        change(content)
        (self.folder / file).write_text(json.dumps(content))


class Listing(RecipeTest):
    def test_it_names_every_recipe(self):
        listed = re.findall(r"^(\S+) .*\n +(?:ready|needs): ", self.clio(0, "recipe"), re.MULTILINE)
        self.assertEqual(listed, sorted(file.parent.name for file in RECIPES.glob("*/recipe.json")))

    def test_a_missing_program_comes_with_its_command(self):
        self.clio(0, "recipe", "copy", "starter-lines", "mine")
        driver = {"name": "driver", "check": "true", "debian": "python3-driver", "conda": "driver"}
        self.edit("mine/recipe.json", lambda recipe: recipe.update(needs=[{"name": "kv", "check": "false", "debian": "kv-server"}, driver]))
        self.assertEqual(self.clio(2, "recipe", "run", "mine"), "clio: the recipe mine needs kv\nFrom Debian:\n    sudo apt-get install kv-server\n")
        self.edit("mine/recipe.json", lambda recipe: recipe.update(needs=[{"name": "kv", "check": "false", "conda": "kv=2"}, driver]))
        self.assertIn("-c conda-forge -p ./mine-env kv=2 driver\nThen add --with ./mine-env/bin", self.clio(2, "recipe", "run", "mine"))

    def test_wrong_names_are_refused(self):
        self.assertIn("did you mean nats?", self.clio(2, "recipe", "run", "nast"))
        self.assertIn("did you mean my-server?", self.clio(2, "recipe", "run", "starter-lines", "--only", "my_server"))
        self.assertIn("expected a directory that contains the program nats-server", self.clio(2, "recipe", "run", "nats", "--with", "."))
        self.clio(0, "recipe", "copy", "nats", "nats")
        self.assertIn("pass ./nats or", self.clio(2, "recipe", "run", "nats"))


class Copies(RecipeTest):
    def test_they_hold_the_shared_files_themselves(self):
        self.clio(0, "recipe", "copy", "mysql", "a/b")
        copied = {file.name: file.read_bytes() for file in (self.folder / "a/b").iterdir() if not file.is_symlink()}
        self.assertEqual(copied, {file.name: file.read_bytes() for file in (RECIPES / "mysql").iterdir() if file.is_file()})

    def test_one_that_does_not_fit_on_the_disk_is_removed(self):
        self.assertIn("cannot copy the recipe", self.call(2, "sh", "-c", 'trap "" XFSZ; ulimit -f 0; exec "$CLIO" recipe copy mysql copy'))
        self.assertEqual(list(self.folder.iterdir()), [])

    def test_they_replace_nothing(self):
        (self.folder / "gate.json").write_text("mine")
        self.assertIn("expected a new or empty directory", self.clio(2, "recipe", "copy", "mysql", "."))
        self.assertEqual([file.read_text() for file in self.folder.iterdir()], ["mine"])


class Runs(RecipeTest):
    """The server kv is in the folder old, which loses every write at a crash, and in new."""

    def setUp(self):
        super().setUp()
        self.clio(0, "recipe", "copy", "starter-lines", "mine")
        for build, before in (("old", 'rm -f "$2"/key-*'), ("new", "")):
            (self.folder / build).mkdir()
            (self.folder / build / "kv").write_text(f'#!/bin/sh\n{before}\nexec python3 -S stand_in.py lines "$@"\n')
            (self.folder / build / "kv").chmod(0o755)
        self.edit("mine/recipe.json", lambda recipe: recipe.update(needs=[{"name": "kv", "check": "command -v kv"}]))
        self.edit("mine/servers.json", lambda servers: servers.update(processes=[{"command": "exec kv {port} {folder} {bug}"}]))
        small = {"seeds": {"count": 2}, "limits": {"shrink": 1}, "faults": {"f": "crash,crash_every=500ms,crash_for=100ms"},
                 "workloads": {"w": {"ops": 30, "clients": 1, "think": "100ms"}}}
        self.edit("mine/gate.json", lambda gate: gate.update(small))
        self.edit("mine/losses.json", lambda gate: (gate.update(small), gate["subjects"][0].update(advice="Keep the files.")))

    def test_a_loss_shows_and_replays_with_the_build_that_had_it(self):
        said = self.clio(0, "recipe", "run", "mine", "--with", "old", "--only", "losses")
        self.assertRegex(said, r"(?s)seed \d: caught.*is violated.*advice: Keep the files.*mine: 1 of 1 known issues reproduced\n$")
        replay = pathlib.Path(re.search("replay: (.*)", said)[1])
        self.assertIn("The replay has the same bytes.", self.call(1, replay))
        self.assertIn("old/kv", self.clio(0, "debug", replay.parent, "--at", "0ms", "--node", "0", "--run", "command -v kv"))

    def test_a_broken_promise_and_a_loss_that_is_gone_fail(self):
        self.assertIn("mine: 0 of 1 guarantees held", self.clio(1, "recipe", "run", "mine", "--with", "old/kv", "--only", "my-server"))
        self.assertIn("0 of 1 known issues reproduced and 1 of 1 guarantees held", self.clio(1, "recipe", "run", "mine", "--with", "new"))

    def test_no_other_build_is_tested_than_the_named_one(self):
        (self.folder / "sources/kv").mkdir(parents=True)
        self.assertIn("expected a directory that contains the program kv", self.clio(2, "recipe", "run", "mine", "--with", "sources"))
        (self.folder / "old/kv").write_text("#!/no/such/loader\n")
        self.assertIn("kv cannot be started", self.clio(2, "recipe", "run", "mine", "--with", "old"))
        said = self.call(0, "env", "PATH=new:/usr/bin:/bin", os.environ["CLIO"], "recipe", "run", "mine", "--only", "promises", "--seeds", "1")
        self.assertIn(f"server program: {self.folder}/new/kv", said)
        self.edit("mine/servers.json", lambda servers: servers.update(environment={"PATH": "/usr/bin"}))
        self.assertIn("environment overrides PATH", self.clio(2, "recipe", "run", "mine", "--with", "new", "--only", "promises"))

    def test_a_loss_must_be_a_canary(self):
        (self.folder / "mine/losses.json").write_text((self.folder / "mine/gate.json").read_text())
        self.assertIn("my-server is not a canary", self.clio(2, "recipe", "run", "mine", "--with", "new"))

    def test_a_choice_that_the_server_file_lacks_is_refused(self):
        self.edit("mine/gate.json", lambda gate: gate["subjects"][0].update(choose={"bugs": 1}))
        self.assertIn("cannot choose bugs=1", self.clio(2, "recipe", "run", "mine", "--with", "new", "--only", "promises"))


class Starters(RecipeTest):
    def test_those_without_needs_pass_as_they_are(self):
        for name in ("starter-http", "starter-lines"):
            self.assertIn("1 of 1 guarantees held", self.clio(0, "recipe", "run", name, "--only", "promises", "--seeds", "1"))

    def test_they_and_the_example_keep_lists_over_crashes(self):
        example = ["--server", "python3 -S node.py {id} {folder} {ports}", "--client", "python3 -S client.py {ports}"]
        starter = ["--server-file", "servers.json", "--nodes", "1"]
        for source, servers in ((RECIPES / "starter-http", starter), (RECIPES / "starter-lines", starter), (RECIPES.parent / "docs/examples/store", example)):
            with self.subTest(source.name):
                shutil.copytree(source, self.folder, dirs_exist_ok=True)
                self.clio(0, "record", *servers, "--object", "list", "--faults", "crash,crash_every=2s,crash_for=200ms",
                          "--clients", "2", "--ops", "60", "--think", "300ms", "-o", "run.jsonl")
                self.clio(0, "check", "-m", "linearizable", "run.jsonl")
                self.assertRegex((self.folder / "run.jsonl").read_text(), r'"value":\[\d+,\d+')


@unittest.skipUnless(all(shutil.which(name, path="/usr/bin") for name in ("node", "redis-server")), "it needs node and redis-server")
class Application(RecipeTest):
    """The example of docs/application.md. .ci/nightly runs its swarms."""

    def test_a_user_misses_their_update_until_the_fix(self):
        self.clio(0, "recipe", "copy", "starter-app", ".")
        (self.folder / "lag.json").write_text(json.dumps({
            "settings": {"clients": 1, "keys": 1},
            "plan": [{"session": 0, "op": "write", "at": 100000}, {"session": 0, "op": "read", "at": 500000}],
            "schedule": [{"fault": "partition", "side": ["replica-0"], "against": ["primary-0"], "at": 0, "until": 1000000}]}))
        for mode, status in (("buggy", 1), ("fixed", 0)):
            said = self.clio(0, "record", "--server-file", "servers.json", "--choose", f"mode={mode}", "--scenario", "lag.json", "-o", "run.jsonl")
            self.assertRegex(said, r"(\d+) operations: \1 ok")
            self.clio(status, "check", "-m", "read-your-writes", "run.jsonl")


if __name__ == "__main__":
    unittest.main()
