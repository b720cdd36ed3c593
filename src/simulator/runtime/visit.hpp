#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "src/simulator/runtime/runtime.hpp"

namespace clio {

/// A request from `clio debug` to stop a simulated run at a given time and inspect it. The request is passed to the run's process in the
/// environment variable kVariable.
struct Visit {
  static constexpr const char* kVariable = "CLIO_VISIT";
  /// `line` is recognised only if the node writes it at most this long before `at`.
  static constexpr run::Time kLineTakes = 2 * run::kMillisecond;

  run::Time at = 0;  ///< when to stop the run, measured from the start of the history
  std::size_t node = 0;
  std::string line = {};     ///< if set, the visit happens when the node logs this line, shortly before `at`
  std::string files = {};    ///< the directory that receives copies of the nodes' directories
  std::string command = {};  ///< a command to run inside the simulation
  std::string core = {};     ///< if set, a core dump is written to this path
  bool gdb = false;
  std::string done = {};  ///< a file that receives the exit status of `clio debug`; not created if the run ends before the visit

  [[nodiscard]] std::string text() const;
};

/// The run that a Visit inspects.
struct Visited {
  Runtime& runtime;
  run::Time origin;  ///< time 0 of the history, on the runtime's clock
  std::vector<std::string> nodes;
  std::filesystem::path data;  ///< contains the directories "n0", "n1", ..., or the nodes' names if there are roles
  /// Fills in a command's placeholders for a node. Throws std::runtime_error.
  std::function<std::string(const std::string& command, std::size_t node)> fill;
  run::Roles roles = {};
};

/// If the environment variable Visit::kVariable requests a visit, schedules that visit. This process exits after the visit. The visit
/// prints to file descriptors 3 and 4 instead of standard output and standard error.
void plan_asked_visit(const Visited& visited);

}  // namespace clio
