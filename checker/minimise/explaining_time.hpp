#pragma once

#include <chrono>
#include <optional>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// The time limits for the steps of explaining one violation. nullopt means no limit.
///
/// The overall limit is normally `Limits::explain_time`. A shorter, *brief* limit applies if all of the following hold:
/// - `Limits::explain_briefly` is set, and the history has more than 64 operations;
/// - the violation is not explained by a cycle, and so needs less shrinking (for example, that of a queue or counter).
/// The brief limit is one second, or the time that the verdict took if that is longer. It never exceeds `Limits::explain_time`, and does
/// not apply if that limit is unset.
class ExplainingTime {
 public:
  using Duration = std::chrono::nanoseconds;

  /// The minimum time for the story and for the validation, even if earlier steps have used up the limit.
  static constexpr Duration kStepMin = std::chrono::milliseconds(100);

  ExplainingTime(const History& history, const Model& model, const Limits& limits, Duration verdict_time = {});

  /// True if the shorter limit of `Limits::explain_briefly` applies.
  [[nodiscard]] bool brief() const { return brief_; }
  [[nodiscard]] std::optional<Duration> whole() const { return whole_; }
  /// The time limit for finding the first operation whose result cannot be explained together with the earlier results (first_wrong.hpp).
  [[nodiscard]] Duration telling() const { return telling_; }
  /// The time limit for scanning a key's operations for a specific anomaly, such as a value that was dequeued twice (see KeyTeller). It is
  /// generous, so that the scan also finishes on a busy machine. If the scan does not finish, Clio falls back to a worse explanation.
  [[nodiscard]] Duration sweeping() const { return sweeping_; }
  /// The deadline for shrinking, measured from the start of explaining. If brief(), half of the time is reserved for the story and the
  /// validator.
  [[nodiscard]] std::optional<Duration> shrinking() const { return brief_ ? *whole_ / 2 : whole_; }

 private:
  bool brief_;
  std::optional<Duration> whole_;
  Duration telling_, sweeping_;
};

}  // namespace clio
