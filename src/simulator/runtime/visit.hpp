#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "src/simulator/runtime/runtime.hpp"

namespace clio {

/// What `clio debug` wants done at a moment of a simulated run. It hands this to the run's process in the variable kVariable.
struct Visit {
  static constexpr const char* kVariable = "CLIO_VISIT";
  static constexpr run::Time kLineTakes = 2 * run::kMillisecond;  ///< at most

  run::Time at = 0;  ///< on the history's clock
  std::size_t node = 0;
  std::string line = {};     ///< if given, the moment is when the node writes this line, shortly before `at`
  std::string files = {};    ///< the folder for copies of the nodes' folders
  std::string command = {};  ///< runs in the simulation
  std::string core = {};     ///< the path of a core file
  bool gdb = false;
  std::string done = {};  ///< a file that gets the exit status of `clio debug`; it stays missing if the run ends before the moment

  [[nodiscard]] std::string text() const;
};

/// The run that is visited.
struct Visited {
  Runtime& runtime;
  run::Time origin;  ///< of the history's clock, on the runtime's
  std::vector<std::string> nodes;
  std::filesystem::path data;  ///< has "n0", "n1", ..., or with roles the names of the nodes
  /// Fills in a command's placeholders for a node. Throws std::runtime_error.
  std::function<std::string(const std::string& command, std::size_t node)> fill;
  run::Roles roles = {};
};

/// Does nothing unless a visit is asked for. Otherwise the visit happens at its moment, and then ends this process. What it prints goes to
/// the descriptors 3 and 4, in the place of standard output and standard error.
void plan_asked_visit(const Visited& visited);

}  // namespace clio
