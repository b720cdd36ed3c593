#pragma once

#include <string>

#include "src/simulator/tracer/simulator.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {

/// Returns why the simulator is not available on this machine or in this build, or an empty string if it is available. This function is
/// inline because tests/support does not link the tracer.
[[nodiscard]] inline const std::string& why_no_simulator() {
  static const std::string reason = []() -> std::string {
    try {
      const TemporaryFolder folder;
      (void)tracer::Simulator::make({.data_folder = folder.path()});
      return "";
    } catch (const tracer::Error& error) {
      return error.what();
    }
  }();
  return reason;
}

}  // namespace clio::test
