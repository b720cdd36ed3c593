// The command runs below a guard (src/simulator/runtime/client_process.hpp) that ends it and all that it has started.
//
// Tested by tests/testing/gate/gate_test.cpp, servers_test.cpp and limits_test.cpp.
#include "src/testing/subjects/shell_run.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <ostream>

#include "base/files/temporary.hpp"
#include "base/text/shell_word.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/search/file_text.hpp"

namespace clio::run {
namespace {

constexpr std::chrono::seconds kTimeToHandOver{15}, kTimeToCleanUp{3};

/// Says why it has given up, unless the process has ended or said enough.
std::optional<std::string> wait_for_end(ClientProcess& process, const Site& site, const Listener& has_enough, Runs runs) {
  using std::chrono::milliseconds;
  constexpr milliseconds kBetweenLooks{250};
  constexpr int kPollMs = 50;
  const auto began = std::chrono::steady_clock::now();
  const milliseconds cpu_before = runs == Runs::simulated ? process.cpu_time() : milliseconds(0);  // of a snapshot's earlier runs
  CpuLimit cpu_limit(site.limit);
  milliseconds next_look = site.limit;  // a simulated run has one core
  char bytes[4096];
  bool closed = false;  // its output is closed when it is about to end
  while (!process.ended()) {
    if (site.stopped()) return "it was interrupted";
    const auto real = std::chrono::duration_cast<milliseconds>(std::chrono::steady_clock::now() - began);
    if (real >= next_look) {
      if (runs != Runs::simulated) return "it did not finish within " + duration_text(site.limit);
      if (std::optional<std::string> why = cpu_limit.look(real, process.cpu_time() - cpu_before)) return why;
      next_look = real + kBetweenLooks;
    }
    pollfd watched{.fd = process.output(), .events = POLLIN, .revents = 0};
    const int ready = poll(&watched, closed ? 0 : 1, closed ? 1 : kPollMs);
    const ssize_t size = ready > 0 ? read(process.output(), bytes, sizeof bytes) : 0;
    closed = closed || (ready > 0 && size <= 0);
    if (size > 0 && has_enough({bytes, static_cast<std::size_t>(size)})) break;
  }
  return std::nullopt;
}

}  // namespace

std::string with_program(std::string command, const Site& site) {
  return command.starts_with(kClio) ? command.replace(0, kClio.size(), "exec " + shell_quoted(site.program)) : command;
}

std::optional<std::string> CpuLimit::look(Duration real, Duration cpu) {
  constexpr Duration kShortestStall = std::chrono::seconds(10);
  constexpr int kStuckShare = 50;  // even then the simulator's watchdog uses a little
  if (cpu >= limit_) return "it did not finish within " + duration_text(limit_) + " of CPU time";
  const Duration stall = std::max(limit_, kShortestStall);
  if (real - real_before_ < stall) return std::nullopt;
  if ((cpu - cpu_before_) * kStuckShare < stall) return "it was stuck for " + duration_text(stall) + ", using almost no CPU time";
  real_before_ = real;
  cpu_before_ = cpu;
  return std::nullopt;
}

std::optional<RunRecord> await(ClientProcess& process, const Site& site, const Listener& has_enough, Runs runs) {
  const std::optional<std::string> why = wait_for_end(process, site, has_enough, runs);
  if (!why) return std::nullopt;
  if (site.stopped()) {  // it gets a moment to remove its temporary files
    process.signal(SIGTERM);
    (void)wait_for_end(process, {.limit = kTimeToCleanUp}, has_enough, Runs::other);
  } else if (runs != Runs::other) {
    process.signal(kLimitSignal);
    (void)wait_for_end(process, {.limit = kTimeToHandOver, .stop = site.stop}, has_enough, runs);
  }
  return RunRecord{.findings = {{.grade = Grade::cut_short, .what = *why, .ending = Ending{.kind = Ending::Kind::stopped}}}};
}

RunRecord with_reason_of(const RunRecord& cut_short, RunRecord part) {
  std::erase_if(part.findings, [](const Finding& finding) { return finding.grade == Grade::cut_short; });
  part.findings.push_back(cut_short.findings.front());
  return part;
}

Result<Ending, RunRecord> run_shell(const std::string& command, const Site& site, Runs runs) {
  // The shell outlives SIGTERM, because its end would kill the command while that cleans up.
  const std::string line = "trap : TERM; ( " + with_program(command, site) + "\n) </dev/null" +
                           (site.shown == nullptr ? " >" + shell_quoted((site.folder / kOutputFile).string()) + " 2>&1" : "");
  Result<ClientProcess, std::string> process = ClientProcess::start(line, site.environment);
  if (!process) return Unexpected(RunRecord::unfinished(Grade::not_run, "it cannot be started: " + process.error()));
  const auto show = [&](std::string_view bytes) {
    if (site.shown != nullptr) *site.shown << bytes << std::flush;
    return false;
  };
  if (std::optional<RunRecord> cut_short = await(*process, site, show, runs)) return Unexpected(*std::move(cut_short));
  return process->end();
}

std::string command_for(const Job& job, const std::filesystem::path& folder) {
  job.write(folder / "job");
  return std::string(kClio) + " record --job " + shell_quoted((folder / "job").string());
}

Result<Ending, RunRecord> run_job(const Job& job, const Site& site, Runs runs) {
  const TemporaryFolder folder;
  return run_shell(command_for(job, folder.path()), site, runs);
}

RunRecord failed_command(const Ending& ending) {
  return {.findings = {{.grade = Grade::not_run, .what = "the command " + ending.text(), .ending = ending}}};
}

}  // namespace clio::run
