#include <gtest/gtest.h>
#include <sys/stat.h>

#include <filesystem>
#include <set>

#include "tests/simulator/tracer/simulated.hpp"

namespace clio::test {
namespace {

namespace fs = std::filesystem;

/// Makes a folder this process's working folder for as long as it lives.
class EnteredFolder {
 public:
  explicit EnteredFolder(const std::string& path) {
    fs::create_directories(path);
    fs::current_path(path);
  }
  ~EnteredFolder() { fs::current_path(before_); }
  EnteredFolder(const EnteredFolder&) = delete;
  EnteredFolder& operator=(const EnteredFolder&) = delete;

 private:
  fs::path before_ = fs::current_path();
};

/// Both streams of a command that starts in the working folder and must succeed.
std::string told_by(Simulated& simulated, const std::string& line) {
  std::string text;
  std::optional<int> status;
  const auto take = [&text](std::string_view bytes) { text += bytes; };
  (void)simulated.simulator().start(
      {.name = "program", .line = line, .output = take, .errors = take, .ended = [&status](int how) { status = how; }});
  while (!status && simulated.simulator().step()) {
  }
  EXPECT_EQ(status, 0) << text;
  return text;
}

std::string told_in(const std::string& folder, const std::string& line, tracer::Options options = {}) {
  const EnteredFolder entered(folder);
  Simulated simulated(std::move(options));
  (void)simulated.folder();
  return told_by(simulated, line);
}

class FilesInSimulator : public SimulatorTest {
 protected:
  void SetUp() override {
    if (!fs::exists("/usr/bin/python3")) GTEST_SKIP() << "/usr/bin/python3 is missing";
    SimulatorTest::SetUp();
  }

