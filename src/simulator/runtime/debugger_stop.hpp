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
struct DebuggerStop {
  static constexpr const char* kVariable = "CLIO_DEBUGGER_STOP";
  /// Clio starts to watch the node's output for DebuggerStop::line this long before DebuggerStop::at.
  static constexpr run::Time kLineTakes = 2 * run::kMillisecond;

  run::Time at = 0;  ///< when to stop the run, measured from the start of the history
  std::size_t node = 0;
  std::string line = {};     ///< if set, stop as soon as the node logs this line, which may be slightly before `at`
  std::string files = {};    ///< the directory that receives copies of the nodes' directories
  std::string command = {};  ///< a command to run inside the simulation
  std::string core = {};     ///< if set, a core dump is written to this path
  bool gdb = false;
  std::string done = {};  ///< the stop writes its exit status to this file, for `clio debug`; not created if the run ends before `at`

  [[nodiscard]] std::string text() const;
};

/// The run that a DebuggerStop inspects.
struct InspectedRun {
  Runtime& runtime;
  run::Time origin;  ///< time 0 of the history, on the runtime's clock
  std::vector<std::string> nodes;
  std::filesystem::path data;  ///< contains one directory per node, named by node_name()
  /// Returns `command` with its placeholders replaced by the values for `node`. Throws std::runtime_error.
  std::function<std::string(const std::string& command, std::size_t node)> fill;
  run::Roles roles = {};
  std::map<std::size_t, std::string> images = {};  ///< the root directory of each node that has an image
};

/// If the environment variable DebuggerStop::kVariable requests a stop, schedules that stop. This process exits after the stop. The stop
/// prints to file descriptors 3 and 4 instead of standard output and standard error.
void plan_debugger_stop(const InspectedRun& inspected);

}  // namespace clio
