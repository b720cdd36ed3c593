"""The fault threads, through the command line. usage: holds_test.py PROGRAMS"""
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
PROGRAMS = pathlib.Path(sys.argv.pop(1)).resolve()
CLIENT = "exec ./races-client {port} {ports}"
STORE = "exec ./races-store {folder} {port} "
RAFT = "exec ./races-raft {id} {folder} {addresses} "
# The last bytes of the first instruction are those of xor eax, eax.
BUSY = """#include <pthread.h>
#include <unistd.h>
static int word;
__attribute__((noinline)) static void once(void) {
#ifdef __x86_64__
  asm volatile("xor %%r8d, %%r8d; lock cmpxchg %%r8d, %0" : "+m"(word) : : "r8", "rax");
#endif
  usleep(20000);
}
static void* work(void* unused) { for (;;) once(); }
int main(void) { pthread_t other; pthread_create(&other, 0, work, 0); work(0); }
"""
BLOCKING = """#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static volatile int may_begin;
static sigset_t all, none;
static void check(int unused) {
  sigset_t blocked;
  struct sigaction action;
  pthread_mutex_lock(&mutex), pthread_mutex_unlock(&mutex);
  pthread_sigmask(0, 0, &blocked), sigaction(SIGTRAP, 0, &action);
  if (!sigismember(&blocked, SIGTRAP) || action.sa_handler != check) abort();
}
static void* work(void* unused) {
  pthread_sigmask(SIG_BLOCK, &all, 0);
  while (!may_begin) {}
  for (;; usleep(20000)) pthread_sigmask(SIG_BLOCK, &all, 0), check(0), pthread_sigmask(SIG_UNBLOCK, &all, 0);
}
int main(void) {
  pthread_t other;
  sigfillset(&all), signal(SIGTRAP, check), signal(SIGUSR2, check);
  pthread_create(&other, 0, work, 0), usleep(100);
  for (may_begin = 1;; usleep(20000)) {
    sigaction(SIGUSR1, &(struct sigaction){.sa_handler = check, .sa_mask = all, .sa_flags = SA_RESETHAND}, 0);
    raise(SIGUSR1), raise(SIGTRAP);
    sigset_t usual = none, waiting = all;
    sigaddset(&usual, SIGUSR2), sigdelset(&waiting, SIGUSR2);
    pthread_sigmask(SIG_SETMASK, &usual, 0), raise(SIGUSR2), sigsuspend(&waiting);
  }
}
"""


def line_of(file, text):
    return next(number for number, line in enumerate((HERE / file).read_text().splitlines(), 1) if text in line)


