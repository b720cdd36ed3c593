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

/// Follows one life of a program, to say why it has ended. All times are those of the runtime.
class LastWords {
 public:
  /// Precondition: the line is not empty.
  void take(const std::string& line, run::Time now);
  void take(const tracer::DeadlySignal& signal, run::Time now);
  /// The program has served since then, so its earlier lines were harmless.
  void survived(run::Time until) { survived_until_ = std::max(survived_until_, until); }

  /// The final error lines and the frames of an exit that happens now. Nothing if the program gave no reason.
  [[nodiscard]] std::optional<CrashReason> reason(const run::Ending& how, run::Time now) const;
  /// As run::Finding::line.
  [[nodiscard]] std::string logged_reason(const run::Ending& how, run::Time now) const;
  /// Whether a program that has been allowed to exit `since` then has crashed instead (docs/runs.md has the rule).
  [[nodiscard]] bool is_crash(const run::Ending& how, run::Time since, run::Time now) const;
  [[nodiscard]] std::optional<CrashReason> report() const { return finder_.reason(); }

 private:
  /// Whether a last line that does not sound like an error may be the reason.
  enum class Plain : std::uint8_t { counts, ignored };

  /// An error that comes more than `report_lasts` after a logged exception or a failed check takes its place.
  [[nodiscard]] std::optional<CrashReason> in_lines(const TimedLines& lines, run::Time since, run::Time now, Plain plain,
                                                    run::Time report_lasts = kWithoutPause) const;
  [[nodiscard]] std::optional<CrashReason> before_signal(int signal, run::Time now) const;

  CrashFinder finder_;
  TimedLines lines_;
  run::Time survived_until_ = 0;
  std::optional<run::Time> failed_check_at_;             ///< of the latest
  std::optional<CrashReason> uncaught_;                  ///< the latest; a logged exception may have come since
  std::optional<CrashReason> death_;                     ///< by a signal that the simulator has seen
  std::map<std::uint64_t, CrashReason> before_signals_;  ///< by their ids
};

}  // namespace clio
