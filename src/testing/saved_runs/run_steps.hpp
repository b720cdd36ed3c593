#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "src/simulator/scenario/ids.hpp"

namespace clio {

/// A high-level event of a trace, for display to the user. Packets are not included.
struct RunStep {
  enum class Kind : std::uint8_t { fault, healing, exit, call, answer, log };
  run::Time at = 0;  ///< on the history's clock
  Kind kind = Kind::log;
  std::string text;       ///< the line shown to the user, such as "crash of n0 begins" or "n1 logs: became leader"
  std::size_t node = 0;   ///< the node that exited or logged the line
  std::string said = {};  ///< the unmodified log line, or the name of the fault
};

/// Reads the steps from a trace file. `nodes` contains the node names. Returns no steps if the trace cannot be read.
[[nodiscard]] std::vector<RunStep> steps_of_trace(const std::filesystem::path& trace, const std::vector<std::string>& nodes);

}  // namespace clio
