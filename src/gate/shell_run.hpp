#pragma once

#include <atomic>
#include <chrono>
#include <filesystem>
#include <string>

#include "src/gate/run.hpp"
#include "src/record/client_process.hpp"

namespace clio::gate {

/// A shell command that makes one run.
struct ShellRun {
  std::string command;
  std::filesystem::path output;  ///< gets its standard output and error
  std::chrono::milliseconds limit{};
  ClientProcess::Environment environment = {};
  const std::atomic<int>* stop = nullptr;  ///< borrowed; once it is not 0, the command is ended as if its time were over
};

struct ShellEnd {
  /// `passed` if the command ended by itself, with any status. Otherwise `cut_short` or `not_run`.
  Grade grade = Grade::passed;
  std::string how;  ///< "exited with status 1", "it was not over after 120 s"

  [[nodiscard]] bool has_status(int status) const { return how == "exited with status " + std::to_string(status); }
};

/// Runs the command and waits for it. Nothing that it has started outlives this call, or this process.
[[nodiscard]] ShellEnd run_shell(const ShellRun& run);

}  // namespace clio::gate
