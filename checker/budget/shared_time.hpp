#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>

#include "checker/limits.hpp"

namespace clio {

/// The time that the remaining models share once a violation is known. The user has the answer by then, and should not wait for details.
/// It is CPU time, so a busy machine decides the same models.
class SharedTime {
 public:
  using Duration = std::chrono::nanoseconds;

  explicit SharedTime(std::size_t operations)
      : total_(std::chrono::seconds(3) + std::chrono::microseconds(2) * static_cast<std::int64_t>(operations)) {}

  [[nodiscard]] Duration left() const { return std::max<Duration>(total_ + extension_ - used(), {}); }
  /// The first stage may have used up the time. The searches still get a fifth of it.
  void begin_searches() { extension_ = std::max<Duration>(used() - total_ + total_ / 5, {}); }
  /// A search leaves half of the time to the other open models, because it may never end.
  [[nodiscard]] Duration for_search(std::size_t open_models) const { return open_models > 1 ? left() / 2 : left(); }
  /// A violation is always explained, though perhaps with a larger counterexample.
  [[nodiscard]] Duration for_explaining() const { return std::max<Duration>(left() / 2, total_ / 8); }
  [[nodiscard]] SpentLimit limit() const { return {.kind = SpentLimit::Kind::time, .time = total_}; }

  static constexpr const char* kReason = "the short time limit after the first violation was reached";

 private:
  [[nodiscard]] Duration used() const { return WorkClock::now() - start_; }

  Duration total_, extension_{};
  WorkClock::time_point start_ = WorkClock::now();
};

}  // namespace clio
