#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// Finds a loop in which a thread makes the same call in vain, without waiting or getting anything done. If the loop reads the clock, it
/// probably ends at a deadline. Computing takes no virtual time, so it would need far more rounds for that than on a real machine. Hence
/// the thread rests once a round, and the rests grow geometrically, for two seconds in all. A loop that reads the clock and only sends is
/// slowed to the pace of a real machine.
class Retries {
 public:
  void after_reading_clock() { has_read_clock_ = true; }
  /// Whether after_call() needs the result of a call that its handler has passed to the kernel.
  [[nodiscard]] bool needs_result(const Call& call) const;
  /// Returns how long the thread rests now.
  [[nodiscard]] Nanos after_call(const Call& call, Outcome outcome);

 private:
  [[nodiscard]] Nanos after_try(const Call& call);

  std::map<std::pair<long, std::size_t>, std::int64_t> tries_;  ///< by the call's number and Call::target()
  std::int64_t rounds_ = 0;                                     ///< the most tries of one call
  Nanos rest_ = kMicrosecond;                                   ///< of a loop that reads the clock
  Nanos rested_ = 0;                                            ///< in such loops, since the thread has last waited
  std::int64_t sends_ = 0;                                      ///< rounds that have read the clock and tried to send
  bool has_read_clock_ = false;                                 ///< in this round
};

}  // namespace clio::tracer
