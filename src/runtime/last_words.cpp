// The best evidence wins: a signal that the simulator has seen, then a report such as a panic, then the last line.
//
// Tested by tests/servers/crash_reason_test.cpp, and tests/gate/exits_test.cpp and crashes_test.cpp.
#include "src/runtime/last_words.hpp"

#include <cctype>
#include <csignal>
#include <cstring>

namespace clio {
namespace {

constexpr std::size_t kLastWordsMax = 50;
constexpr run::Time kInOneGo = 100 * run::kMillisecond;
constexpr run::Time kSurvivedAfter = 500 * run::kMillisecond, kLastWordsWithin = run::kSecond;
constexpr run::Time kSilentEndWithin = 10 * run::kSecond;  // a program may wait for its threads after its last line

bool sounds_fatal(std::string line) {
  constexpr std::string_view kSigns[] = {"error", "fatal",  "fail",  "panic",     "corrupt", "exception", "cannot",
                                         "can't", "unable", "abort", "could not", "crit",    "invalid"};
  for (char& letter : line) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  return std::ranges::any_of(kSigns, [&](std::string_view sign) { return line.find(sign) != std::string::npos; });
}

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
  lines_.emplace_back(now, line);
  if (lines_.size() > kLastWordsMax) lines_.pop_front();
}

void LastWords::take(const tracer::DeadlySignal& signal, run::Time now) {
  if (!signal.has_killed) {
    if (before_signals_.size() >= tracer::DeadlySignal::kKeptMax) before_signals_.erase(before_signals_.begin());
    before_signals_[signal.id] = before_signal(signal.number, now);
    return;
  }
  finder_.expect_stack(now);
  CrashReason& death = death_.emplace(before_signals_[signal.id].value_or(CrashReason{.line = strsignal(signal.number), .lines = {}}));
  death.at = now;
  if (!death.frames.empty()) return;  // a language has named the place before it aborted
  // An interpreter's own frames say little, but Python's faulthandler prints those of the script.
  const bool has_sources =
      std::ranges::any_of(signal.frames, [](const auto& frame) { return frame.second.find(':') != std::string::npos; });
  if (!has_sources && uncaught_ && !uncaught_->frames.empty() && now - uncaught_->at <= kWithoutPause) {
    death.frames = uncaught_->frames, death.place = uncaught_->place, death.lines = uncaught_->lines;
    return;
  }
  if (death.lines.empty()) death.lines = {death.line};
  for (std::size_t i = 0; i < std::min(signal.frames.size(), 2 * run::kFramesOfIdentity); ++i) {
    const auto& [function, place] = signal.frames[i];
    if (i < run::kFramesOfIdentity) death.frames.push_back({function, place});
    death.lines.push_back("    at " + (function.empty() ? "an unnamed function" : function) + " (" + place + ")");
  }
  if (death.place.empty() && !death.frames.empty()) death.place = death.frames.front().place;
}

/// A server may have survived the exception that looks like its reason. Many say "shutting down" or print their usage after the cause.
std::optional<CrashReason> LastWords::in_lines(const Lines& lines, run::Time since, run::Time now, Plain plain,
                                               run::Time report_lasts) const {
  if (lines.empty() || lines.back().first < std::max(since, now - kSilentEndWithin)) return std::nullopt;
  const auto& [at, last] = lines.back();
  std::optional<CrashReason> found = report();
  if (found && found->at < std::max(since, at - kCrashWithin)) found.reset();
  if (now - at > kLastWordsWithin || (found && at - found->at < (found->is_uncaught ? kSurvivedAfter : report_lasts))) return found;
  if (sounds_fatal(last)) return CrashReason{.line = last, .lines = {}};
  if (found) return found;
  for (auto line = lines.rbegin(); line != lines.rend() && line->first >= std::max(since, at - kInOneGo); ++line) {
    if (sounds_fatal(line->second)) return CrashReason{.line = line->second + " ... " + last, .lines = {}};
  }
  return plain == Plain::counts ? std::optional(CrashReason{.line = last, .lines = {}}) : std::nullopt;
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
  if (death_ && now - death_->at <= kInOneGo) {
    found = death_;
  } else if (shows_no_failure(how) && uncaught_ && uncaught_->at >= std::max(survived_until_, now - kSilentEndWithin)) {
    found = uncaught_;
  } else {
    Lines lines = lines_;
    // A shell says "Aborted" of its command.
    std::erase_if(lines, [&](const auto& line) { return is_name_of_signal(line.second); });
    while (how.signal() != 0 && !lines.empty() && lines.back().second.find(strsignal(how.signal())) != std::string::npos && !report())
      lines.pop_back();
    const bool had_time = how.kind == run::Ending::Kind::exited || is_deliberate(how.signal());
    found = in_lines(lines, survived_until_, now, had_time ? Plain::counts : Plain::ignored);
  }
  if (found) found->line = found->heading + found->line + found->detail;
  return found;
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
  return !shows_no_failure(how) && (how.kind != run::Ending::Kind::exited || is_recent(finder_.latest()));
}

}  // namespace clio
