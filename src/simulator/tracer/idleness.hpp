#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

inline constexpr Nanos kLongestRest = kMillisecond;

/// Whether such a call, if it succeeds, moves data or makes something.
[[nodiscard]] bool is_work(long number);
/// How long a thread rests after so many polls in a row.
[[nodiscard]] Nanos rest_after_polls(std::int64_t polls);

/// What a thread has done since it last waited or got something done. Computing takes no virtual time, and a system call a microsecond, so
/// a thread that polls for ever would make a run crawl. It is made to rest, but so little that a loop with an end is not late.
class Idleness {
 public:
  /// Each returns how long the thread rests now; mostly not at all.
  [[nodiscard]] Nanos after_call(long number, Outcome outcome);
  [[nodiscard]] Nanos after_reading_counter() { return add(1); }
  /// It was found in a cycle of so many instructions.
  [[nodiscard]] Nanos after_spin(std::size_t instructions);

  /// Of the cycle in which it stands; 0 if there is none.
  [[nodiscard]] std::size_t cycle() const { return cycle_; }
  /// True now and then while it polls: time to look at its CPU time.
  [[nodiscard]] bool is_due_for_a_look() { return std::exchange(due_for_a_look_, false); }
  /// Whether it has used `limit` of CPU time, while virtual time has hardly moved. `cpu` is all that it has ever used.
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
