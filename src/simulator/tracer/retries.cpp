// Tested by tests/simulator/tracer/spin_test.cpp.
#include "src/simulator/tracer/retries.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>

#include "src/simulator/tracer/idleness.hpp"

namespace clio::tracer {
namespace {

constexpr std::int64_t kRetriesWithoutRest = 100;
constexpr Nanos kRoundsOfGrowth = 32;  // a loop passes its deadline by at most a 32nd of its length
// A loop may also do work that makes no traced call. So it must not be delayed for long.
constexpr Nanos kLongRestsMax = 2 * kSecond;
constexpr std::int64_t kSendsWithoutRest = 1'000;
constexpr Nanos kRealRoundTakes = 20 * kMicrosecond;

bool sends_on_socket(const Call& call) {
  constexpr long kSends[] = {SYS_write, SYS_writev, SYS_sendto, SYS_sendmsg, SYS_sendmmsg};
  const std::shared_ptr<Description> file = std::ranges::count(kSends, call.number()) > 0 ? call.description(call.integer(0)) : nullptr;
  return file && file->type() == S_IFSOCK;
}

bool sets_lock(const Call& call) {
  constexpr int kCommands[] = {F_SETLK, F_SETLKW, F_OFD_SETLK, F_OFD_SETLKW};
  return call.number() == SYS_flock || (call.number() == SYS_fcntl && std::ranges::count(kCommands, call.integer(1)) > 0);
}

/// Event loops call epoll_wait and sched_yield between their tasks, and locks call futex. So these are no sign of a retry.
bool is_in_vain(long number, long result) {
  constexpr long kZeroIsNothing[] = {SYS_read,   SYS_recvfrom, SYS_recvmsg, SYS_poll,  SYS_ppoll,
                                     SYS_select, SYS_pselect6, SYS_wait4,   SYS_waitid};
  return result == 0 ? std::ranges::count(kZeroIsNothing, number) > 0 : result < 0 && number != SYS_futex;
}

/// Whether such a call gets something done if it succeeds. A loop that retries may well open its file and log a line in each round.
bool is_progress(const Call& call) {
  constexpr long kChangesNames[] = {SYS_mkdir, SYS_mkdirat, SYS_rmdir,  SYS_unlink,   SYS_unlinkat,
                                    SYS_link,  SYS_linkat,  SYS_rename, SYS_renameat, SYS_renameat2};
  const long number = call.number();
  const bool logs = (number == SYS_write || number == SYS_writev) && (call.integer(0) == STDOUT_FILENO || call.integer(0) == STDERR_FILENO);
  if (logs || number == SYS_openat) return false;
  return is_work(number) || sets_lock(call) || std::ranges::count(kChangesNames, number) > 0;
}

}  // namespace

bool Retries::needs_result(const Call& call) const { return sets_lock(call) || (has_read_clock_ && call.number() == SYS_read); }

Nanos Retries::after_call(const Call& call, Outcome outcome) {
  if (outcome.kind == Outcome::Kind::waits) {
    if (call.number() != SYS_sched_yield) *this = {};
    return 0;
  }
  const bool sends = has_read_clock_ && sends_on_socket(call);
  const std::int64_t sends_so_far = sends ? ++sends_ : 0;
  const Nanos rest_of_send = sends_so_far > kSendsWithoutRest ? kRealRoundTakes : 0;
  if (outcome.kind == Outcome::Kind::answered && is_in_vain(call.number(), outcome.value)) return std::max(rest_of_send, after_try(call));
  if (is_progress(call)) {
    const Nanos rested = rested_;
    *this = {};
    sends_ = sends_so_far;
    rested_ = rested;
  }
  return rest_of_send;
}

Nanos Retries::after_try(const Call& call) {
  const std::int64_t tries = ++tries_[{call.number(), call.target()}];
  if (tries <= rounds_) return 0;  // another call has begun this round
  rounds_ = tries;
  if (rounds_ <= kRetriesWithoutRest) return 0;
  if (!std::exchange(has_read_clock_, false) || rested_ > kLongRestsMax) return std::min(rest_after_polls(rounds_), kRealRoundTakes);
  rest_ = std::min(rest_ + rest_ / kRoundsOfGrowth, kLongestRest);
  rested_ += rest_;
  return rest_;
}

}  // namespace clio::tracer
