// Tested by tests/simulator/tracer/spin_test.cpp.
#include "src/simulator/tracer/idleness.hpp"

#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>

namespace clio::tracer {
namespace {

constexpr std::int64_t kWeightOfPoll = 256;                  // any other call counts 1
constexpr std::int64_t kWeightOfClock = 50 * kWeightOfPoll;  // it stands for hundreds of reads that were no system calls
constexpr std::int64_t kPollsWithoutRest = 2'000;            // each further one rests a nanosecond longer than the last
constexpr std::int64_t kPollsBetweenLooks = 1'024;
constexpr std::int64_t kSlowestPace = 20;  // CPU time for each unit of virtual time

/// More for a call that only found that there is nothing to do yet.
std::int64_t weight_of(long number, long result) {
  switch (number) {
    case SYS_poll:
    case SYS_ppoll:
    case SYS_select:
    case SYS_pselect6:
    case SYS_epoll_wait:
    case SYS_epoll_pwait:
    case SYS_epoll_pwait2:
    case SYS_io_getevents:
    case SYS_wait4:
    case SYS_waitid:
    case SYS_sched_yield: return result == 0 ? kWeightOfPoll : 1;
    case SYS_clock_gettime:
    case SYS_gettimeofday:
    case SYS_time: return kWeightOfClock;
    default: return result == -EAGAIN || result == -ETIMEDOUT ? kWeightOfPoll : 1;
  }
}

}  // namespace

bool is_work(long number) {
  constexpr long kWork[] = {SYS_read,    SYS_readv,    SYS_recvfrom, SYS_recvmsg,  SYS_recvmmsg, SYS_write,
                            SYS_writev,  SYS_pwrite64, SYS_pwritev,  SYS_pwritev2, SYS_preadv2,  SYS_sendto,
                            SYS_sendmsg, SYS_sendmmsg, SYS_accept,   SYS_accept4,  SYS_openat,   SYS_clone};
  return std::ranges::contains(kWork, number);
}

Nanos rest_after_polls(std::int64_t polls) { return std::clamp<Nanos>(polls - kPollsWithoutRest, 0, kLongestRest); }

Nanos Idleness::after_call(long number, Outcome outcome) {
  cycle_ = 0;
  const bool passed = outcome.kind == Outcome::Kind::passed;
  if (outcome.kind == Outcome::Kind::waits ? number != SYS_sched_yield : is_work(number) && (passed || outcome.value > 0)) *this = {};
  return outcome.kind == Outcome::Kind::answered ? add(weight_of(number, outcome.value)) : 0;
}

Nanos Idleness::add(std::int64_t weight) {
  const std::int64_t before = weight_ / kWeightOfPoll, polls = (weight_ += weight) / kWeightOfPoll;
  due_for_a_look_ = due_for_a_look_ || before / kPollsBetweenLooks != polls / kPollsBetweenLooks;
  return polls == before ? 0 : rest_after_polls(polls);
}

Nanos Idleness::after_spin(std::size_t instructions) {
  cycle_ = instructions;
  first_look_.reset();
  return spin_rest_ = std::clamp(spin_rest_ + spin_rest_ / 2, 10 * kMicrosecond, kLongestRest);
}

bool Idleness::has_used_up(std::chrono::milliseconds limit, std::chrono::milliseconds cpu, Nanos now) {
  if (!first_look_) first_look_.emplace(cpu, now);
  const std::chrono::milliseconds used = cpu - first_look_->first;
  if (used < limit) return false;
  const bool crawls = (now - first_look_->second) * kSlowestPace < used.count() * kMillisecond;
  first_look_.emplace(cpu, now);
  return crawls;
}

}  // namespace clio::tracer
