#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checker/measures/least_staleness.hpp"
#include "checker/measures/write_visibility.hpp"
#include "src/analysis/judgement/judgement.hpp"
#include "src/analysis/judgement/statistics.hpp"

namespace clio {

/// The metrics that teams monitor for a store with asynchronous replication. A metric is absent if it cannot be measured.
struct Asynchrony {
  std::optional<LeastStaleness> least;  ///< the smallest staleness bound that holds; requires clock times
  /// The time until writes became visible, from write_delays(). Requires clock times, and a write that was followed by a read.
  std::optional<Spread> visible_after;
  WriteDelay slowest;  ///< valid only if `visible_after` is set
  std::optional<LostWrites> lost;
  bool lacks_final_reads = false;  ///< true if `lost` is absent only because the history has no final reads
  std::vector<OpId> duplicates;    ///< the result of duplicate_dequeues()
};

/// Measures all metrics. `limits` apply to the search for the smallest staleness bound, and the other metrics take O(n log n). If the
/// script of a user-defined object fails, the bound is reported as undecided.
[[nodiscard]] Asynchrony measure_asynchrony(const History& history, const Limits& limits);
/// Measures the metrics that are printed alongside the verdicts. Because the user did not request these metrics, the search is limited to 2
/// s or a quarter of `limits.time`, whichever is less.
[[nodiscard]] Asynchrony measure_asynchrony(const Judgement& judgement, Limits limits);

/// Returns the verdict on this model, or null if the model was not checked.
[[nodiscard]] const Verdict* verdict_on(const Judgement& judgement, const Model& model);

/// Returns a text such as "bound 500ms" for bounded-staleness if the history has a bound. Otherwise returns an empty string.
[[nodiscard]] std::string bound_text(const History& history, const Model& model);

/// The operations of a counterexample that reports show.
struct Excerpt {
  std::vector<OpId> operations;
  std::size_t updates_left_out = 0;
};
/// Selects the operations to show, normally all of them. For the models `regular`, `bounded-staleness` and `eventual`, a counterexample
/// without a cycle is reduced to its reads if it has more than `size_max` operations. For example, this omits the many adds that a
/// counter's final read depends on.
[[nodiscard]] Excerpt excerpt_of(const History& history, const Model& model, const Counterexample& counterexample, std::size_t size_max);

/// Formats operations like "P1 W(x)2 (line 4)". A long list is shortened to the first three, followed by "and 5 more".
[[nodiscard]] std::string some_operations(const History& history, const std::vector<OpId>& operations);

/// Returns warnings about behaviour that the model `eventual` allows but that may surprise users: a write that was overwritten by an older
/// write, and duplicates in a queue.
[[nodiscard]] std::vector<Warning> warnings_beside_eventual(const Judgement& judgement);

/// Adds a warning for --staleness and for --settled-after if the model that uses the option was not checked.
void warn_of_unused_durations(Judgement& judgement, const ReadOptions& reading);

}  // namespace clio
