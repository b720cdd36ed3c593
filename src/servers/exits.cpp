// Tested by tests/gate/exits_test.cpp and crashes_test.cpp.
#include "src/servers/exits.hpp"

#include <algorithm>
#include <cctype>
#include <csignal>

#include "adapters/text/utf8.hpp"

namespace clio {
namespace {

constexpr std::size_t kReasonBytesMax = 300, kExitsMax = 100, kLastWordsMax = 50;
constexpr run::Time kAtOnce = 100 * run::kMillisecond, kSurvivedAfter = 500 * run::kMillisecond, kLastWordsWithin = run::kSecond;
constexpr run::Time kInARowWithin = 10 * run::kSecond;
constexpr std::size_t kEndsForGood = 8;

bool sounds_fatal(std::string line) {
  constexpr std::string_view kSigns[] = {"error", "fatal",  "fail",  "panic",     "corrupt", "exception", "cannot",
                                         "can't", "unable", "abort", "could not", "crit",    "invalid"};
  for (char& letter : line) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  return std::ranges::any_of(kSigns, [&](std::string_view sign) { return line.find(sign) != std::string::npos; });
}

}  // namespace

void ServerExits::begin_life(const ServerProcess& process) {
  OfProcess& known = processes_[process.title];
  known.last_lines.clear();
  known.child.reset();
  known.reason_at = 0;
}

void ServerExits::logged(const ServerProcess& process, const std::string& line) {
  OfProcess& known = processes_[process.title];
  known.last_lines.emplace_back(runtime_.now(), line);
  if (known.last_lines.size() > kLastWordsMax) known.last_lines.pop_front();
  const std::optional<CrashReason> reason = process.log.crash_reason();
  if (!reason || reason->lines.back() != line) return;
  known.reason_at = runtime_.now();
  known.reason_is_sigterm = reason->line.find("signal 15") != std::string::npos || reason->line.find("SIGTERM") != std::string::npos;
}

/// A server may have survived the exception that looks like its reason. Many say "shutting down" or print their usage after the cause. One
/// that is killed by a signal had no time for that.
std::optional<CrashReason> ServerExits::reason_of(const ServerProcess& process, const run::Ending& how) {
  const OfProcess& known = processes_[process.title];
  std::optional<CrashReason> reason = process.log.crash_reason();
  if (known.last_lines.empty()) return reason;
  const auto& [at, last] = known.last_lines.back();
  if (runtime_.now() - at > kLastWordsWithin || (reason && at - known.reason_at < kSurvivedAfter)) return reason;
  if (sounds_fatal(last)) return CrashReason{.line = last, .lines = {}};
  if (reason) return reason;
  for (auto line = known.last_lines.rbegin(); line != known.last_lines.rend() && at - line->first <= kAtOnce; ++line) {
    if (sounds_fatal(line->second)) return CrashReason{.line = line->second + " ... " + last, .lines = {}};
  }
  return how.kind == run::Ending::Kind::exited ? std::optional(CrashReason{.line = last, .lines = {}}) : std::nullopt;
}

bool ServerExits::is_crash(const ServerProcess& process, const run::Ending& how, run::Time since) {
  constexpr int kDeadly[] = {SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGABRT, SIGTRAP, SIGSYS, SIGKILL};
  constexpr run::Time kReportWithin = 2 * run::kSecond;
  if (how.has_status(0) || how.signal() == SIGTERM) return false;
  if (how.kind != run::Ending::Kind::exited) return true;
  const OfProcess& known = processes_[process.title];
  const bool has_report =
      known.reason_at > 0 && known.reason_at >= std::max(since, runtime_.now() - kReportWithin) && !known.reason_is_sigterm;
  return has_report || std::ranges::count(kDeadly, how.signal()) > 0;
}

ServerExit ServerExits::exit_of(const ServerProcess& process, const run::Ending& how) {
  const std::optional<CrashReason> reason = reason_of(process, how);
  const std::string lines = reason && reason->lines.empty() ? process.log.last_lines("") : process.log.lines_of_end("");
  ServerExit exit{process.name, process.title, how, now_(), runtime_.with_real_paths(lines)};
  if (!reason) return exit;
  exit.line = reason->text();
  exit.reason = shortened(exit.line, kReasonBytesMax), exit.reason_code = shortened(reason->code(), kReasonBytesMax);
  return exit;
}

std::vector<ServerExit>::iterator ServerExits::alike(const ServerExit& exit) {
  return std::ranges::find_if(all_, [&](const ServerExit& one) {
    return one.title == exit.title && one.ending == exit.ending && one.reason_code == exit.reason_code;
  });
}

/// Too many different ones become a failure of their own, because a known failure must not excuse those that are dropped.
ServerExit& ServerExits::add(ServerExit exit) {
  if (const auto first = alike(exit); first != all_.end()) {
    ++first->times;
    add_repeat(*first, std::move(exit), &ServerExit::reason);
    return *first;
  }
  if (all_.size() > kExitsMax) return all_.back();
  if (all_.size() == kExitsMax) {
    exit.line = "the run has more than " + std::to_string(kExitsMax) + " different ones, so the rest is not kept";
    exit.reason = exit.reason_code = exit.line;
  }
  return all_.emplace_back(std::move(exit));
}

std::size_t ServerExits::ended(const ServerProcess& process, const run::Ending& how) {
  OfProcess& known = processes_[process.title];
  ServerExit exit = exit_of(process, how);
  if (known.child && runtime_.now() - known.child->first <= kAtOnce) {  // as a shell does, so both are one failure
    const ServerExit& child = known.child->second;
    if (!child.reason.empty())
      exit.last_lines = child.last_lines, exit.line = child.line, exit.reason = child.reason, exit.reason_code = child.reason_code;
    if (const auto counted = alike(child); counted != all_.end() && --counted->times == 0) all_.erase(counted);
  }
  if (runtime_.now() - std::exchange(known.last_end, runtime_.now()) > kInARowWithin) known.ends_in_a_row = 0;
  ServerExit& added = add(std::move(exit));
  if (++known.ends_in_a_row >= kEndsForGood) added.for_good = true, keeps_ending_ = process.title;
  return known.ends_in_a_row;
}

void ServerExits::child_crashed(ServerProcess& process, const run::Ending& how) {
  ServerExit exit = exit_of(process, how);
  exit.name.insert(0, "child of ");
  exit.title.insert(0, "child of the ");
  exit.of_child = true;
  process.log.forget_crash();
  processes_[process.title].child = {runtime_.now(), exit};
  add(std::move(exit));
}

}  // namespace clio
