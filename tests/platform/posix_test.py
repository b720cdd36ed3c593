"""clio-posix, which has the POSIX platform, does what clio does without Linux's own calls.

usage: posix_test.py --clio PROGRAM --posix PROGRAM [TEST...]
"""
import argparse
import fcntl
import gzip
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
HISTORIES = ROOT / "histories"
STALE = ROOT / "docs/examples/stale_read.jsonl"
STALE_RECORDING = b"""{"clio_recording":1}
{"invoke":0,"process":0,"op":"write","key":"x","value":1,"time":1}
{"complete":0,"status":"ok","time":2}
{"invoke":1,"process":1,"op":"read","key":"x","time":3}
{"complete":1,"status":"ok","value":null,"time":4}
"""
PYTHON = shlex.quote(sys.executable)
LINUX = POSIX = ""


def register_history(count):
    """A linearizable history, in the native format."""
    lines = [{"clio": 1}]
    for i in range(count):
        lines.append({"process": i % 7, "op": "read" if i % 2 else "write", "key": f"k{i // 2 % 50}", "value": i // 2 + 1,
                      "call": 10 * i, "return": 10 * i + 5})
    return "".join(json.dumps(line) + "\n" for line in lines).encode()


class PlatformTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name).resolve()

    def run_command(self, *words, **options):
        """The exit status, standard output and standard error."""
        options.setdefault("cwd", self.folder)
        options.setdefault("input", b"")
        done = subprocess.run([str(word) for word in words], capture_output=True, timeout=300, **options)
        return done.returncode, done.stdout.decode(errors="replace"), done.stderr.decode(errors="replace")

    def same(self, status, *arguments, **options):
        """Both programs exit with this status and print the same, apart from durations. Returns what they print."""
        linux, posix = ([re.sub(r" *\d[\d.]* (ns|us|ms|s)\b *", " TIME ", str(part)) for part in self.run_command(program, *arguments, **options)]
                        for program in (LINUX, POSIX))
        self.assertEqual(linux, posix)
        self.assertEqual(posix[0], str(status), posix)
        return posix[1] + posix[2]

    def large_history(self):
        """Large enough for large pages."""
        path = self.folder / "large.jsonl"
        path.write_bytes(register_history(40_000))
        self.assertGreater(path.stat().st_size, 2 << 20)
        return path


class SameResultsTest(PlatformTest):
    def test_verdicts_and_explanations(self):
        self.assertIn("violated", self.same(0, "check", HISTORIES / "lecture", HISTORIES / "classics", HISTORIES / "objects"))
        self.same(1, "check", "-m", "linearizable", "--proof", STALE)
        self.same(0, "lint", STALE)
        self.same(2, "check", "missing.jsonl")

    def test_large_compressed_piped_and_columnar_input(self):
        large = self.large_history()
        (self.folder / "large.jsonl.gz").write_bytes(gzip.compress(large.read_bytes(), 1))
        self.assertEqual(self.run_command(POSIX, "convert", large, "--to", "columnar", "columns")[0], 0)
        for path in (large, "large.jsonl.gz", "columns"):
            self.same(0, "check", "-m", "linearizable", path)
        self.same(0, "check", "-m", "linearizable", "-", input=large.read_bytes())

    def test_a_file_above_one_gibibyte_is_mapped(self):
        self.assertEqual(self.run_command(POSIX, "convert", STALE, "--to", "columnar", "mapped")[0], 0)
        os.truncate(self.folder / "mapped", (1 << 30) + 4096)  # sparse; only its head is read, which is quick
        self.assertIn("its file header says", self.same(2, "check", "mapped"))

    def test_limits(self):
        large = self.large_history()
        self.assertIn("memory limit", self.same(3, "check", "-m", "causal", "--memory", "1", large))
        self.assertIn("time limit", self.same(3, "check", "-m", "causal", "--timeout", "0.000001", large))

    def test_the_simulated_store(self):
        record = ["record", "--protocol", "quorum", "--seed", "7", "--faults", "all", "--ops", "300"]
        for program, name in ((LINUX, "linux.jsonl"), (POSIX, "posix.jsonl")):
            self.assertEqual(self.run_command(program, *record, "-o", name)[0], 0)
        self.assertEqual((self.folder / "linux.jsonl").read_bytes(), (self.folder / "posix.jsonl").read_bytes())

    def test_watch(self):
        (self.folder / "stale.rec").write_bytes(STALE_RECORDING)
        self.same(1, "watch", "--idle", "0", "stale.rec")
        self.same(1, "watch", "-", input=STALE_RECORDING)


