#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// Slows down busy retry loops, such as `while (now() < deadline && !try_lock_file()) {}`. Computation takes no virtual time, so this loop
/// would need far more iterations to reach its deadline than on a real machine.
///
/// If a retry loop reads the clock, its thread is suspended in each iteration, with exponential backoff, for up to two seconds in total. A
/// loop that reads the clock and sends data without ever waiting is slowed to about its speed on a real machine.
class Retries {
 public:
  void after_reading_clock() { has_read_clock_ = true; }
  /// True if after_call() needs this call's result. Normally the tracer does not see the result of a call that the real kernel executes.
  [[nodiscard]] bool needs_result(const Call& call) const;
  /// Returns how long to suspend the thread now.
  [[nodiscard]] Nanos after_call(const Call& call, Outcome outcome);

 private:
  [[nodiscard]] Nanos after_try(const Call& call);

  std::map<std::pair<long, std::size_t>, std::int64_t> tries_;  ///< the failed attempts for each system call number and file
  std::int64_t rounds_ = 0;                                     ///< the highest number of attempts of any one call
  Nanos rest_ = kMicrosecond;                                   ///< the current suspension time of a loop that reads the clock
  Nanos rested_ = 0;                                            ///< the sum of the `rest_` suspensions since the thread last waited
  std::int64_t sends_ = 0;                                      ///< the number of iterations that read the clock and tried to send
  bool has_read_clock_ = false;                                 ///< whether the current iteration has read the clock
};

}  // namespace clio::tracer
