#pragma once

#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <string_view>
#include <vector>

// Which processes of a command get the SIGTERM of a clean stop. The simulator and real runs share the rule.
//
// Tested by tests/testing/gate/clean_restart_test.cpp.
namespace clio::tracer {

struct ProcessTree {
  int id = 0;
  bool is_shell = false;
  bool handles_sigterm = false;  ///< it catches or blocks the signal
  bool is_filter = false;        ///< its standard input is a pipe, and not that of its parent
  std::vector<ProcessTree> children = {};

  [[nodiscard]] bool has_handler_below() const {
    return std::ranges::any_of(children, [](const ProcessTree& child) { return child.handles_sigterm || child.has_handler_below(); });
  }
};

/// `program` is the name of an executable file, after links are followed.
[[nodiscard]] inline bool is_shell(std::string_view program) {
  constexpr std::string_view kShells[] = {"sh", "dash", "bash", "ash", "busybox", "ksh", "ksh93", "mksh", "zsh"};
  return std::ranges::count(kShells, program) > 0;
}

/// The server is the topmost process that handles the signal, and it stops its workers itself. A process without a handler cannot pass
/// the signal on, so its children get it too. Parents come first, so that a script starts nothing new.
inline void add_stop_targets(const ProcessTree& process, std::vector<int>& targets) {
  // In `server | tee log`, the filter must outlive the server. It ends with its input.
  if (process.is_filter && !process.handles_sigterm && !process.has_handler_below()) return;
  // A script's trap may pass the signal on, and many servers take a second one as an order to exit at once.
  const bool may_forward = process.is_shell && process.handles_sigterm && process.has_handler_below();
  if (!may_forward) targets.push_back(process.id);
  if (process.handles_sigterm && !process.is_shell) return;
  for (const ProcessTree& child : process.children) {
    if (!may_forward || child.handles_sigterm || child.has_handler_below()) add_stop_targets(child, targets);
  }
}

/// Whether the status says nothing more than that the process has obeyed. Shells and the JVM exit with 143.
[[nodiscard]] inline bool is_usual_after_sigterm(int wait_status) {
  return WIFSIGNALED(wait_status) ? WTERMSIG(wait_status) == SIGTERM : wait_status == 0 || WEXITSTATUS(wait_status) == 128 + SIGTERM;
}

}  // namespace clio::tracer