  TemporaryFolder temporary;
  const std::string root = fs::canonical(temporary.path()).string();
};

TEST_F(FilesInSimulator, AProgramSeesTheSameFromAnotherFolder) {
  const std::string script = R"(import os, sys, subprocess, sibling
print(__file__, os.getcwd(), os.path.realpath(sibling.__file__), sys.path[0], id(object()))
os.makedirs("/clio/data/n0/a/b")
with open("/clio/data/n0/a/file", "w") as file:
    file.write("text")
    print(os.readlink(f"/proc/self/fd/{file.fileno()}"))
os.symlink("/clio/data/n0/a", "/clio/data/n0/link")
print(os.readlink("/clio/data/n0/link"), sorted(os.listdir("/clio/data/n0/link")))
for path in (".", "..", __file__, "/clio", "/clio/up", "/clio/data/n0/link", "/clio/data/n0/a/file"):
    status = os.lstat(path)
    print(status, status.st_mtime_ns, status.st_blocks, os.statvfs(path))
print([(entry.name, entry.inode()) for entry in os.scandir("..")], open("/proc/self/maps").read(), flush=True)
subprocess.run([os.path.abspath("../tool")])
os.chdir("/clio/data/n0/link")
print(os.getcwd())
)";
  std::vector<std::string> outputs;
  for (const std::string project : {"p", "a/much/deeper/and/longer/project"}) {
    (void)temporary.write(project + "/server.py", script);
    (void)temporary.write(project + "/sibling.py", "");
    fs::permissions(temporary.write(project + "/tool", "#!/bin/sh\necho tool $0\n"), fs::perms::owner_all);
    const std::string data = root + "/" + project + "-data";
    fs::create_directories(data);
    outputs.push_back(told_in(root + "/" + project + "/run", "/usr/bin/python3 ../server.py", {.data_folder = data}));
  }
  EXPECT_EQ(outputs[0], outputs[1]);
  EXPECT_EQ(outputs[0].find(root), std::string::npos) << outputs[0];
  EXPECT_NE(outputs[0].find("\n/clio/data/n0/a ['b', 'file']\n"), std::string::npos) << outputs[0];
  EXPECT_TRUE(outputs[0].ends_with("tool ./../tool\n/clio/data/n0/a\n")) << outputs[0];
}

TEST_F(FilesInSimulator, MkdirWalksDownTheSeenPaths) {
  const std::string data = root + "/data";
  fs::create_directories(data);
  EXPECT_EQ(told_in(root + "/project", "mkdir -p /clio/data/n0/a/b \"$PWD/c/d\"", {.data_folder = data}), "");
  std::set<std::string> made;
  for (const auto& entry : fs::recursive_directory_iterator(root)) made.insert(entry.path().string().substr(root.size()));
  EXPECT_EQ(made, (std::set<std::string>{"/data", "/data/n0", "/data/n0/a", "/data/n0/a/b", "/project", "/project/c", "/project/c/d"}));
}

TEST_F(FilesInSimulator, InstalledFilesKeepTheirPathsAndTimesFromAnyWorkingFolder) {
  const std::string line = python_with_os("print(readlink('/proc/self/exe'), stat(path.__file__).st_mtime_ns)");
  const std::string usual = told_in(root, line);
  EXPECT_TRUE(usual.starts_with(fs::canonical("/usr/bin/python3").string() + " ")) << usual;
  EXPECT_EQ(usual.find(" 1699913600"), std::string::npos) << "the time of the user's files";
  for (const char* folder : {"/", "/usr", "/usr/share"}) EXPECT_EQ(told_in(folder, line), usual) << folder;
}

TEST_F(FilesInSimulator, MessagesGetRealPathsBack) {
  const EnteredFolder entered(root + "/project");
  Simulated simulated({.data_folder = root});
  const std::string seen = told_by(simulated, "echo \"$PWD/a.py, $(realpath ../b) and /clio/data/n1\"");
  EXPECT_EQ(simulated.simulator().with_real_paths(seen), root + "/project/a.py, " + root + "/b and " + root + "/n1\n");
}

TEST_F(FilesInSimulator, ListingsAreSortedAndLeaveOutTheCallersOutput) {
  for (const char* name : {"m", "run.jsonl", "z", "a", "sub/run.jsonl"}) (void)temporary.write(name, "");
  const std::string line = python_with_os("f = open('.', O_RDONLY)\nprint(listdir(f))\nmkdir('b')\nprint(listdir(f), listdir('sub'))");
  EXPECT_EQ(told_in(root, line, {.unlisted = [](std::string_view name) { return name == "run.jsonl"; }}),
            "['a', 'm', 'sub', 'z']\n['a', 'b', 'm', 'sub', 'z'] ['run.jsonl']\n");
}

TEST_F(FilesInSimulator, ALongListingCanBeRemovedWhileItIsRead) {
  for (int number = 0; number < 400; ++number) (void)temporary.write("many/" + std::string(200, 'x') + std::to_string(number), "");
  EXPECT_EQ(told_in(root, python_with_os("print(len([unlink(e.path) for e in scandir('many')]))\nrmdir('many')")), "400\n");
}

TEST_F(FilesInSimulator, AnEditedSourceIsNeverTakenFromPythonsCache) {
  (void)temporary.write("edited.py", "print(1)");
  const std::string line = "PYTHONDONTWRITEBYTECODE= " + python_with_os("import edited");
  EXPECT_EQ(told_in(root, line), "1\n");
  (void)temporary.write("edited.py", "print(2)");
  EXPECT_EQ(told_in(root, line), "2\n");
}

TEST_F(FilesInSimulator, ANewFileHasANewNumberAndTheVirtualTime) {
  EXPECT_EQ(Simulated().run("for i in 1 2 3; do : >f; stat -c %i f; rm f; done | sort -u | wc -l").output, "3\n");
  EXPECT_EQ(Simulated().run(": >f; stat -c %Y f; sleep 5; echo >>f; stat -c %Y f; touch -d @7 f; stat -c %Y f").output,
            "1700000000\n1700000005\n7\n");
}

TEST_F(FilesInSimulator, TimesFollowTheDate) {
  Simulated simulated({.date = 2'000'000'000 * tracer::kSecond});
  EXPECT_EQ(simulated.run("date +%s; stat -c %Y . /etc/hosts; : >f; stat -c %Y f; grep btime /proc/stat").output,
            "2000000000\n1999913600\n1999913600\n2000000000\nbtime 1999999000\n");
}

TEST_F(FilesInSimulator, AProcessShowsWhenItStarted) {
  Simulated simulated;
  simulated.simulator().set_clock_offset(0, 7 * tracer::kSecond);
  const std::string line = "sleep 60; cut -d' ' -f22 /proc/$$/stat /proc/self/stat; grep btime /proc/stat";
  EXPECT_EQ(simulated.run(line).output, "100000\n106000\nbtime 1699999007\n");
}

TEST_F(FilesInSimulator, RandomnessComesFromTheSeed) {
  const auto drawn = [](std::uint64_t seed) { return Simulated({.seed = seed}).run("od -An -N16 -x /dev/urandom").output; };
  EXPECT_EQ(drawn(1), drawn(1));
  EXPECT_NE(drawn(1), drawn(2));
}

TEST_F(FilesInSimulator, TheRandomDeviceOfCppComesFromTheSeed) {
  // `name` is a std::string that holds "default".
  const std::string line = python_with_os(R"(from ctypes import *
library, device, text = CDLL('libstdc++.so.6'), create_string_buffer(8192), create_string_buffer(b'default')
name = (c_size_t * 4)(addressof(text), 7, 7, 0)
library._ZNSt13random_device7_M_initERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE(device, name)
print([library._ZNSt13random_device9_M_getvalEv(device) for _ in range(4)]))");
  const auto drawn = [&](std::uint64_t seed) { return told_in(root, line, {.seed = seed}); };
  EXPECT_EQ(drawn(1), drawn(1));
  EXPECT_NE(drawn(1), drawn(2));
}

TEST_F(FilesInSimulator, StandardStreamsHavePaths) {
  Simulated simulated;
  const SimulatedProgram& program =
      simulated.run("echo a >/dev/stdout; echo b >/dev/stderr; ln -s /dev/stdout log; echo c >>log; echo d | cat /dev/fd/0");
  EXPECT_EQ(program.output, "a\nc\nd\n");
  EXPECT_EQ(program.errors, "b\n");
}

TEST_F(FilesInSimulator, TheMachineIsTheSameEverywhere) {
  Simulated simulated;
  EXPECT_EQ(simulated.run("grep -c ^processor /proc/cpuinfo; head -n1 /proc/meminfo; cat /etc/hosts").output,
            "1\nMemTotal:        8388608 kB\n127.0.0.1 localhost\n::1 localhost\n");
  EXPECT_EQ(simulated.run("for f in /proc/1 /proc/interrupts /sys/kernel; do test -e $f || echo none; done").output, "none\nnone\nnone\n");
  EXPECT_EQ(simulated.remarks(), std::vector<std::string>{});
}

TEST_F(FilesInSimulator, EveryWayOfCountingCoresAgrees) {
  const std::string line =
      "nproc; getconf _NPROCESSORS_ONLN; getconf _NPROCESSORS_CONF; grep -c ^processor /proc/cpuinfo; "
      "grep -c '^cpu[0-9]' /proc/stat; ls -d /sys/devices/system/cpu/cpu[0-9]* | wc -l; "
      "cat /sys/devices/system/cpu/cpu*/topology/thread_siblings | sort -u | wc -l; "
      "for list in $(cat /sys/devices/system/cpu/online; sed -n 's/Cpus_allowed_list://p' /proc/self/status); "
      "do echo $((${list#*-} + 1)); done";
  for (const std::size_t cores : {1U, 3U, 64U}) {
    std::string expected;
    for (int way = 0; way < 9; ++way) expected += std::to_string(cores) + "\n";
    EXPECT_EQ(Simulated({.cores = cores}).run(line).output, expected);
  }
}

TEST_F(FilesInSimulator, TailFollowsAFileByItsWatch) {
  EXPECT_EQ(
      Simulated().run(": >log; (sleep 5; echo new >>log; sleep 1; echo newer >>log) & tail -f log | { read -r line; echo $line; }").output,
      "new\n");
}

TEST_F(FilesInSimulator, OnlyLocalhostHasAddressesAndIpv4IsFirst) {
  const std::string line = python_with_os(R"(import socket
for name in (socket.gethostname(), 'nothing.invalid'):
    try: print([found[4][0] for found in socket.getaddrinfo(name, 80, type=socket.SOCK_STREAM)])
    except socket.gaierror: print('unknown'))");
  EXPECT_EQ(Simulated().run(line).output, "['127.0.0.1', '::1']\nunknown\n");
}

TEST_F(FilesInSimulator, ANamedPipeIsRefusedByName) {
  Simulated simulated;
  ASSERT_EQ(::mkfifo((simulated.folder() + "/old").c_str(), 0600), 0);
  EXPECT_EQ(simulated.run("mkfifo new").status, 1);
  EXPECT_EQ(simulated.run("cat old").status, 1);
  EXPECT_EQ(simulated.remarks(),
            (std::vector<std::string>{"the program 1 creates a named pipe (FIFO) or a device, which the simulator does not support",
                                      "the program 2 opens a named pipe (FIFO), which the simulator does not support"}));
}

}  // namespace
}  // namespace clio::test
