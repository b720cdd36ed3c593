// A branch of a snapshot goes on as the run without a snapshot does.
#include <sys/wait.h>
#include <unistd.h>

#include <fstream>
#include <iterator>

#include "tests/simulator/tracer/simulated.hpp"

namespace clio::test {
namespace {

/// Much of what the real kernel keeps for a process is in use at 1 s, and is changed or looked at later.
constexpr const char* kBusyProgram = R"(
import fcntl, mmap, random, signal, threading, time
if fork() == 0:
    time.sleep(1.5)
    try:
        fcntl.flock(open('locked', O_RDWR), fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError:
        print('still locked', flush=True)
    _exit(7)
log, gone, mapped = (open(name, O_RDWR | O_CREAT) for name in ('log', 'gone', 'mapped'))
unlink('gone'), write(gone, b'a'), write(log, b'first'), ftruncate(mapped, 10)
memory = mmap.mmap(mapped, 10)
signal.signal(signal.SIGALRM, lambda *_: print('alarm')), signal.alarm(2)
def count(name):
    for i in range(6):
        time.sleep(0.3), write(log, name), write(gone, name)
        memory[0] += 1
threads = [threading.Thread(target=count, args=(name,)) for name in (b'x', b'y')]
locked = open('locked', O_RDWR | O_CREAT)
fcntl.flock(locked, fcntl.LOCK_EX)
[one.start() for one in threads], [one.join() for one in threads], time.sleep(1)
rename('log', 'renamed'), mkdir('new'), close(locked), fcntl.flock(open('locked', O_RDWR), fcntl.LOCK_EX | fcntl.LOCK_NB)
print(wait()[1], pread(log, 99, 0), pread(gone, 99, 0), memory[0], fstat(log).st_nlink, sorted(listdir()), time.time(), urandom(4))
)";

class Branching : public SimulatorTest {
 protected:
  using Course = std::function<void(Simulated&, const SimulatedProgram&)>;

  /// Runs a command up to 1 s in a process of its own, because a snapshot must end so. Returns what `course` has told there.
  std::vector<std::string> told(const std::string& command, const Course& course) {
    const TemporaryFolder data;
    std::filesystem::remove(notes_ / "told");
    const pid_t child = fork();
    if (child == 0) {
      setenv("CLIO_TMPDIR", notes_.path().c_str(), 1);  // nothing is removed at its end
      try {
        Simulated simulated({.seed = 7, .data_folder = data.path().string(), .host_names = host_names_});
        const SimulatedProgram& program = simulated.start(command);
        simulated.run_for(tracer::kSecond);
        course(simulated, program);
        _exit(0);
      } catch (const tracer::Error& error) {
        tell(error.what());
      }
      _exit(0);
    }
    waitpid(child, nullptr, 0);
    std::ifstream file(notes_ / "told");
    std::vector<std::string> all;
    for (std::string one; std::getline(file, one, '\0');) all.push_back(one);
    return all;
  }
  void tell(const std::string& text) const { std::ofstream(notes_ / "told", std::ios::app) << text << '\0'; }
  void tell_end(Simulated& simulated, const SimulatedProgram& program) const { tell(simulated.finish(program).output + program.errors); }

  /// Each seed that is not 0 is that of one branch.
  Course branches(std::vector<std::uint64_t> seeds) {
    return [this, seeds = std::move(seeds)](Simulated& simulated, const SimulatedProgram& program) {
      tracer::Snapshots& snapshots = simulated.simulator();
      if (!snapshots.freeze()) return tell(snapshots.obstacle()), tell_end(simulated, program);
      for (const std::uint64_t seed : seeds) {
        if (snapshots.branch()) continue;
        if (seed != 0) snapshots.reseed(seed);
        return tell_end(simulated, program);
      }
    };
  }

