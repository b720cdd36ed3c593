// Tested by tests/testing/gate/servers_test.cpp and known_test.cpp.
#include "src/simulator/clients/server_findings.hpp"

#include <algorithm>

namespace clio {
namespace {

using Shown = std::function<std::string(const std::string&)>;

constexpr const char* kMoreTime = "If the servers only need more time, raise --liveness, or \"liveness\" in a gate.";

std::vector<run::Frame> shown_frames(std::vector<run::Frame> frames, const Shown& shown) {
  for (run::Frame& frame : frames) frame = {shown(frame.function), shown(frame.place)};
  return frames;
}

run::Finding finding_of(const FailedAssertion& failed, const Shown& shown) {
  run::Finding finding{.grade = run::Grade::assertion_failed,
                       .code = shown(failed.code),
                       .what = "the " + shown(failed.headline()),
                       .at = failed.at.value_or(0),
                       .line = shown(failed.line),
                       .fatal_line = shown(failed.fatal_line),
                       .frames = shown_frames(failed.frames, shown),
                       .quotes = failed.quotes};
  for (const FailedAssertion& repeat : failed.repeats) finding.repeats.push_back(finding_of(repeat, shown));
  return finding;
}

run::Finding finding_of(const ServerExit& exit, const Shown& shown) {
  run::Finding finding{.grade = run::Grade::server_exited,
                       .code = exit.name + " " + exit.ending.text() + (exit.reason.empty() ? "" : ": " + shown(exit.reason_code)),
                       .what = "the " + shown(exit.headline()),
                       .output = exit.last_lines.empty() ? "" : shown(exit.last_lines.substr(1)) + "\n",
                       .ending = exit.ending,
                       .at = exit.at.value_or(0),
                       .line = shown(exit.line),
                       .ends_run = exit.for_good,
                       .fatal_line = shown(exit.fatal_line),
                       .frames = shown_frames(exit.frames, shown),
                       .crash_report_line = shown(exit.crash_report_line)};
  for (const std::string& line : exit.errors) finding.quotes.push_back({exit.at, line});
  for (const ServerExit& repeat : exit.repeats) finding.repeats.push_back(finding_of(repeat, shown));
  return finding;
}

run::Finding finding_of(const FailedCheck& check, const Shown& shown) {
  const std::string code = run::kFailedCheck + shown(check.name);
  return {.grade = run::Grade::assertion_failed,
          .code = code,
          .what = shown(check.headline()),
          .output = check.last_lines.empty() ? "" : shown(check.last_lines.substr(1)) + "\n",
          .remark = "If the check only needs more time, raise \"liveness\".",
          .line = code + ": " + shown(check.last_lines.substr(check.last_lines.rfind('\n') + 1))};
}

}  // namespace

std::vector<run::Finding> findings_of(const ClientRunResult& made, bool judges_servers, const Shown& shown) {
  std::vector<run::Finding> findings;
  for (const FailedAssertion& failed : made.assertions) findings.push_back(finding_of(failed, shown));
  for (const ServerExit& exit : judges_servers ? made.exits : std::vector<ServerExit>()) findings.push_back(finding_of(exit, shown));
  std::ranges::stable_sort(findings, {}, &run::Finding::at);
  for (const FailedCheck& check : made.failed_checks) findings.push_back(finding_of(check, shown));
  for (run::Finding& finding : findings) finding.follows_another = &finding != &findings.front();
  if (!made.own_limit.empty()) findings.push_back(run::finding_of_own_limit(shown(made.own_limit)));
  if (made.unavailable.empty() || std::ranges::any_of(findings, &run::Finding::ends_run)) return findings;

  const std::size_t end = made.unavailable.find('\n');
  run::Finding lack{.grade = run::Grade::not_available, .what = "the servers did not recover: " + shown(made.unavailable.substr(0, end))};
  if (made.majority_stalled) {
    lack.code = "the majority does not serve", lack.what = shown(made.unavailable);
  } else if (made.lacks_node) {
    lack.code = run::kNotBack, lack.what = shown(made.unavailable);
    lack.remark = "If your store is not meant to accept updates while a minority of its nodes is paused, set \"rejoin\" to \"no\".";
  } else if (made.has_unreadable_keys) {
    lack.code = "keys stay unreadable", lack.output = shown(made.unavailable.substr(end + 1)) + "\n";
  } else {
    lack.code = made.unavailable_code;
    lack.step = made.unavailable_step;
    lack.fatal_line = shown(made.unavailable.substr(0, end));
    if (end != std::string::npos) lack.output = shown(made.unavailable.substr(end + 1)) + "\n";
  }
  const bool names_option = made.unavailable.contains("--liveness");
  if (!names_option) lack.remark += std::string(lack.remark.empty() ? "" : " ") + kMoreTime;
  if (judges_servers || made.majority_stalled) findings.push_back(std::move(lack));
  return findings;
}

}  // namespace clio
