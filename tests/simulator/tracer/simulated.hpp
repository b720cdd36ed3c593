#pragma once

#include <gtest/gtest.h>

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/tracer/simulator.hpp"
#include "tests/support/simulation.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {

/// A fixture whose tests are skipped if the simulator is not available.
class SimulatorTest : public testing::Test {
 protected:
  void SetUp() override {
    if (!why_no_simulator().empty()) GTEST_SKIP() << why_no_simulator();
  }
};

/// Returns a shell command that runs Python statements. The statements must not contain a double quote.
inline std::string python_with_os(const std::string& statements) {
  return "/usr/bin/python3 -S -c \"from os import *\n" + statements + "\"";
}

/// What a simulated command has done so far.
struct SimulatedProgram {
  tracer::ProgramId id = 0;
  std::string output, errors;
  std::optional<int> status;  ///< set after it exits: the exit status, or 128 plus the signal number
};

/// A simulator for shell commands.
///
///     Simulated simulated({.seed = 7});
///     EXPECT_EQ(simulated.run("sleep 60; echo done").output, "done\n");
class Simulated {
 public:
  static constexpr tracer::Nanos kLimit = 600 * tracer::kSecond;

  /// Creates a temporary data directory if the options do not specify one.
  explicit Simulated(tracer::Options options = {});

  /// Starts a command in the data directory of the simulated `host`. The returned object is updated as the simulator runs, and lives as
  /// long as this object.
  const SimulatedProgram& start(const std::string& line, tracer::HostId host = 0);
  /// Runs until the program exits or `limit` of virtual time has passed.
  const SimulatedProgram& finish(const SimulatedProgram& program, tracer::Nanos limit = kLimit);
  const SimulatedProgram& run(const std::string& line, tracer::HostId host = 0) { return finish(start(line, host)); }
  void run_for(tracer::Nanos duration);

  [[nodiscard]] tracer::Simulator& simulator() { return *simulator_; }
  [[nodiscard]] std::vector<std::string> remarks() const { return simulator_->remarks(); }
  /// Returns the real path of a host's data directory, and creates the directory if it is missing.
  [[nodiscard]] std::string folder(tracer::HostId host = 0) const;

 private:
  void run_until(const std::function<bool()>& done, tracer::Nanos limit);

  TemporaryFolder temporary_;
  std::string data_folder_;
  std::vector<std::string> host_names_;
  std::deque<SimulatedProgram> programs_;
  std::unique_ptr<tracer::Simulator> simulator_;
};

}  // namespace clio::test
