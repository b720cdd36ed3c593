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
  /// Records that the program served requests after `until`, so lines logged before that time cannot explain its exit.
  void survived(run::Time until) { survived_until_ = std::max(survived_until_, until); }

  /// Returns the last error lines and stack frames of a program that exited at `now`, or nullopt if the program gave no reason.
  [[nodiscard]] std::optional<CrashReason> reason(const run::Ending& how, run::Time now) const;
  /// Returns the logged error that explains the exit, with its source location, or "" if there is none. Used for run::Finding::line.
  [[nodiscard]] std::string logged_reason(const run::Ending& how, run::Time now) const;
  /// True if the program crashed, false if it exited normally. Use this for a program that was allowed to exit at any time after `since`.
  /// docs/runs.md describes the rule.
  [[nodiscard]] bool is_crash(const run::Ending& how, run::Time since, run::Time now) const;
  [[nodiscard]] std::optional<CrashReason> report() const { return finder_.reason(); }

 private:
  /// Whether the last log line can count as the reason for an exit even if it does not look like an error.
  enum class Plain : std::uint8_t { counts, ignored };

  /// Searches `lines` for the reason for an exit. A logged exception or failed assertion takes precedence over error lines that follow it
  /// within `report_lasts`.
  [[nodiscard]] std::optional<CrashReason> in_lines(const TimedLines& lines, run::Time since, run::Time now, Plain plain,
                                                    run::Time report_lasts = kWithoutPause) const;
  [[nodiscard]] std::optional<CrashReason> before_signal(int signal, run::Time now) const;

  CrashFinder finder_;
  TimedLines lines_;
  run::Time survived_until_ = 0;
  std::optional<run::Time> failed_check_at_;             ///< the time of the latest failed assertion
  std::optional<CrashReason> uncaught_;                  ///< the latest uncaught error; a logged exception may have followed it
  std::optional<CrashReason> death_;                     ///< set if the simulator saw a signal kill the program
  std::map<std::uint64_t, CrashReason> before_signals_;  ///< the reason logged before each signal, by DeadlySignal::id
};

}  // namespace clio
