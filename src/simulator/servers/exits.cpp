// Tested by tests/testing/gate/exits_test.cpp and crashes_test.cpp.
#include "src/simulator/servers/exits.hpp"

#include <algorithm>
#include <csignal>

#include "base/text/utf8.hpp"

namespace clio {
namespace {

constexpr std::size_t kReasonBytesMax = 1000, kExitsMax = 100;
constexpr run::Time kAtOnce = 100 * run::kMillisecond;
constexpr run::Time kInARowWithin = 10 * run::kSecond;
constexpr std::size_t kEndsForGood = 8;

void name_exit(ServerExit& exit, const CrashReason& reason) {
  exit.reason = shortened(reason.headline(), kReasonBytesMax);
  exit.reason_code = reason.code();
  exit.fatal_line = reason.fatal_line();
  exit.crash_report_line = reason.whole_line();
  exit.errors = reason.errors;
  exit.frames = reason.frames;
}

}  // namespace

ServerExit ServerExits::exit_of(ServerProcess& process, const run::Ending& how) {
  const LastWords& words = process.log.last_words();
  const std::optional<CrashReason> reason = words.reason(how, runtime_.now());
  ServerExit exit{process.name, process.title, how, now_(), runtime_.with_real_paths(process.log.lines_of(reason, ""))};
  exit.line = words.logged_reason(how, runtime_.now());
  if (reason) name_exit(exit, *reason);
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
    exit.reason = exit.reason_code = exit.fatal_line = exit.line;
    exit.frames.clear();
    exit.crash_report_line.clear();
  }
  return all_.emplace_back(std::move(exit));
}

std::size_t ServerExits::ended(ServerProcess& process, const run::Ending& how) {
  OfProcess& known = processes_[process.title];
  ServerExit exit = exit_of(process, how);
  if (known.child && runtime_.now() - known.child->first <= kAtOnce) {  // as a shell does, so both are one failure
    const ServerExit& child = known.child->second;
    if (!child.reason.empty()) {
      const std::optional<run::Time> at = exit.at;
      exit = child;
      exit.name = process.name, exit.title = process.title, exit.ending = how, exit.at = at, exit.of_child = false;
    }
    // Behind a filter such as tee, the message of an abort comes after its signal.
    std::optional<CrashReason> late = process.log.last_words().reason(child.ending, runtime_.now());
    if (late && child.ending.signal() == SIGABRT && is_name_of_signal(child.crash_report_line)) {
      if (late->frames.empty()) late->frames = child.frames;
      name_exit(exit, *late);
    }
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
  process.log.last_words() = {};
  processes_[process.title].child = {runtime_.now(), exit};
  add(std::move(exit));
}

}  // namespace clio
