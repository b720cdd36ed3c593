#pragma once

#include <chrono>
#include <optional>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// How long the steps of explaining one violation may take. Nothing means no limit.
///
/// A cycle is found in the shrunk core, so there shrinking gets all of `Limits::explain_time`. Other stories come from the whole history,
/// and a smaller core only improves their proof. With `Limits::explain_briefly` these get a second in all, or as long as the verdict took,
/// unless the history has at most 64 operations.
class ExplainingTime {
 public:
  using Duration = std::chrono::nanoseconds;

  /// A story and a validation get so long even if earlier steps have used up the time.
  static constexpr Duration kStepMin = std::chrono::milliseconds(100);

  ExplainingTime(const History& history, const Model& model, const Limits& limits, Duration verdict_time = {});

  /// True if explaining gets less than `Limits::explain_time`.
  [[nodiscard]] bool brief() const { return brief_; }
  [[nodiscard]] std::optional<Duration> whole() const { return whole_; }
  /// For finding the first wrong answer.
  [[nodiscard]] Duration telling() const { return telling_; }
  /// For the teller of an object, which sweeps over the history. It may overrun on a busy machine, because no later step tells as well.
  [[nodiscard]] Duration sweeping() const { return sweeping_; }
  /// When shrinking ends, counted from the start. If time is brief, the second half is reserved for the story and the validator.
  [[nodiscard]] std::optional<Duration> shrinking() const { return brief_ ? *whole_ / 2 : whole_; }

 private:
  bool brief_;
  std::optional<Duration> whole_;
  Duration telling_, sweeping_;
};

}  // namespace clio