class OutputFilesTest(PlatformTest):
    def test_files_are_the_same_and_nothing_else_is_left(self):
        large = self.large_history()
        for program, name in ((LINUX, "linux.jsonl"), (POSIX, "posix.jsonl")):
            self.assertEqual(self.run_command(program, "convert", large, name)[0], 0)
        self.assertEqual((self.folder / "linux.jsonl").read_bytes(), (self.folder / "posix.jsonl").read_bytes())
        self.assertEqual((self.folder / "linux.jsonl").stat().st_mode, (self.folder / "posix.jsonl").stat().st_mode)
        self.assertEqual(self.run_command(POSIX, "check", "--report", "page.html", "missing.jsonl")[0], 2)
        self.assertEqual(sorted(os.listdir(self.folder)), ["large.jsonl", "linux.jsonl", "posix.jsonl"])

    def test_a_replaced_file_keeps_its_mode_and_its_link(self):
        (self.folder / "proof").touch(0o640)
        (self.folder / "link").symlink_to("proof")
        self.assertEqual(self.run_command(POSIX, "check", "-m", "linearizable", "--certificate", "link", STALE)[0], 1)
        self.assertTrue((self.folder / "link").is_symlink())
        self.assertEqual((self.folder / "proof").stat().st_mode & 0o777, 0o640)
        self.same(0, "verify", "proof", STALE)

    def test_a_descriptor_is_written_where_it_stands(self):
        with open(self.folder / "log", "wb", buffering=0) as log:
            log.write(b"before\n")
            self.assertEqual(self.run_command(POSIX, "convert", STALE, "--to", "native", f"/dev/fd/{log.fileno()}", pass_fds=[log.fileno()])[0], 0)
        native = self.same(0, "convert", STALE, "--to", "native", "/dev/stdout")
        self.assertEqual((self.folder / "log").read_text(), "before\n" + native)


class ProgramsTest(PlatformTest):
    def test_clients_are_recorded(self):
        client = f"{PYTHON} {shlex.quote(str(ROOT / 'docs/examples/client.py'))} registers.json"
        done = self.run_command(POSIX, "record", "--client", client, "--clients", "2", "--ops", "20", "-o", "run.jsonl")
        self.assertEqual(done[0], 0, done)
        self.same(0, "check", "-m", "linearizable", "run.jsonl")

    def test_a_client_ends_when_clio_is_killed(self):
        os.mkfifo(self.folder / "started")
        (self.folder / "client.py").write_text(
            "import fcntl, time\nlock = open('lock', 'w')\nfcntl.flock(lock, fcntl.LOCK_EX)\n"
            "open('started', 'w').close()\ntime.sleep(60)\nlock.write('outlived')\nlock.flush()\n")
        with subprocess.Popen([POSIX, "record", "--client", f"{PYTHON} client.py", "--clients", "1", "-o", "run.jsonl"], cwd=self.folder) as clio:
            (self.folder / "started").read_bytes()
            clio.kill()
        with open(self.folder / "lock") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            self.assertEqual(lock.read(), "")

    def test_the_included_store_runs_as_processes(self):
        done = self.run_command(POSIX, "record", "--protocol", "quorum", "--runtime", "tcp", "--ops", "20", "-o", "run.jsonl")
        self.assertEqual(done[0], 0, done)

    def test_what_needs_linux_is_refused(self):
        node = ["maelstrom", "test", "-w", "echo", "--bin", sys.executable, "--node-count", "1", "--time-limit", "30"]
        source = ["--", ROOT / "tests/testing/maelstrom/nodes/node.py", "echo"]
        for arguments in (["record", "--server", "true", "--client", "true", "--runtime", "tcp", "-o", "run.jsonl"],
                          ["record", "--server", "true", "--client", "true", "--runtime", "sim", "-o", "run.jsonl"],
                          [*node, "--runtime", "sim", *source],
                          [*node, "--runtime", "tcp", "--nemesis", "pause", "--nemesis-interval", "0.05", *source]):
            with self.subTest(arguments):
                status, out, err = self.run_command(POSIX, *arguments)
                self.assertNotEqual(status, 0)
                self.assertIn("requires Linux", out + err)


