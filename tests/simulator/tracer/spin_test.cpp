// Threads that wait by running: they let others and time go on, and are not made late.
#include <sstream>

#include "tests/simulator/tracer/simulated.hpp"
#include "tests/support/paths.hpp"

namespace clio::test {
namespace {

using tracer::kMillisecond;

class Spinning : public SimulatorTest {};

TEST_F(Spinning, LoopsThatPollLetTimePass) {
  const std::string begin = "import select, time\nend = time.time() + 1\nwhile time.time() < end: ";
  for (const char* body : {"pass", "select.select([0], [], [], 0)"}) {
    Simulated simulated;
    EXPECT_EQ(simulated.run(python_with_os(begin + body)).status, 0);
    EXPECT_LT(simulated.simulator().now(), 1100 * kMillisecond);
  }
}

TEST_F(Spinning, ALoopThatYieldsIsNotLate) {
  const std::string line = python_with_os(R"(import time
start = time.monotonic()
for request in range(5):
    for _ in range(5000): sched_yield()
    write(1, b'.')
print(time.monotonic() - start < 0.1))");
  EXPECT_EQ(Simulated().run(line).output, ".....True\n");
}

/// Python statements that run `body` in each round of `loop`, whatever it raises, and print the rounds and the seconds.
std::string retrying(const std::string& loop, const std::string& body) {
  return python_with_os(R"(import fcntl, select, socket, time
ours, theirs = socket.socketpair()
ours.setblocking(False)
listener = socket.create_server(('127.0.0.1', 7000))
listener.setblocking(False)
datagrams = socket.socket(type=socket.SOCK_DGRAM)
held, empty = open('lock', O_RDWR | O_CREAT), open('lock', O_RDONLY)
fcntl.flock(held, fcntl.LOCK_EX)
child = fork() or time.sleep(100)
def lock():
    file = open('lock', O_RDWR | O_CREAT)
    try: fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    finally: close(file)
rounds, start = 0, time.monotonic()
while )" + loop +
                        ":\n    rounds += 1\n    try: " + body + "\n    except OSError: pass\nprint(rounds, time.monotonic() - start)");
}

std::pair<int, double> rounds_and_seconds(const std::string& command) {
  Simulated simulated;
  const SimulatedProgram& program = simulated.run(command);
  EXPECT_EQ(program.status, 0) << program.errors;
  std::pair<int, double> result;
  std::istringstream(program.output) >> result.first >> result.second;
  return result;
}

TEST_F(Spinning, ALoopOfFailingCallsReachesItsDeadlineInFewRounds) {
  for (const char* body : {"ours.send(bytes(1 << 20))", "ours.recv(1)", "listener.accept()", "socket.socket().connect(('127.0.0.1', 7001))",
                           "lock()", "waitpid(child, WNOHANG)", "open('missing', O_RDONLY)", "mkdir('.')", "read(empty, 1)",
                           "select.select([ours], [], [], 0)", "write(2, b'again'), stat('missing')"}) {
    const auto [rounds, seconds] = rounds_and_seconds(retrying("time.monotonic() < start + 0.1", body));
    EXPECT_LT(rounds, 600) << body;
    EXPECT_LT(seconds, 0.102) << body;
  }
}

TEST_F(Spinning, ALoopThatSendsUntilADeadlineSendsNoMoreThanARealOne) {
  const int rounds = rounds_and_seconds(retrying("time.monotonic() < start + 0.1", "datagrams.sendto(b'.', ('127.0.0.1', 7001))")).first;
  EXPECT_GT(rounds, 3000);
  EXPECT_LT(rounds, 7000);
}

TEST_F(Spinning, ALoopThatIsNoRetryUntilADeadlineIsNotLate) {
  for (const char* body : {"ours.recv(1)", "time.time(), stat(f'missing{rounds}')", "time.time(), write(held, b'.'), mkdir('.')",
                           "time.time(), fcntl.lockf(held, fcntl.LOCK_SH), stat('journal')", "time.time(), select.epoll().poll(0)"}) {
    EXPECT_LT(rounds_and_seconds(retrying("rounds < 2000", body)).second, 0.02) << body;
  }
}

TEST_F(Spinning, ALoopThatOnlyLooksLikeARetryIsLateByLittleMoreThanTwoSeconds) {
  EXPECT_LT(rounds_and_seconds(retrying("rounds < 20000", "pread(empty, 1, 0), time.time(), stat('stop')")).second, 2.5);
}

TEST_F(Spinning, GivesWayAtTheSamePointEveryTime) {
  const auto end_of_run = [] {
    Simulated simulated;
    EXPECT_EQ(simulated.run("'" + binary_dir() + "/bin/clio_conformance' machine spin").output, "== spin\nturn.load(): 10\n");
    return simulated.simulator().now();
  };
  const tracer::Nanos first = end_of_run();
  for (int again = 0; again < 3; ++again) EXPECT_EQ(end_of_run(), first);
}

TEST_F(Spinning, ALoopWithALockGivesWayAtTheSameRoundEveryTime) {
  const std::string line = python_with_os(R"(import ctypes
libc, mutex, done, rounds = ctypes.PyDLL(None), ctypes.create_string_buffer(64), ctypes.c_long(0), 0
libc.pthread_create(ctypes.byref(ctypes.c_long()), None, libc.time, ctypes.byref(done))
while not done.value: libc.pthread_mutex_lock(mutex), libc.pthread_mutex_unlock(mutex), (rounds := rounds + 1)
print(rounds))");
  bool has_spun = false;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    const std::string rounds = Simulated({.seed = seed}).run(line).output;
    EXPECT_EQ(Simulated({.seed = seed}).run(line).output, rounds);
    has_spun = has_spun || std::stoi(rounds) > 1000;
  }
  EXPECT_TRUE(has_spun);
}

TEST_F(Spinning, WorkThatIsDoubledUntilItTakesTenMicrosecondsEndsSoon) {
  const std::string line = python_with_os(R"(import time
for attempt in range(100):
    rounds, took = 1, 0
    while took <= 10000:
        rounds, began = 2 * rounds, time.monotonic_ns()
        took = time.monotonic_ns() - began
    assert rounds < 1 << 24
print('measured'))");
  EXPECT_EQ(Simulated().run(line).output, "measured\n");
}

std::string error_of(const std::string& statements, tracer::Options options) {
  try {
    Simulated(std::move(options)).run(python_with_os(statements));
  } catch (const tracer::Error& error) {
    return error.what();
  }
  return "";
}

TEST_F(Spinning, ALoopThatCountsIsEndedWithAdvice) {
  // The second loop makes a system call after every few hundred clock reads. Each read advances virtual time by about 1.7 us, so the loop
  // counts as stuck only if an iteration takes more than 20 times as long. The sum takes about 100 us on a fast processor.
  for (const char* loop : {"n = 0\nwhile True: n += 1", "import time\nend = time.time() + 1\nwhile time.time() < end: sum(range(10000))"}) {
    const std::string error = error_of(loop, {.spin_limit = std::chrono::milliseconds(200)});
    EXPECT_TRUE(error.starts_with("the thread \"python3\" of the program 1 has used 200 ms of CPU time")) << error;
    EXPECT_NE(error.find(", called from "), std::string::npos) << error;
    EXPECT_NE(error.find("CLIO_SPIN_LIMIT"), std::string::npos);
  }
}

}  // namespace
}  // namespace clio::test
