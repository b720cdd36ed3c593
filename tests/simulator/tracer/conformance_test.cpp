// The simulator is not the culprit: the program in tests/simulator/tracer/programs prints the same natively and simulated.
#include <sys/wait.h>

#include <cstdio>

#include "tests/simulator/tracer/simulated.hpp"
#include "tests/support/paths.hpp"

namespace clio::test {
namespace {

SimulatedProgram run_natively(const std::string& line) {
  const TemporaryFolder folder;
  SimulatedProgram native;
  FILE* const pipe = popen(("cd '" + folder.path().string() + "' && " + line).c_str(), "r");
  if (pipe == nullptr) return native;
  for (int byte = 0; (byte = std::fgetc(pipe)) != EOF;) native.output += static_cast<char>(byte);
  if (const int status = pclose(pipe); WIFEXITED(status)) native.status = WEXITSTATUS(status);
  return native;
}

class Conformance : public SimulatorTest, public testing::WithParamInterface<std::string> {};

TEST_P(Conformance, PrintsTheSameNativelyAndSimulated) {
  const std::string line = "'" + binary_dir() + "/bin/clio_conformance' " + GetParam() + " 2>&1";
  const SimulatedProgram native = run_natively(line);
  if (native.status == 77) GTEST_SKIP() << "this machine has no IPv6";
  ASSERT_EQ(native.status, 0) << native.output;
  // Each seed runs the threads in another order.
  for (std::uint64_t seed = 1; seed <= 3 && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    // The limit leaves time for an emulated machine.
    Simulated simulated({.seed = seed, .tracks_syncs = seed == 2, .spin_limit = std::chrono::minutes(10)});
    const SimulatedProgram& program = simulated.run(line);
    EXPECT_EQ(native.output, program.output);
    EXPECT_EQ(program.status, 0);
    EXPECT_EQ(simulated.remarks(), std::vector<std::string>{});
  }
}

INSTANTIATE_TEST_SUITE_P(Sections, Conformance,
                         testing::Values("tcp4", "tcp6", "udp4", "udp6", "unix", "names", "pipes", "descriptors", "poll", "epoll", "timers",
                                         "signals", "threads", "processes", "files", "machine"),
                         [](const testing::TestParamInfo<std::string>& section) { return section.param; });

}  // namespace
}  // namespace clio::test
