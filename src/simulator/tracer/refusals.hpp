#pragma once

#include <map>
#include <vector>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// The calls of a program that the simulator has refused, except those that the program evidently does without.
class Refusals {
 public:
  /// `previous` is the number of the thread's call before this one.
  void before_call(const Call& call, long previous);
  void after_call(const Call& call, Outcome outcome);
  /// The program takes a new request, so it has survived the refusals before `time`.
  void forget_before(Nanos time);

  /// In the order of their numbers.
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