class Holds(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = pathlib.Path(temporary.name)
        for program in PROGRAMS.glob("races-*"):
            shutil.copy(program, self.folder)

    def run_program(self, *words, statuses=(0,), **variables):
        done = subprocess.run(words, cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, env={**os.environ, **variables})
        said = " ".join(done.stdout.decode(errors="replace").split())
        self.assertIn(done.returncode, statuses, said)
        return said

    def gate(self, server, status, faults="swarm,threads", seeds=16, options=(), **subject):
        config = {"clio_gate": 1, "seeds": {"count": seeds}, "stop": "first", "run_twice": 1, "faults": {"f": faults + ",scale=500ms,slowest=40ms"},
                  "subjects": [{"name": "s", "nodes": 1, "server": server, "client": CLIENT, "keeps": ["linearizable"], **subject}]}
        (self.folder / "gate.json").write_text(json.dumps(config))
        return self.run_program(PROGRAMS / "clio", "gate", "gate.json", "--jobs", "1", *options, statuses=[status])

    def record(self, server, *options, **more):
        return self.run_program(PROGRAMS / "clio", "record", "--runtime", "sim", "--server", server, "--client", CLIENT, "-o", "h.jsonl",
                                "--tested", "tested.json", "--trace", "trace.jsonl", *options, **more)

    def short_run(self, server, faults="threads", **more):
        return self.record(server, "--nodes", "1", "--ops", "100", "--think", "100ms", "--faults", faults, **more)

    def read(self, name):
        return (self.folder / name).read_text()

    def sites(self):
        return json.loads(self.read("tested.json"))["sites"]["server"]

    def test_a_failure_names_a_line_of_the_window_and_can_be_known(self):
        said = self.gate(STORE + "append-gap", 1)
        window = range(line_of("store.cpp", "gap) lock.unlock"), line_of("store.cpp", "gap) lock.lock") + 1)
        holds = re.finditer(r"a thread of n0 paused for [^;]+? at store\.cpp:(\d+)", said)  # another one may only set the timing
        sentence = next((hold for hold in holds if int(hold[1]) in window), None)
        self.assertIsNotNone(sentence, said)
        length = re.search(r"for (?:less than )?([\d.]+) ms", sentence[0])
        rows = re.findall(r"([\d.]+)(?: to ([\d.]+))? s paused thread on n0", said)
        self.assertTrue(any(abs((float(end or begin) - float(begin)) * 1000 - float(length[1])) < 2 for begin, end in rows), said)
        script = next(self.folder.glob("clio-gate/latest/**/repro.sh"))
        self.assertIn(sentence[0], script.with_name("report.html").read_text())
        self.run_program(script, statuses=[1])
        entry = json.loads(re.search(r"```json\n(.*)", (self.folder / "clio-gate/latest/summary.md").read_text())[1])
        self.assertIn("threads", entry["by"])
        seed = int(re.search(r"under seed (\d+)", said)[1])
        self.gate(STORE + "append-gap", 0, seeds=seed, known=[entry])

    def test_a_green_gate_says_whether_races_were_looked_for(self):
        said = self.gate(STORE + "none", 0, seeds=8, options=["--verbose"])
        self.assertRegex(said, r"threads of the server were paused at [1-9]\d* of \d+ code locations with a lock")
        self.assertRegex(self.gate(STORE + "none", 0, faults="swarm", seeds=1), "not tested: .*race conditions")

    def test_a_server_without_sites_is_not_counted(self):
        tiny = f"exec /usr/bin/python3 -S '{HERE.parent}/testing/gate/tiny_store.py'"
        said = self.gate(tiny + " server {port} {folder}", 0, faults="swarm,threads,-crash", seeds=1, client=tiny + " client {ports}")
        self.assertIn("race conditions in the server are not tested, because it has no sites", said)
        self.assertNotIn("paused thread", said)

    def test_a_stripped_library_has_sites(self):
        self.run_program("c++", "-std=c++23", "-O1", "-s", "-shared", "-fPIC", f"-I{HERE.parents[1]}", HERE / "store.cpp", "-o", "libstore.so")
        self.run_program("c++", "./libstore.so", "-o", "races-store")
        self.short_run(STORE + "none")
        self.assertTrue(any(site.startswith("libstore.so+0x") for site in self.sites()["held_locks"]))

    def test_each_site_begins_an_instruction(self):
        (self.folder / "busy.c").write_text(BUSY)
        self.run_program("cc", "-O2", "-pthread", "busy.c", "-o", "busy")
        self.short_run("./busy & " + STORE + "none")
        held = self.sites()["held_locks"] + self.sites()["held_others"]
        for program in ["busy", "races-store"]:
            addresses = {site.split("+0x")[1] for site in held if site.startswith(program)}
            self.assertTrue(addresses)
            self.assertLessEqual(addresses, set(re.findall(r" ([0-9a-f]+): ", self.run_program("objdump", "-d", program))))

    def test_breakpoints_and_steps_leave_a_blocked_sigtrap_alone(self):
        (self.folder / "blocking.c").write_text(BLOCKING)
        self.run_program("cc", "-O2", "-pthread", "blocking.c", "-o", "blocking")
        self.short_run(STORE + "none & exec ./blocking")
        self.assertTrue(any(site.startswith("blocking") for site in self.sites()["held_locks"]))

    @unittest.skipUnless((PROGRAMS / "races-raft").exists(), "there is no Go")
    def test_stripped_go_is_held_at_its_own_lines_and_repeats(self):
        self.record(RAFT + "none", "--ops", "100", "--think", "100ms", "--faults", "threads")
        source = (HERE / "raft.go").read_text().splitlines()
        self.assertTrue(any(".Lock()" in source[int(line) - 1] for line in re.findall(r"paused thread at raft\.go:(\d+)", self.read("trace.jsonl"))))
        self.gate(RAFT + "none", 0, seeds=3, nodes=3)

    def test_go_gets_three_processors_unless_the_user_sets_them(self):
        self.short_run("test ${GOMAXPROCS:-$(nproc)} = 3 && " + STORE + "none")
        self.record("test $GOMAXPROCS = 3 && " + STORE + "none", "--nodes", "1", "--ops", "4", "--faults", "threads", "--cores", "1")
        self.short_run("test $GOMAXPROCS = 1 && " + STORE + "none", GOMAXPROCS="1")

    def test_a_hold_at_no_site_is_named_and_breaks_nothing(self):
        for site, status, text in [("races-store+0x3001", 0, '"threads" faults did not pause a thread'), ("store.cpp:12", 2, "a file and an address")]:
            hold = {"fault": "threads", "node": 0, "at": 0, "until": 1000, "site": site}
            (self.folder / "s.json").write_text(json.dumps({"settings": {"nodes": 1}, "schedule": [hold]}))
            self.assertIn(text, self.record(STORE + "none", "--scenario", "s.json", statuses=[status]))

    def test_a_damaged_file_is_refused(self):
        program = self.folder / "races-store"
        whole = program.read_bytes()
        program.write_bytes(whole[:-100])  # the loader does not need the table of sections
        self.assertRegex(self.short_run(STORE + "none", statuses=[2]), "the 'threads' fault cannot read .*races-store")
        for seed in range(20):
            damaged, chance = bytearray(whole), random.Random(seed)
            for _ in range(4):
                damaged[-chance.randrange(1, 2400)] = chance.randrange(256)
            program.write_bytes(damaged)
            self.short_run(STORE + "none", statuses=[0, 2])

    def test_the_log_of_calls_names_paths_and_errors_and_changes_nothing(self):
        server = "cat /no/such/file; " + STORE + "none"
        self.short_run(server)
        history = self.read("h.jsonl")
        self.short_run(server, CLIO_CALL_LOG="calls.log")
        self.assertIn('openat(AT_FDCWD, "/no/such/file", 0) = ENOENT', self.read("calls.log"))
        self.assertEqual(self.read("h.jsonl"), history)


if __name__ == "__main__":
    unittest.main()
