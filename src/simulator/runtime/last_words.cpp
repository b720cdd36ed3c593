// An exit is named by all its final error lines and their stacks. They end with the best evidence: a signal that the simulator has seen,
// a report such as a panic, or the last line. Stored entries of `known` may match that evidence alone, so its choice must not change.
//
// Tested by tests/simulator/servers/crash_reason_test.cpp, and tests/testing/gate/exits_test.cpp and crashes_test.cpp.
#include "src/simulator/runtime/last_words.hpp"

#include <csignal>
#include <cstring>

namespace clio {
namespace {

constexpr std::size_t kLinesMax = 1000;
constexpr std::ptrdiff_t kLastWordsMax = 50;
constexpr run::Time kLastWordsWithin = run::kSecond;
constexpr run::Time kSilentEndWithin = 10 * run::kSecond;  // a program may wait for its threads after its last line

/// A program raises these itself, mostly after it has said why.
bool is_deliberate(int signal) { return signal == SIGABRT || signal == SIGILL || signal == SIGTRAP; }

bool shows_no_failure(const run::Ending& how) {
  return how.has_status(0) || how.signal() == SIGTERM || how.kind == run::Ending::Kind::stopped;
}

}  // namespace

void LastWords::take(const std::string& line, run::Time now) {
  finder_.take(line, now);
  const std::optional<CrashReason>& latest = finder_.latest();
  if (latest && latest->is_uncaught && now - latest->at <= kInOneGo) uncaught_ = latest;
  if (latest && latest->is_failed_check) failed_check_at_ = latest->at;
  lines_.emplace_back(now, line);
  // A dump of many threads must not push out its panic, so it loses its middle.
  const bool is_dump = uncaught_ && now - uncaught_->at < kSurvivedAfter;
  if (lines_.size() > kLinesMax && !is_dump) lines_.pop_front();
  if (lines_.size() > 2 * kLinesMax) lines_.erase(lines_.end() - kLastWordsMax - 1);
}

void LastWords::take(const tracer::DeadlySignal& signal, run::Time now) {
  const CrashReason unexplained{.line = strsignal(signal.number), .lines = {}, .at = now};
  if (!signal.has_killed) {
    if (before_signals_.size() >= tracer::DeadlySignal::kKeptMax) before_signals_.erase(before_signals_.begin());
    CrashReason& before = before_signals_[signal.id] = before_signal(signal.number, now).value_or(unexplained);
    return add_final_errors(before, lines_, survived_until_);
  }
  finder_.expect_stack(now);
  CrashReason& death = death_.emplace(before_signals_.try_emplace(signal.id, unexplained).first->second);
  death.at = now;
  if (!death.frames.empty()) return;  // a language has named the place before it aborted
  // An interpreter's own frames say little, but Python's faulthandler prints those of the script.
  const bool has_script =
      std::ranges::none_of(signal.frames, &tracer::SignalFrame::has_indexed_line) && uncaught_ && now - uncaught_->at <= kWithoutPause;
  if (has_script) add_frames(death.further_frames, *uncaught_);
  if (has_script && !uncaught_->frames.empty()) {
    death.frames = uncaught_->frames, death.place = uncaught_->place, death.lines = uncaught_->lines;
    return;
  }
  if (death.lines.empty()) death.lines = {death.line};
  for (std::size_t i = 0; i < std::min(signal.frames.size(), 2 * run::kFramesOfIdentity); ++i) {
    const auto& [function, place, has_indexed_line] = signal.frames[i];
    // An inlined function that the index does not list is not part of the identity, so that `known` entries can omit it.
    const bool is_further = function.empty() && !has_indexed_line && place.contains(':');
    if (death.frames.size() < run::kFramesOfIdentity) (is_further ? death.further_frames : death.frames).push_back({function, place});
    death.lines.push_back("    at " + (function.empty() ? "an unnamed function" : function) + " (" + place + ")");
  }
  if (death.place.empty() && !death.frames.empty()) death.place = death.frames.front().place;
}

/// A server may have survived the exception that looks like its reason. Many say "shutting down" or print their usage after the cause.
std::optional<CrashReason> LastWords::in_lines(const TimedLines& lines, run::Time since, run::Time now, Plain plain,
                                               run::Time report_lasts) const {
  if (lines.empty() || lines.back().first < std::max(since, now - kSilentEndWithin)) return std::nullopt;
  const auto& [at, last] = lines.back();
  std::optional<CrashReason> found = report();
  if (found && found->at < std::max(since, at - kCrashWithin)) found.reset();
  if (now - at > kLastWordsWithin || (found && at - found->at < (found->is_uncaught ? kSurvivedAfter : report_lasts))) return found;
  if (sounds_fatal(last)) return CrashReason{.line = last, .lines = {}, .at = at};
  if (found) return found;
  const auto oldest = lines.rbegin() + std::min(kLastWordsMax, std::ssize(lines));
  for (auto line = lines.rbegin(); line != oldest && line->first >= std::max(since, at - kInOneGo); ++line) {
    if (sounds_fatal(line->second)) return CrashReason{.line = line->second + " ... " + last, .lines = {}, .at = at};
  }
  return plain == Plain::counts ? std::optional(CrashReason{.line = last, .lines = {}, .at = at}) : std::nullopt;
}

/// A bad address comes without warning, unless an assertion uses one to crash.
std::optional<CrashReason> LastWords::before_signal(int signal, run::Time now) const {
  std::optional<CrashReason> found = report();
  const auto was_caught = [&] { return found && !found->is_uncaught && !found->frames.empty(); };
  if (found && !was_caught() && !found->only_names_signal && found->at >= std::max(survived_until_, now - kInOneGo)) return found;
  if (!is_deliberate(signal)) return std::nullopt;
  found = in_lines(lines_, std::max(survived_until_, now - kWithoutPause), now, Plain::counts);
  if (found) return found;
  found = in_lines(lines_, std::max(survived_until_, now - kLastWordsWithin), now, Plain::ignored);
  return was_caught() ? std::nullopt : found;
}

std::optional<CrashReason> LastWords::reason(const run::Ending& how, run::Time now) const {
  std::optional<CrashReason> found;
  const bool is_death = death_ && now - death_->at <= kInOneGo;
  if (is_death) {
    found = death_;
  } else if (shows_no_failure(how) && uncaught_ && uncaught_->at >= std::max(survived_until_, now - kSilentEndWithin)) {
    found = uncaught_;
  } else {
    TimedLines lines = lines_;
    // A shell says "Aborted" of its command.
    std::erase_if(lines, [&](const auto& line) { return is_name_of_signal(line.second); });
    while (how.signal() != 0 && !lines.empty() && lines.back().second.contains(strsignal(how.signal())) && !report()) lines.pop_back();
    const bool had_time = how.kind == run::Ending::Kind::exited || is_deliberate(how.signal());
    found = in_lines(lines, survived_until_, now, had_time ? Plain::counts : Plain::ignored);
    if (!found && had_time && !lines.empty() && now - lines.back().first <= kSilentEndWithin)
      found = CrashReason{.line = "", .lines = {}, .at = lines.back().first};
  }
  if (!found) return std::nullopt;
  if (!is_death) add_final_errors(*found, lines_, survived_until_);
  for (const run::Frame& frame : found->further_frames) {
    if (std::ranges::count(found->frames, frame) == 0) found->frames.push_back(frame);
  }
  return found->fatal_line().empty() ? std::nullopt : found;
}

std::string LastWords::logged_reason(const run::Ending& how, run::Time now) const {
  const std::optional<CrashReason> found =
      in_lines(lines_, 0, now, how.kind == run::Ending::Kind::exited ? Plain::counts : Plain::ignored, kSurvivedAfter);
  return found ? found->text() : "";
}

bool LastWords::is_crash(const run::Ending& how, run::Time since, run::Time now) const {
  if (how.kind != run::Ending::Kind::stopped) since = std::max(since, now - kCrashWithin);
  const auto is_recent = [&](const std::optional<CrashReason>& found) { return found && found->at >= since && !found->only_names_signal; };
  if (is_recent(death_) || is_recent(uncaught_)) return true;
  if (shows_no_failure(how)) return false;
  // A program that logs many lines after an exception has caught it. Its message may have some lines too, which come at once.
  constexpr std::size_t kMessageLinesMax = 8;
  const std::optional<CrashReason>& latest = finder_.latest();
  if (is_recent(latest) && finder_.lines_since() <= kMessageLinesMax + kLinesAfterException) {
    const auto later = std::ranges::count_if(lines_, [&](const auto& line) { return line.first > latest->at; });
    if (static_cast<std::size_t>(later) <= kLinesAfterException) return true;
  }
  return how.kind != run::Ending::Kind::exited || failed_check_at_ >= since || is_recent(finder_.reason()) ||
         ends_with_exception_group(lines_, since);
}

}  // namespace clio
