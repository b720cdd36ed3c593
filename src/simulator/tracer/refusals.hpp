#pragma once

#include <map>
#include <vector>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// Records the system calls that the simulator rejected, to help explain a program's failure. A call is forgotten once the program has
/// shown that it works without that call.
class Refusals {
 public:
  /// `previous` is the system call number of the thread's previous call.
  void before_call(const Call& call, long previous);
  void after_call(const Call& call, Outcome outcome);
  /// Forgets the calls that were rejected before `time`. Call this when the program accepts a new request, which shows that the program has
  /// survived those rejections.
  void forget_before(Nanos time);

  /// Returns the rejected calls, ordered by system call number.
  [[nodiscard]] std::vector<RefusedCall> list() const;

 private:
  struct Refusal {
    int error = 0;
    int process = 0;
    Nanos at = 0;
    int descriptor = 0;  ///< the first argument
  };

  std::map<long, Refusal> latest_;  ///< by the call's number
};

}  // namespace clio::tracer
