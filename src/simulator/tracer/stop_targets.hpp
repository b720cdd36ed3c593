#pragma once

#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <string_view>
#include <vector>

// Decides which processes of a command receive SIGTERM in a graceful shutdown. Simulated and real-time runs use the same rule. A
// container's stop signal takes the place of SIGTERM.
//
// Tested by tests/testing/gate/clean_restart_test.cpp.
namespace clio::tracer {

struct ProcessTree {
  int id = 0;
  bool is_shell = false;
  bool handles_sigterm = false;  ///< it catches or blocks the signal
  bool is_filter = false;        ///< it reads from a pipe instead of the inherited stdin, like `tee` in `server | tee log`
  std::vector<ProcessTree> children = {};

  [[nodiscard]] bool has_handler_below() const {
    return std::ranges::any_of(children, [](const ProcessTree& child) { return child.handles_sigterm || child.has_handler_below(); });
  }
};

/// True if `program` is a known shell. Pass the executable's file name, with symbolic links already resolved.
[[nodiscard]] inline bool is_shell(std::string_view program) {
  constexpr std::string_view kShells[] = {"sh", "dash", "bash", "ash", "busybox", "ksh", "ksh93", "mksh", "zsh"};
  return std::ranges::count(kShells, program) > 0;
}

/// Appends the processes that should receive SIGTERM. The topmost process that handles the signal is assumed to be the server, which stops
/// its own workers. A process without a handler cannot forward the signal, so its children are included too. Parents are listed before
/// their children, so that a script cannot start a new command when a child exits.
inline void add_stop_targets(const ProcessTree& process, std::vector<int>& targets) {
  // In `server | tee log`, the filter must outlive the server, so it gets no signal. It exits by itself when its input ends.
  if (process.is_filter && !process.handles_sigterm && !process.has_handler_below()) return;
  // A script's `trap` may forward SIGTERM. The server would then get it twice, which makes many servers exit immediately. So signal only
  // the script's children.
  const bool may_forward = process.is_shell && process.handles_sigterm && process.has_handler_below();
  if (!may_forward) targets.push_back(process.id);
  if (process.handles_sigterm && !process.is_shell) return;
  for (const ProcessTree& child : process.children) {
    if (!may_forward || child.handles_sigterm || child.has_handler_below()) add_stop_targets(child, targets);
  }
}

/// True if the status is a normal result of the signal: death by that signal, status 0, or 128 + signal (which shells and the JVM use).
[[nodiscard]] inline bool is_usual_after_sigterm(int wait_status, int signal = SIGTERM) {
  return WIFSIGNALED(wait_status) ? WTERMSIG(wait_status) == signal : wait_status == 0 || WEXITSTATUS(wait_status) == 128 + signal;
}

}  // namespace clio::tracer