  TemporaryFolder notes_;
  std::vector<std::string> host_names_;
};

TEST_F(Branching, GivesTheBytesOfThePlainRunHoweverManyBranchesCameBefore) {
  const std::string command = python_with_os(kBusyProgram);
  const std::string plain = told(command, [this](Simulated& simulated, const SimulatedProgram& one) { tell_end(simulated, one); }).at(0);
  ASSERT_TRUE(plain.starts_with("still locked\nalarm\n1792 b'first")) << plain;
  const std::vector<std::string> ends = told(command, branches({0, 5, 0, 5, 6}));
  ASSERT_EQ(ends.size(), 5U) << ends.at(0);
  EXPECT_EQ(ends[0], plain);
  EXPECT_EQ(ends[2], plain);
  EXPECT_EQ(ends[1], ends[3]);
  EXPECT_NE(ends[1], plain);
  EXPECT_NE(ends[1], ends[4]);
}

TEST_F(Branching, KeepsTheAddressFolderAndTmpOfANamedHost) {
  host_names_ = {"db-0"};
  const std::string command = python_with_os(R"(import socket, time
server = socket.create_server(('db-0', 5432))
files = [open(name, O_RDWR | O_CREAT | O_APPEND) for name in ('log', '/tmp/clio-test-log')]
[write(file, b'a') for file in files], time.sleep(2), [write(file, b'b') for file in files], mkdir('/tmp/clio-test-new')
client = socket.create_connection(('db-0', 5432))
print(getcwd(), server.accept()[1][0], [pread(file, 9, 0) for file in files]))");
  EXPECT_EQ(told(command, branches({0, 0})), std::vector<std::string>(2, "/clio/data/db-0 10.0.0.1 [b'ab', b'ab']\n"));
}

TEST_F(Branching, PutsBackHolesAndWrittenZeros) {
  const std::string command = python_with_os(R"(import ctypes, time
zeros, filled, punched, reserved = files = [open(name, O_RDWR | O_CREAT) for name in 'abcd']
write(zeros, bytes(70000)), ftruncate(filled, 70000), write(punched, bytes(70000)), posix_fallocate(reserved, 0, 70000)
time.sleep(2)
pread(reserved, 70000, 0)
print([(lseek(file, 0, SEEK_HOLE), fstat(file).st_blocks) for file in files])
pwrite(zeros, b'x', 9000), pwrite(filled, bytes(9000), 0), pwrite(reserved, b'x', 0)
ctypes.CDLL(None).fallocate(punched, 3, ctypes.c_long(0), ctypes.c_long(8192)))");
  const std::string plain = told(command, [this](Simulated& simulated, const SimulatedProgram& one) { tell_end(simulated, one); }).at(0);
  ASSERT_TRUE(plain.starts_with("[(70000, 144), ")) << plain;
  EXPECT_EQ(told(command, branches({0, 0, 0})), std::vector(3, plain));
}

TEST_F(Branching, IsRefusedWithTheReasonAndTheRunGoesOn) {
  const std::string shares = python_with_os("import mmap, time\nmemory = mmap.mmap(-1, 10)\ntime.sleep(2)\nprint('done')");
  const std::vector<std::string> ends = told(shares, branches({0}));
  ASSERT_EQ(ends.size(), 2U);
  EXPECT_TRUE(ends[0].ends_with("uses shared memory")) << ends[0];
  EXPECT_EQ(ends[1], "done\n");
  const std::string maps =
      "import mmap, time\nfile = open('f', O_RDWR | O_CREAT)\nwrite(file, b'a')\n"
      "memory = mmap.mmap(file, 1, mmap.MAP_PRIVATE)\nmemory[0] = 7\ntime.sleep(2)";
  EXPECT_TRUE(told(python_with_os(maps), branches({0})).at(0).ends_with("has modified a private mapping of a file in that directory"));
  EXPECT_EQ(told("echo >" + notes_ / "outside" + "; sleep 2; echo done", branches({0})),
            (std::vector<std::string>{"a program writes to " + notes_ / "outside" + ", outside the data directory", "done\n"}));
}

TEST_F(Branching, EndsAfterABranchThatHasChangedWhatCannotBePutBack) {
  const std::vector<std::string> last{"done\n", "the snapshot can no longer be restored"};
  EXPECT_EQ(told("mkdir old; sleep 2; rmdir old; echo done", branches({0, 0})), last);
  const std::string with_dup = "import fcntl, time\nfile = open('f', O_RDWR | O_CREAT)\ndup(file)\ntime.sleep(2)\nprint('done')\n";
  EXPECT_EQ(told(python_with_os(with_dup + "fcntl.fcntl(file, fcntl.F_SETFL, O_APPEND)"), branches({0, 0})), last);
  EXPECT_EQ(told(python_with_os(with_dup + "fcntl.flock(file, fcntl.LOCK_EX)"), branches({0})).back(),
            "a program locked a file through a descriptor that it shares with the snapshot");
}

}  // namespace
}  // namespace clio::test
