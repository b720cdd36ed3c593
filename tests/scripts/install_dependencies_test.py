"""scripts/install-dependencies.sh and scripts/install-toolchain.sh on made-up systems, whose programs are shell scripts."""
import pathlib
import shutil
import subprocess
import tempfile
import unittest

SCRIPTS = pathlib.Path(__file__).resolve().parents[2] / "scripts"
TOOLCHAIN = {"cmake": "echo cmake version 4.4.0", "g++": "echo 'g++ (GCC) 16.1.0'", "node": "echo v26.0.0"}


def write_programs(folder, programs):
    folder.mkdir(parents=True)
    for name, text in programs.items():
        (folder / name).write_text(f"#!/bin/sh\n{text}\n")
        (folder / name).chmod(0o755)


def run_on(programs, *options, script="install-dependencies.sh", private=None):
    """No package is installed, and apt-get prints its arguments. `private` has the programs of the checkout's own toolchain."""
    with tempfile.TemporaryDirectory() as temporary:
        checkout, system = pathlib.Path(temporary, "clio"), pathlib.Path(temporary, "bin")
        shutil.copytree(SCRIPTS, checkout / "scripts")
        write_programs(checkout / "build-tools/toolchain/bin", private or {})
        write_programs(system, {"id": "echo 0", "dpkg-query": "exit 1", "apt-get": 'echo "apt-get $1" >&2', "apt-cache": ":", **TOOLCHAIN, **programs})
        for name in ("bash", "dirname", "env", "grep", "head", "sed", "sort", "uname"):
            (system / name).symlink_to(shutil.which(name))
        return subprocess.run([checkout / "scripts" / script, *options], env={"PATH": system}, capture_output=True, text=True)


class OldSystems(unittest.TestCase):
    def assert_refused(self, programs, words):
        run = run_on(programs, "--node")
        self.assertEqual(run.returncode, 1)
        self.assertTrue(run.stderr.startswith(f"clio: Clio needs {words}. scripts/install-toolchain.sh"), run.stderr)

    def test_an_old_program_is_named_before_anything_is_installed(self):
        self.assert_refused({"cmake": "echo cmake version 3.25.1"}, "cmake 4.4 or later, but this system has 3.25")
        self.assert_refused({"g++": "echo 'g++ (Debian 12.2.0-14+deb12u1) 12.2.0'"}, "g++ 16 or later, but this system has 12.2")
        self.assert_refused({"node": "echo v18.19.0"}, "node 26 or later, but this system has 18.19")

    def test_so_is_a_missing_one(self):
        self.assert_refused({"cmake": "exit 127"}, "cmake 4.4 or later, but this system has none")

    def assert_accepted(self, run):
        self.assertEqual(run.returncode, 0, run.stderr)
        self.assertIn("apt-get install", run.stderr)

    def test_new_enough_ones_let_the_installation_begin(self):
        self.assert_accepted(run_on({}, "--node"))

    def test_gcc_16_is_found_beside_an_older_default(self):
        self.assert_accepted(run_on({"g++": "echo 'g++ (GCC) 12.2.0'", "g++-16": TOOLCHAIN["g++"]}))

    def test_the_private_toolchain_comes_before_the_systems(self):
        self.assert_accepted(run_on(dict.fromkeys(TOOLCHAIN, "echo v1.0.0"), "--node", private=TOOLCHAIN))

    def test_the_toolchain_says_that_it_needs_micromamba(self):
        run = run_on({}, script="install-toolchain.sh")
        self.assertEqual(run.returncode, 1)
        self.assertIn("needs micromamba, which is not on the PATH", run.stderr)


class Choices(unittest.TestCase):
    def test_the_program_alone_needs_no_test_tools(self):
        everything, program = (run_on({}, *options).stderr.split() for options in ([], ["--only-program"]))
        self.assertLessEqual({"ninja-build", "libgtest-dev", "strace"}, set(everything))
        self.assertEqual({"ninja-build", "libgtest-dev", "strace"} & set(program), {"ninja-build"})


unittest.main()
