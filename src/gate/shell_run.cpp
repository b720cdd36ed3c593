// Tested by tests/gate/gate_test.cpp and tests/gate/servers_test.cpp.
#include "src/gate/shell_run.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>

#include "adapters/text/shell_word.hpp"
#include "src/text/words.hpp"

namespace clio::gate {
namespace {

/// False if the command's time is over first.
bool wait_for_end(ClientProcess& process, const ShellRun& run) {
  const auto until = std::chrono::steady_clock::now() + run.limit;
  char bytes[4096];
  bool closed = false;  // its output is closed when it is about to end
  while (!process.ended()) {
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(until - std::chrono::steady_clock::now()).count();
    if (left <= 0 || (run.stop != nullptr && run.stop->load() != 0)) return false;
    pollfd watched{.fd = process.output(), .events = POLLIN, .revents = 0};
    const int ready = poll(&watched, closed ? 0 : 1, closed ? 1 : static_cast<int>(std::min<std::int64_t>(left, 100)));
    if (ready > 0 && read(process.output(), bytes, sizeof bytes) <= 0) closed = true;
  }
  return true;
}

}  // namespace

ShellEnd run_shell(const ShellRun& run) {
  const std::string line = "( " + run.command + "\n) </dev/null >" + shell_quoted(run.output.string()) + " 2>&1";
  Result<ClientProcess, std::string> process = ClientProcess::start(line, run.environment);
  if (!process) return {Grade::not_run, "it cannot be started: " + process.error()};
  if (!wait_for_end(*process, run)) return {Grade::cut_short, "it was not over after " + duration_text(run.limit)};
  return {Grade::passed, process->end()};
}

}  // namespace clio::gate
