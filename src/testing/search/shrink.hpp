#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "src/testing/search/trial.hpp"

namespace clio::run {

/// The values of Shrunk::unfinished with which more time may find a smaller run.
inline constexpr const char *kShrinkLimitReached = "the limit for shrinking was reached", *kShrinkInterrupted = "it was interrupted";

/// A failing run, made small.
struct Shrunk {
  Scenario whole;     ///< the run as it was, with its calls and faults written out
  Scenario smallest;  ///< it fails in the same way
  std::size_t tried = 0;
  bool repeats = true;     ///< false: the run did not fail again, and `smallest` is `whole`
  std::string unfinished;  ///< why it may not be the smallest; empty: no call and no fault can be left out
  std::string why_slow;    ///< why each try has started anew; mostly empty
  // The faults that are left, in words. Kinds that chance decides have their names, such as "disk".
  std::vector<std::string> needed;    ///< a run of `smallest` without this one did not fail
  std::vector<std::string> untested;  ///< there was no such run, or it could not be judged
  /// The kinds, as without_faults() takes them, without which a run of `smallest` did not fail.
  std::vector<std::string> needed_kinds = {};
  std::vector<std::string> untested_kinds = {};              ///< its other kinds, for which no run has shown that
  std::vector<Fault> needed_holds = {};                      ///< of threads: a run of `smallest` without one of them did not fail
  std::size_t scheduled_needed = 0, scheduled_untested = 0;  ///< so many of `needed` and `untested` are entries of the schedule

  /// A sentence or two on `needed` and `untested`.
  [[nodiscard]] std::string needed_text() const;
};

/// The size of the smallest run so far.
struct ShrinkStanding {
  std::size_t calls = 0, faults = 0, tried = 0;
  std::optional<double> budget_used = {};  ///< from 0 to 1; nothing: the runs only find out which faults a failure needs
};

struct ShrinkOptions {
  Site site;  ///< for the tries, which get folders of their own; once it says stop, shrinking ends where it is
  std::chrono::milliseconds limit = std::chrono::hours(1);  ///< a try that is under way then is ended
  std::uint64_t runs_max = 0;  ///< unless it is 0, shrinking also ends after the cost of so many whole runs, or without progress
  CheckOptions check = {};
  std::function<void(const ShrinkStanding&)> watch = {};  ///< called before each try
};

/// Leaves out calls and faults for as long as the run fails in the same way, and finds which faults it needs. A search that ends within its
/// limit of time always has the same result. Preconditions: the subject repeats, and `failing` is the trial of `scenario`, and fails.
[[nodiscard]] Shrunk shrink(const Subject& subject, const Scenario& scenario, Trial failing, ShrinkOptions options);

/// Makes the smallest run once more, and leaves its files beside those of the whole run in `options.site.folder`. If it does not show
/// `wanted`, it returns nothing. It then leaves only the scenario, and only if it was interrupted.
[[nodiscard]] std::optional<RunRecord> keep_smallest(const Subject& subject, const Scenario& smallest, const Finding& wanted,
                                                     const ShrinkOptions& options);

}  // namespace clio::run
