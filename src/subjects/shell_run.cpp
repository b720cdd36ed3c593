// The command runs below a guard (src/runtime/client_process.hpp) that ends it and all that it has started.
//
// Tested by tests/gate/gate_test.cpp and tests/gate/servers_test.cpp.
#include "src/subjects/shell_run.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <ostream>

#include "adapters/text/shell_word.hpp"
#include "src/search/file_text.hpp"
#include "src/text/secrets.hpp"
#include "src/text/words.hpp"

namespace clio::run {
namespace {

/// False if the time is over or the site says stop first.
bool wait_for_end(ClientProcess& process, const Site& site, const Listener& has_enough) {
  const auto until = std::chrono::steady_clock::now() + site.limit;
  char bytes[4096];
  bool closed = false;  // its output is closed when it is about to end
  while (!process.ended()) {
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(until - std::chrono::steady_clock::now()).count();
    if (left <= 0 || site.stopped()) return false;
    pollfd watched{.fd = process.output(), .events = POLLIN, .revents = 0};
    const int ready = poll(&watched, closed ? 0 : 1, closed ? 1 : static_cast<int>(std::min<std::int64_t>(left, 100)));
    const ssize_t size = ready > 0 ? read(process.output(), bytes, sizeof bytes) : 0;
    closed = closed || (ready > 0 && size <= 0);
    if (size > 0 && has_enough({bytes, static_cast<std::size_t>(size)})) break;
  }
  return true;
}

}  // namespace

std::string with_program(std::string command, const Site& site) {
  return command.starts_with(kClio) ? command.replace(0, kClio.size(), "exec " + shell_quoted(site.program)) : command;
}

std::optional<RunRecord> await(ClientProcess& process, const Site& site, const Listener& has_enough) {
  if (wait_for_end(process, site, has_enough)) return std::nullopt;
  if (site.stopped()) {  // it gets a moment to remove its temporary files
    process.signal(SIGTERM);
    (void)wait_for_end(process, {.limit = std::chrono::seconds(3)}, has_enough);
  }
  const std::string why = site.stopped() ? "it was interrupted" : "it was not over after " + duration_text(site.limit);
  return RunRecord{.findings = {{.grade = Grade::cut_short, .what = why, .ending = Ending{.kind = Ending::Kind::stopped}}}};
}

Result<Ending, RunRecord> run_shell(const std::string& command, const Site& site) {
  const std::string line = "( " + with_program(command, site) + "\n) </dev/null" +
                           (site.shown == nullptr ? " >" + shell_quoted((site.folder / kOutputFile).string()) + " 2>&1" : "");
  Result<ClientProcess, std::string> process = ClientProcess::start(line, site.environment);
  if (!process) return Unexpected(RunRecord::unfinished(Grade::not_run, "it cannot be started: " + process.error()));
  const auto show = [&](std::string_view bytes) {
    if (site.shown != nullptr) *site.shown << bytes << std::flush;
    return false;
  };
  if (std::optional<RunRecord> cut_short = await(*process, site, show)) return Unexpected(*std::move(cut_short));
  return process->end();
}

RunRecord failed_command(const Ending& ending) {
  return {.findings = {{.grade = Grade::not_run, .what = "the command " + ending.text(), .ending = ending}}};
}

void hide_secrets_in_output(const std::filesystem::path& output, std::string_view command) {
  const Secrets secrets(command);
  std::error_code unknown;
  if (secrets.empty() || !std::filesystem::is_regular_file(output, unknown)) return;
  const std::string text = secrets.hidden_in(file_text(output));
  std::ofstream(output, std::ios::binary | std::ios::trunc) << text;
}

void hide_secrets_in_logs(const std::filesystem::path& folder, const std::vector<std::string>& commands) {
  std::error_code none;
  for (const std::filesystem::path& log : std::filesystem::directory_iterator(folder, none)) {
    for (const std::string& command : commands) hide_secrets_in_output(log, command);
  }
}

}  // namespace clio::run
