#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checker/measures/least_staleness.hpp"
#include "checker/measures/write_visibility.hpp"
#include "src/analysis/judgement/judgement.hpp"
#include "src/analysis/judgement/statistics.hpp"

namespace clio {

/// The numbers that teams watch of a store that replicates asynchronously. Each is absent where it cannot be measured.
struct Asynchrony {
  std::optional<LeastStaleness> least;  ///< needs the times of a clock
  std::optional<Spread> visible_after;  ///< of write_delays(); needs the times of a clock, and a write that was read after
  WriteDelay slowest;                   ///< with `visible_after`
  std::optional<LostWrites> lost;
  bool lacks_final_reads = false;  ///< with final reads, `lost` would be measured
  std::vector<OpId> duplicates;    ///< duplicate_dequeues()
};

/// `limits` bound the search for the least staleness; the rest takes O(n log n). If a user's script fails, that search is undecided.
[[nodiscard]] Asynchrony measure_asynchrony(const History& history, const Limits& limits);
/// The same beside the verdicts of a report. Nobody asked for it, so the search gets at most 2 s and a quarter of `limits.time`.
[[nodiscard]] Asynchrony measure_asynchrony(const Judgement& judgement, Limits limits);

/// The verdict on this model; null if it was not judged.
[[nodiscard]] const Verdict* verdict_on(const Judgement& judgement, const Model& model);

/// "bound 500ms" for bounded-staleness if the history has a bound; else empty.
[[nodiscard]] std::string bound_text(const History& history, const Model& model);

/// The operations of a counterexample that people are shown.
struct Excerpt {
  std::vector<OpId> operations;
  std::size_t updates_left_out = 0;
};
/// All of them, or only the reads if there are more than `size_max` and no cycle: a counter's final read is wrong only beside all its adds.
[[nodiscard]] Excerpt excerpt_of(const History& history, const Model& model, const Counterexample& counterexample, std::size_t size_max);

/// "P1 W(x)2 (line 4)", or with more operations the first three "and 5 more".
[[nodiscard]] std::string some_operations(const History& history, const std::vector<OpId>& operations);

/// What eventual allows, but nobody should overlook: a register's later write that lost against an older one, and a queue's duplicates.
[[nodiscard]] std::vector<Warning> warnings_beside_eventual(const Judgement& judgement);

/// Adds a warning for --staleness and for --settled-after if the model that it serves was not judged.
void warn_of_unused_durations(Judgement& judgement, const ReadOptions& reading);

}  // namespace clio
