// Threads that wait by running: they let others and time go on, and are not made late.
#include "tests/support/paths.hpp"
#include "tests/tracer/simulated.hpp"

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

TEST_F(Spinning, GivesWayAtTheSamePointEveryTime) {
  const auto end_of_run = [] {
    Simulated simulated;
    EXPECT_EQ(simulated.run("'" + binary_dir() + "/bin/clio_conformance' machine spin").output, "== spin\nturn.load(): 10\n");
    return simulated.simulator().now();
  };
  const tracer::Nanos first = end_of_run();
  for (int again = 0; again < 3; ++again) EXPECT_EQ(end_of_run(), first);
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
  // The second one makes a system call now and then, when it has read the clock often enough.
  for (const char* loop : {"n = 0\nwhile True: n += 1", "import time\nwhile True: sum(range(2000)), time.time()"}) {
    const std::string error = error_of(loop, {.spin_limit = std::chrono::milliseconds(200)});
    EXPECT_TRUE(error.starts_with("a thread of the program 1 has used 200 ms of CPU time")) << error;
    EXPECT_NE(error.find("CLIO_SPIN_LIMIT"), std::string::npos);
  }
}

}  // namespace
}  // namespace clio::test
