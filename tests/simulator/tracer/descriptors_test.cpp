// What descriptors do only in the simulator. tests/simulator/tracer/conformance_test.cpp compares the rest with Linux.
#include <filesystem>

#include "tests/simulator/tracer/simulated.hpp"

namespace clio::test {
namespace {

class SimulatedDescriptors : public SimulatorTest {
 protected:
  void SetUp() override {
    if (!std::filesystem::exists("/usr/bin/python3")) GTEST_SKIP() << "there is no /usr/bin/python3";
    SimulatorTest::SetUp();
  }
  static std::string python(const std::string& script) { return "exec /usr/bin/python3 -ISu -c '" + script + "'"; }
};

TEST_F(SimulatedDescriptors, ALockIsAwaitedInVirtualTimeUntilItsHolderIsKilled) {
  Simulated simulated;
  const std::string locking = python(R"(
import fcntl, time
lock = open("lock", "w")
fcntl.lockf(lock, fcntl.LOCK_EX)
print("locked")
time.sleep(100))");
  const SimulatedProgram& holder = simulated.start(locking);
  simulated.run_for(tracer::kSecond);
  const SimulatedProgram& waiter = simulated.start(locking);
  simulated.run_for(tracer::kSecond);
  EXPECT_EQ(holder.output, "locked\n") << holder.errors;
  EXPECT_EQ(waiter.output, "");
  simulated.simulator().kill(holder.id);
  simulated.run_for(10 * tracer::kMillisecond);
  EXPECT_EQ(waiter.output, "locked\n") << waiter.errors;
}

TEST_F(SimulatedDescriptors, TimeoutsAndTimersRunOnTheHostsClock) {
  Simulated simulated;
  simulated.simulator().set_drift(0, 250'000);
  const SimulatedProgram& program = simulated.run(python(R"(
import ctypes, os, select, struct, time
libc = ctypes.CDLL(None)
timer = libc.timerfd_create(time.CLOCK_MONOTONIC, 0)
libc.timerfd_settime(timer, 0, struct.pack("4q", 7, 0, 7, 0), None)
select.epoll().poll(50)
select.poll().poll(50_000)
print(*struct.unpack("q", os.read(timer, 8)))
os.read(timer, 8)
select.select([], [], [], 20))"));
  EXPECT_EQ(program.output, "14\n") << program.errors;
  EXPECT_EQ(simulated.simulator().now() / tracer::kSecond, 100);  // 125 s on its clock
}

TEST_F(SimulatedDescriptors, StandardStreamsHoldMoreThanAPipe) {
  Simulated simulated;
  const std::string bytes(300'000, 'x');
  const SimulatedProgram& program = simulated.start("cat");
  EXPECT_TRUE(simulated.simulator().send(program.id, bytes));
  simulated.simulator().close_input(program.id);
  EXPECT_EQ(simulated.finish(program).status, 0);
  EXPECT_TRUE(program.output == bytes);
}

TEST_F(SimulatedDescriptors, FilesAreCopiedWithoutTheKernelsShortcuts) {
  Simulated simulated({.tracks_syncs = true});
  const SimulatedProgram& program =
      simulated.run("echo text > a && cp a b && " + python(R"(import shutil; shutil.copy("b", "c"); print(open("c").read(), end=""))"));
  EXPECT_EQ(program.output, "text\n") << program.errors;
  EXPECT_EQ(simulated.remarks(), std::vector<std::string>{});
}

TEST_F(SimulatedDescriptors, WhatWouldNeverReportIsNamed) {
  Simulated simulated;
  const SimulatedProgram& program = simulated.run(python(R"(
import fcntl, os
fcntl.fcntl(0, fcntl.F_SETFL, os.O_ASYNC))"));
  const std::vector<std::string> remarks = simulated.remarks();
  ASSERT_EQ(remarks.size(), 1U) << program.errors;
  EXPECT_NE(remarks[0].find("SIGIO"), std::string::npos);
}

}  // namespace
}  // namespace clio::test
