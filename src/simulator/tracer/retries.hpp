#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// Detects a loop in which a thread retries the same failing call without waiting or making progress. If the loop reads the clock, it
/// probably ends at a deadline. Computation takes no virtual time, so reaching the deadline would take far more iterations than on a real
/// machine. The thread is therefore suspended in each iteration, with exponential backoff, for up to two seconds in total. A loop that only
/// reads the clock and sends data is slowed to the speed of a real machine.
class Retries {
 public:
  void after_reading_clock() { has_read_clock_ = true; }
  /// Whether after_call() needs the real result of this call, in case the call is passed to the real kernel.
  [[nodiscard]] bool needs_result(const Call& call) const;
  /// Returns how long to suspend the thread now.
  [[nodiscard]] Nanos after_call(const Call& call, Outcome outcome);

 private:
  [[nodiscard]] Nanos after_try(const Call& call);

  std::map<std::pair<long, std::size_t>, std::int64_t> tries_;  ///< by the call's number and Call::target()
  std::int64_t rounds_ = 0;                                     ///< the highest number of attempts of any one call
  Nanos rest_ = kMicrosecond;                                   ///< the current suspension time of a loop that reads the clock
  Nanos rested_ = 0;                                            ///< the total suspension time in such loops since the thread last waited
  std::int64_t sends_ = 0;                                      ///< the number of iterations that read the clock and tried to send
  bool has_read_clock_ = false;                                 ///< whether the current iteration has read the clock
};

}  // namespace clio::tracer