class OwnProgramTest(PlatformTest):
    """`clio playground` prints a path that it finds relative to the program."""

    def setUp(self):
        super().setUp()
        self.page = self.folder / "prefix/share/clio/clio.html"
        self.page.parent.mkdir(parents=True)
        self.page.touch()
        self.program = self.folder / "prefix/bin/clio"
        self.program.parent.mkdir()
        self.program.touch(0o755)  # only its name is used

    def test_posix_finds_its_name_as_a_shell_does(self):
        (self.folder / "links").mkdir()
        (self.folder / "links/clio").symlink_to(self.program)
        (self.folder / "clio").touch(0o644)
        for name in (self.program, "prefix/bin/clio", "links/clio", "clio"):
            done = self.run_command(name, "playground", executable=POSIX, env={"PATH": f"/missing::{self.folder}/links"})
            self.assertEqual(done[:2], (0, f"{self.page}\n"), name)
        self.assertIn("cannot determine the path of this program", self.run_command("unknown", "playground", executable=POSIX)[2])

    def test_linux_takes_its_name_only_from_the_loader(self):
        self.assertNotIn(str(self.page), self.run_command(self.program, "playground", executable=LINUX)[1])
        loader = "/lib64/ld-linux-x86-64.so.2"
        if not os.path.exists(loader) or "--argv0" not in self.run_command(loader, "--help")[1]:
            self.skipTest("there is no loader that takes --argv0")
        self.assertEqual(self.run_command(loader, "--argv0", self.program, LINUX, "playground")[:2], (0, f"{self.page}\n"))


class SymbolsTest(PlatformTest):
    def test_only_the_linux_program_imports_linux_functions(self):
        # Not listed: epoll and syscall(), which Boost.Asio and the standard library choose by themselves on Linux.
        functions = {"madvise", "malloc_trim", "mallopt", "pipe2", "prctl", "program_invocation_name", "sigwaitinfo"}
        linux, posix = (set(re.findall(r" (\w+)@", self.run_command("nm", "-D", program)[1])) for program in (LINUX, POSIX))
        self.assertLessEqual({"madvise", "pipe2", "prctl"}, linux)
        self.assertEqual((functions | {"close_range", "ptrace", "sendfile", "seccomp_init"}) & posix, set())


class SystemCallsTest(PlatformTest):
    def test_only_the_linux_program_makes_linux_calls(self):
        if not shutil.which("strace") or self.run_command("strace", "true")[0] != 0:
            self.skipTest("strace is missing or may not trace")
        large = self.large_history()
        # The C library maps its heaps with MAP_NORESERVE, so that flag proves nothing.
        calls = {"O_TMPFILE", "MADV_HUGEPAGE", "F_SETPIPE_SZ", "linkat(", "/proc/self/statm", "/proc/self/cgroup", "/proc/self/exe"}
        for program, expected in ((LINUX, calls), (POSIX, set())):
            trace = ""
            # A quick check never measures its memory, but writing a certificate always does.
            check = ["check", "-m", "linearizable", "--junit", "junit.xml", "--certificate", "certificate.json", large]
            for arguments in (check, ["watch", "-"], ["playground"]):
                self.run_command("strace", "-f", "-o", "trace", program, *arguments, input=STALE_RECORDING)
                trace += (self.folder / "trace").read_text(errors="replace")
            self.assertIn("junit.xml", trace)
            self.assertEqual({call for call in calls if re.search(r'[ "|]' + re.escape(call), trace)}, expected)


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--clio", required=True)
    parser.add_argument("--posix", required=True)
    programs, rest = parser.parse_known_args()
    LINUX, POSIX = os.path.abspath(programs.clio), os.path.abspath(programs.posix)
    unittest.main(argv=[sys.argv[0], *rest])
