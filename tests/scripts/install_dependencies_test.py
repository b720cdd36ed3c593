"""scripts/install-dependencies.sh on made-up systems, whose programs are shell scripts."""
import pathlib
import shutil
import subprocess
import tempfile
import unittest

SCRIPT = pathlib.Path(__file__).resolve().parents[2] / "scripts" / "install-dependencies.sh"


def run_on(programs, *options):
    """No package is installed, and apt-get prints its arguments."""
    with tempfile.TemporaryDirectory() as folder:
        for name in ("bash", "env", "grep", "head", "sed", "sort"):
            pathlib.Path(folder, name).symlink_to(shutil.which(name))
        for name, text in {"id": "echo 0", "dpkg-query": "exit 1", "apt-get": 'echo "apt-get $1" >&2', "apt-cache": ":", **programs}.items():
            pathlib.Path(folder, name).write_text(f"#!/bin/sh\n{text}\n")
            pathlib.Path(folder, name).chmod(0o755)
        return subprocess.run([SCRIPT, *options], env={"PATH": folder}, capture_output=True, text=True)


class OldSystems(unittest.TestCase):
    def assert_refused(self, programs, words):
        run = run_on(programs)
        self.assertEqual(run.returncode, 1)
        self.assertTrue(run.stderr.startswith(f"clio: this system has {words} or later. Build it on Debian 12, Ubuntu 24.04"), run.stderr)

    def test_an_old_program_is_named_before_anything_is_installed(self):
        self.assert_refused({"cmake": "echo cmake version 3.22.1"}, "cmake 3.22, and Clio needs 3.25")
        self.assert_refused({"cmake": "echo cmake version 4.1.0", "g++": "echo 'g++ (Ubuntu 11.4.0-1ubuntu1~22.04) 11.4.0'"},
                            "g++ 11.4, and Clio needs 12")

    def test_so_is_an_old_package(self):
        self.assert_refused({"apt-cache": "echo '  Candidate: 3.22.1-1ubuntu1.22.04.2'"}, "cmake 3.22, and Clio needs 3.25")

    def test_new_enough_ones_are_installed(self):
        run = run_on({"cmake": "echo cmake version 3.25.1", "apt-cache": "echo '  Candidate: 4:12.2.0-3'"})
        self.assertEqual(run.returncode, 0, run.stderr)
        self.assertIn("apt-get install", run.stderr)


class Choices(unittest.TestCase):
    def test_the_program_alone_needs_no_test_tools(self):
        everything, program = (run_on({}, *options).stderr.split() for options in ([], ["--only-program"]))
        self.assertLessEqual({"g++", "libgtest-dev", "strace"}, set(everything))
        self.assertEqual({"g++", "libgtest-dev", "strace"} & set(program), {"g++"})


unittest.main()
