#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

inline constexpr Nanos kLongestRest = kMillisecond;

/// True if a successful call with this number counts as progress rather than polling. Examples are read(2) and write(2).
[[nodiscard]] bool is_work(long number);
/// Returns how long a thread is suspended after it has polled `polls` times in a row without making progress.
[[nodiscard]] Nanos rest_after_polls(std::int64_t polls);

/// Detects a thread that busy-polls, and suspends it from time to time so that virtual time advances. Otherwise the run would be very slow,
/// because computation takes no virtual time and a system call takes only a microsecond. The pauses are short, so a finite loop is hardly
/// delayed.
class Idleness {
 public:
  /// The after_*() functions return how long to suspend the thread now, which is usually 0.
  [[nodiscard]] Nanos after_call(long number, Outcome outcome);
  [[nodiscard]] Nanos after_reading_counter() { return add(1); }
  /// Call this when the thread was found spinning in a loop of this many instructions.
  [[nodiscard]] Nanos after_spin(std::size_t instructions);

  /// Returns the number of instructions in the loop in which the thread is spinning, or 0.
  [[nodiscard]] std::size_t cycle() const { return cycle_; }
  /// True about once per thousand polls. The caller should then check with has_used_up() whether the thread is stuck.
  [[nodiscard]] bool is_due_for_a_look() { return std::exchange(due_for_a_look_, false); }
  /// True if the thread seems stuck, because virtual time has barely advanced while the thread used at least `limit` of real CPU time.
  /// `cpu` is the thread's total CPU time so far.
  [[nodiscard]] bool has_used_up(std::chrono::milliseconds limit, std::chrono::milliseconds cpu, Nanos now);

 private:
  [[nodiscard]] Nanos add(std::int64_t weight);

  std::int64_t weight_ = 0;
  std::size_t cycle_ = 0;
  Nanos spin_rest_ = 0;
  bool due_for_a_look_ = false;
  std::optional<std::pair<std::chrono::milliseconds, Nanos>> first_look_;
};

}  // namespace clio::tracer
