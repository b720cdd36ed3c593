#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "src/simulator/run/ids.hpp"

namespace clio::gate {

/// An event of a trace that a person can follow. Packets are not among them.
struct RunStep {
  enum class Kind : std::uint8_t { fault, healing, exit, call, answer, log };
  run::Time at = 0;  ///< on the history's clock
  Kind kind = Kind::log;
  std::string text;       ///< printable: "crash of n0 begins", "n1 logs: became leader"
  std::size_t node = 0;   ///< of an exit and a log line
  std::string said = {};  ///< the log line as it is, or the fault's name
};

/// Empty if the trace cannot be read. `nodes` has their names.
[[nodiscard]] std::vector<RunStep> steps_of_trace(const std::filesystem::path& trace, const std::vector<std::string>& nodes);

}  // namespace clio::gate
