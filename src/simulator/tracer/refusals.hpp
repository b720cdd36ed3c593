#pragma once

#include <cstdint>
#include <map>
#include <tuple>
#include <vector>

#include "src/simulator/tracer/call.hpp"

namespace clio::tracer {

/// Records the system calls that the simulator rejected, to help explain a program's failure. A rejection is forgotten once the program has
/// recovered from it, for example by falling back from clone3(2) to clone(2).
class Refusals {
 public:
  /// `previous` is the number of the thread's previous system call, which is needed to recognise a fallback.
  void before_call(const Call& call, long previous);
  void after_call(const Call& call, Outcome outcome);
  /// Forgets the calls that were rejected before `time`. Call this when the program accepts a new request, which shows that the program has
  /// survived those rejections.
  void forget_before(Nanos time);

  /// Returns the rejected calls, ordered by system call number.
  [[nodiscard]] std::vector<RefusedCall> list() const;

 private:
  /// What the thread has done since the rejection.
  enum class Sequel : std::uint8_t { nothing, reported, ended, went_on };

  /// The system call's number, its error, and the operation of a call such as ioctl(2).
  using Kind = std::tuple<long, int, int>;

  struct Refusal {
    Kind kind;
    int error = 0;
    int process = 0;
    Nanos at = 0;
    int descriptor = 0;  ///< the rejected call's first argument
    int thread = 0;
    Sequel sequel = Sequel::nothing;
  };

  void follow_thread(const Call& call);

  std::map<long, Refusal> latest_;  ///< the latest rejection of each system call number
  std::map<Kind, Nanos> first_;     ///< when each kind was first rejected
  Nanos survived_until_ = 0;
  bool has_accepted_ = false;
};

}  // namespace clio::tracer
