#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "src/testing/search/trial.hpp"

namespace clio::run {

/// If Shrunk::unfinished has one of these values, more time might produce a smaller run.
inline constexpr const char *kShrinkLimitReached = "the limit for shrinking was reached", *kShrinkInterrupted = "shrinking was interrupted",
                            *kShrinkOutOfTime = "shrinking reached its limit in real time";

struct Shrunk {
  Scenario whole;     ///< the original run, with an explicit plan and fault schedule
  Scenario smallest;  ///< the smallest scenario found that fails in the same way
  std::size_t tried = 0;
  bool repeats = true;     ///< false if the failure did not reproduce; `smallest` then equals `whole`
  std::string unfinished;  ///< why shrinking stopped early; empty if no further operation or fault can be removed
  std::string why_slow;    ///< why the attempts could not use snapshots; usually empty
  // `needed` and `untested` describe the faults that remain in `smallest`. A fault that is not scheduled but occurs at random is listed by
  // its kind, such as "disk".
  std::vector<std::string> needed;    ///< the faults without which `smallest` passes
  std::vector<std::string> untested;  ///< the faults whose removal was not tried, or gave no verdict
  /// The kinds of fault, as accepted by without_faults(), whose removal made `smallest` pass.
  std::vector<std::string> needed_kinds = {};
  std::vector<std::string> untested_kinds = {};              ///< the kinds of fault in `smallest` that may or may not be needed
  std::vector<Fault> needed_holds = {};                      ///< the needed thread pauses: removing any one makes `smallest` pass
  std::size_t scheduled_needed = 0, scheduled_untested = 0;  ///< how many of `needed` and `untested` are scheduled faults
  bool has_tried_to_list = false;                            ///< true if `smallest` was run with message faults instead of its rates

  /// Says why `smallest` still has rates of lost, duplicated or reordered messages. Empty if it has none.
  [[nodiscard]] std::string rates_text() const;
  /// Describes `needed` and `untested` in a sentence or two.
  [[nodiscard]] std::string needed_text() const;
};

/// The progress of shrinking: the size of the smallest failing run so far, and the number of attempts.
struct ShrinkStanding {
  std::size_t calls = 0, faults = 0, tried = 0;
  std::optional<double> budget_used = {};  ///< the fraction of the ShrinkBudget used so far; `nullopt` if there is no budget
};

struct ShrinkOptions {
  Site site;  ///< where the attempts run, each in its own directory; shrinking ends as soon as site.stopped() is true
  std::chrono::milliseconds limit = std::chrono::hours(1);  ///< the time limit for all attempts together; it also stops a running attempt
  /// Limits the total work of all attempts, measured in runs of the original size; a shorter run counts as a fraction. 0 means no limit.
  std::uint64_t runs_max = 0;
  CheckOptions check = {};
  std::function<void(const ShrinkStanding&)> watch = {};  ///< called before each attempt
  /// Unless runs are cheap, shrinking with `runs_max` also ends when it stops making progress, and only 7 % of that limit is left once at
  /// most ten operations remain.
  bool are_runs_cheap = false;
};

/// Shrinks a failing run: removes operations and faults as long as the run still fails in the same way, and determines which of the
/// remaining faults are needed. The result is deterministic unless the time limit is reached. Preconditions: the subject is deterministic,
/// and `failing` comes from a run of `scenario` that reproduced the failure.
[[nodiscard]] Shrunk shrink(const Subject& subject, const Scenario& scenario, Trial failing, ShrinkOptions options);

/// Runs the smallest scenario once more, and saves its files in `options.site.folder`, next to the files of the whole run. Returns
/// `nullopt` and saves nothing if the run does not produce `wanted`. If the run is interrupted, only the scenario file is saved.
[[nodiscard]] std::optional<RunRecord> keep_smallest(const Subject& subject, const Scenario& smallest, const Finding& wanted,
                                                     const ShrinkOptions& options);

}  // namespace clio::run
