#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>

#include "checker/budget/time_limit_reason.hpp"
#include "checker/limits.hpp"
#include "checker/verdict.hpp"

namespace clio::scans {

/// Tracks the time that is left for checking a model. If the scans' ranges contain many keys that were not returned, checking a model takes
/// several attempts, and one time limit covers them all.
class TimeAccount {
 public:
  using Duration = std::chrono::nanoseconds;

  explicit TimeAccount(const Limits& limits) : limits_(limits) {}

  /// True if the user has neither selected models nor set a time limit.
  [[nodiscard]] bool is_classifying() const { return limits_.search_time && !limits_.time; }

  /// Makes all models share one short deadline. The time left until the deadline is a quarter of the time used so far. However, the
  /// deadline is at least two seconds after the creation of this object.
  void begin_sharing() {
    const Duration so_far = limits_.now() - start_;
    if (!shared_) shared_ = std::max<Duration>(std::chrono::seconds(2), so_far + so_far / 4);
  }

  [[nodiscard]] bool is_sharing() const { return shared_.has_value(); }

  /// Returns the time left for a model that has already used `spent`, or nullopt if there is no limit. A shared limit is split equally
  /// among the `open` models that are still undecided.
  [[nodiscard]] std::optional<Duration> left(Duration spent, std::size_t open) const {
    if (shared_) return (start_ + *shared_ - limits_.now()) / static_cast<std::int64_t>(open);
    return limits_.time ? std::optional(*limits_.time - spent) : std::nullopt;
  }

  /// Returns false if expanding the history to this many operations would probably exceed the shared time limit. This must be checked in
  /// advance, because an expansion cannot be interrupted.
  [[nodiscard]] bool allows_expansion(std::uint64_t operations) const {
    constexpr std::chrono::microseconds kOfAnOperation{5};
    return !shared_ || left({}, 1) > kOfAnOperation * static_cast<std::int64_t>(operations);
  }

  /// The verdict of a model whose time has run out. Precondition: there is a limit.
  [[nodiscard]] Verdict out_of_time() const {
    if (shared_)
      return {.reason = "a short default time limit was reached; select this model with -m to check it without that limit",
              .limit = SpentLimit{.time = std::chrono::ceil<std::chrono::seconds>(*shared_)}};
    return {.reason = time_limit_reason(*limits_.time), .limit = SpentLimit{.time = *limits_.time}};
  }

 private:
  const Limits& limits_;
  Budget::Clock::time_point start_ = limits_.now();
  std::optional<Duration> shared_;  // the limit that all models share, measured from start_
};

}  // namespace clio::scans
