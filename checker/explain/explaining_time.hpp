#pragma once

#include <chrono>
#include <optional>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// The time limits for the steps of explaining one violation. nullopt means no limit.
///
/// The *story* is the description of the violation. If it is based on a cycle, it needs the shrunk core, so shrinking may use all of
/// `Limits::explain_time`. Other stories are derived from the whole history, and a smaller core only improves their proof. If
/// `Limits::explain_briefly` is set, these other stories are limited to one second in total, or to the time that the verdict took if that
/// is longer. This shorter limit does not apply to histories of at most 64 operations.
class ExplainingTime {
 public:
  using Duration = std::chrono::nanoseconds;

  /// The minimum time for the story and for the validation, even if earlier steps have used up the limit.
  static constexpr Duration kStepMin = std::chrono::milliseconds(100);

  ExplainingTime(const History& history, const Model& model, const Limits& limits, Duration verdict_time = {});

  /// True if the limit for the whole explanation is shorter than `Limits::explain_time`.
  [[nodiscard]] bool brief() const { return brief_; }
  [[nodiscard]] std::optional<Duration> whole() const { return whole_; }
  /// The limit for finding the first wrong result.
  [[nodiscard]] Duration telling() const { return telling_; }
  /// The limit for a KeyTeller's scan of the history. The limit is generous, so that the scan also finishes on a busy machine. If the scan
  /// does not finish, Clio falls back to a worse explanation.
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
