// Time, turns, and the ends of programs. What programs see of single system calls is in conformance_test.cpp.
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <fstream>
#include <set>

#include "tests/simulator/tracer/simulated.hpp"

namespace clio::test {
namespace {

using tracer::kMillisecond;
using tracer::kSecond;

class Scheduler : public SimulatorTest {};

std::string in_python(const std::string& code) { return "python3 -S -c '" + code + "'"; }

TEST_F(Scheduler, ADayPassesAtOnce) {
  Simulated simulated;
  const SimulatedProgram& program = simulated.start("date +%F; sleep 86400; date +%F");
  EXPECT_EQ(simulated.finish(program, 90'000 * kSecond).output, "2023-11-14\n2023-11-15\n");
}

TEST_F(Scheduler, TheSeedDecidesWhoRunsFirst) {
  const auto order_with = [](std::uint64_t seed) {
    return Simulated({.seed = seed}).run("for i in 1 2 3 4; do (sleep 1; echo $i $$) & done; wait").output;
  };
  std::set<std::string> orders;
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    const std::string order = order_with(seed);
    EXPECT_EQ(order, order_with(seed));
    orders.insert(order);
  }
  EXPECT_GT(orders.size(), 3U);
}

TEST_F(Scheduler, EachHostHasItsOwnClocks) {
  Simulated simulated;
  simulated.simulator().set_drift(1, 100'000);
  simulated.simulator().set_clock_offset(1, -1000 * kSecond);
  const SimulatedProgram& usual = simulated.start("sleep 105; date +%s", 0);
  EXPECT_EQ(simulated.run("date +%s; sleep 110; date +%s", 1).output, "1699999000\n1699999110\n");
  EXPECT_EQ(simulated.simulator().now() / kSecond, 100);
  EXPECT_EQ(simulated.finish(usual).output, "1700000105\n");
}

TEST_F(Scheduler, OnlyWaitsForTheWallClockFollowItsJumps) {
  const std::string libc = "import ctypes, time\nend = (ctypes.c_long * 2)(1700000100, 0)\n";
  for (const tracer::Nanos jump : {-50 * kSecond, 50 * kSecond}) {
    Simulated simulated;
    const SimulatedProgram& absolute = simulated.start(in_python(libc + "ctypes.CDLL(None).clock_nanosleep(0, 1, end, None)"));
    const SimulatedProgram& relative = simulated.start("sleep 200");
    simulated.run_for(10 * kSecond);
    simulated.simulator().set_clock_offset(0, jump);
    EXPECT_EQ(simulated.finish(absolute).status, 0);
    EXPECT_EQ(simulated.simulator().now() / kSecond, 100 - jump / kSecond);
    simulated.finish(relative);
    EXPECT_EQ(simulated.simulator().now() / kSecond, 200);
  }
}

TEST_F(Scheduler, APausedHostStandsStillWhileItsClockGoesOn) {
  Simulated simulated;
  const SimulatedProgram& program = simulated.start("sleep 2; date +%s");
  simulated.run_for(kSecond);
  simulated.simulator().set_paused(0, true);
  simulated.run_for(9 * kSecond);
  EXPECT_EQ(program.output, "");
  simulated.simulator().set_paused(0, false);
  EXPECT_EQ(simulated.finish(program).output, "1700000010\n");
}

TEST_F(Scheduler, AnUnknownCallFailsAndIsNamedOnce) {
  Simulated simulated;
  const std::string line = "ionice true; nice true; unshare true; unshare true";
  EXPECT_NE(simulated.run(line).status, 0);
  EXPECT_EQ(simulated.remarks(),
            std::vector<std::string>{"the program 1 makes the system call unshare, which the simulator does not support"});
}

TEST_F(Scheduler, SignalsStayWithinAHost) {
  Simulated simulated;
  const SimulatedProgram& other = simulated.start("echo $$; sleep 5; echo alive", 1);
  simulated.run_for(kSecond);
  EXPECT_NE(simulated.run("kill -0 " + other.output).status, 0);
  EXPECT_EQ(simulated.run("kill $$; sleep 1").status, 128 + SIGTERM);
  EXPECT_TRUE(simulated.finish(other).output.ends_with("alive\n"));
}

TEST_F(Scheduler, SigkillReachesAProcessOfAnotherHostEvenIfThatIsPaused) {
  Simulated simulated;
  const SimulatedProgram& other = simulated.start("echo $$; sleep 5", 1);
  simulated.run_for(kSecond);
  simulated.simulator().set_paused(1, true);
  EXPECT_EQ(simulated.run("kill -KILL " + other.output).status, 0);
  EXPECT_EQ(simulated.finish(other).status, 128 + SIGKILL);
}

TEST_F(Scheduler, WhatAProgramStartedEndsWithIt) {
  Simulated simulated;
  EXPECT_EQ(simulated.run("setsid sh -c 'sleep 2; echo > late' & sleep 1; exit 3").status, 3);
  simulated.run_for(5 * kSecond);
  EXPECT_FALSE(std::ifstream(simulated.folder() + "/late"));
  EXPECT_EQ(waitpid(-1, nullptr, WNOHANG | __WALL), -1) << "a real process is left";
}

TEST_F(Scheduler, NoProcessOutlivesAKilledTracer) {
  int report[2];
  ASSERT_EQ(pipe(report), 0);
  const TemporaryFolder data;
  const pid_t tracer = fork();
  if (tracer == 0) {
    const std::unique_ptr<tracer::Simulator> simulator = tracer::Simulator::make({.data_folder = data.path()});
    (void)simulator->start({.line = "(setsid sleep 100 &); sleep 100"});
    bool over = false;
    simulator->at(kSecond, [&] { over = true; });
    while (!over) simulator->step();
    std::string children;  // the shell, and the orphan
    std::getline(std::ifstream("/proc/thread-self/children"), children);
    if (write(report[1], children.data(), children.size()) > 0) pause();
    _exit(1);
  }
  close(report[1]);
  char text[64] = {};
  EXPECT_GT(read(report[0], text, sizeof text - 1), 0);
  close(report[0]);
  std::vector<pollfd> ends;
  std::istringstream children(text);
  for (pid_t child = 0; children >> child;) ends.push_back({static_cast<int>(syscall(SYS_pidfd_open, child, 0)), POLLIN, 0});
  kill(tracer, SIGKILL);
  waitpid(tracer, nullptr, 0);
  EXPECT_EQ(ends.size(), 2U);
  for (pollfd& end : ends) {
    EXPECT_EQ(poll(&end, 1, 60'000), 1);
    close(end.fd);
  }
}

/// Prints why there is no simulator in a process that may not call ptrace.
[[noreturn]] void simulate_without_ptrace(unsigned with_error) {
  sock_filter rules[] = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)), BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_ptrace, 0, 1),
                         BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | with_error), BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW)};
  const sock_fprog filter{std::size(rules), rules};
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter);
  try {
    const Simulated refused;
  } catch (const tracer::Error& error) {
    std::fputs(error.what(), stderr);
  }
  _exit(0);
}

TEST_F(Scheduler, SaysWhyTracingIsNotAllowed) {
  EXPECT_EXIT(simulate_without_ptrace(ENOSYS), testing::ExitedWithCode(0), "is running under an emulator");
  EXPECT_EXIT(simulate_without_ptrace(EPERM), testing::ExitedWithCode(0), "may not be traced here: a security policy forbids ptrace");
}

}  // namespace
}  // namespace clio::test
