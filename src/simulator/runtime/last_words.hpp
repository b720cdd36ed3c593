#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "src/simulator/run/ending.hpp"
#include "src/simulator/runtime/final_errors.hpp"
#include "src/simulator/tracer/deadly_signal.hpp"

namespace clio {

/// Collects a program's output in order to explain why the program exited. All times are on the runtime's clock.
class LastWords {
 public:
  /// Processes the next line of output. Precondition: the line is not empty.
  void take(const std::string& line, run::Time now);
  void take(const tracer::DeadlySignal& signal, run::Time now);
  /// Records that the program was still serving requests at time `until`. Earlier log lines then cannot explain its exit.
  void survived(run::Time until) { survived_until_ = std::max(survived_until_, until); }

  /// Returns the last error lines and stack frames of a program that exited at `now`, or nullopt if the program gave no reason.
  [[nodiscard]] std::optional<CrashReason> reason(const run::Ending& how, run::Time now) const;
  /// Returns the logged error that explains the exit, with its source location, or "" if there is none. Used for run::Finding::line.
  [[nodiscard]] std::string logged_reason(const run::Ending& how, run::Time now) const;
  /// True if a program that was expected to exit, for example after SIGTERM, crashed instead of shutting down normally. `since` is the time
  /// from which the exit was expected. docs/runs.md describes the rule.
  [[nodiscard]] bool is_crash(const run::Ending& how, run::Time since, run::Time now) const;
  [[nodiscard]] std::optional<CrashReason> report() const { return finder_.reason(); }

 private:
  /// Whether the last log line can count as the reason for an exit even if it does not look like an error.
  enum class Plain : std::uint8_t { counts, ignored };

  /// Returns the reason for an exit: the latest crash report, or the last of `lines`. Output before `since` is ignored. If the last line
  /// came less than `report_lasts` after the report began, it probably belongs to the report, so the report is returned.
  [[nodiscard]] std::optional<CrashReason> in_lines(const TimedLines& lines, run::Time since, run::Time now, Plain plain,
                                                    run::Time report_lasts = kWithoutPause) const;
  [[nodiscard]] std::optional<CrashReason> before_signal(int signal, run::Time now) const;

  CrashFinder finder_;
  TimedLines lines_;
  run::Time survived_until_ = 0;
  std::optional<run::Time> failed_check_at_;             ///< the time of the latest failed assertion
  std::optional<CrashReason> uncaught_;                  ///< the latest uncaught error, even if a caught exception was logged later
  std::optional<CrashReason> death_;                     ///< the crash, if the simulator saw a signal kill the program
  std::map<std::uint64_t, CrashReason> before_signals_;  ///< for each DeadlySignal::id, the error logged just before that signal
};

}  // namespace clio
