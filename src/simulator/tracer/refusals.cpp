// Most programs try calls that the simulator lacks, and go on without them. A refusal is forgotten if the thread's next call is the usual
// fallback, if the child process that met it succeeds, or if the program takes a new request. A refused socket option is also
// forgotten once the program uses the socket without it.
//
// Once the program has taken a new request after a refusal, no refusal of that kind explains an exit. It may still fail each request.
//
// A refusal is never forgotten if its thread dies of it. It is not even recorded if a restarted program meets it again while it starts.
//
// Tested by tests/simulator/tracer/refusals_test.cpp.
#include "src/simulator/tracer/refusals.hpp"

#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

constexpr Nanos kExitTakes = kMillisecond;  // other threads may accept connections while one is ending the process
constexpr Nanos kReportTakes = 100 * kMillisecond;

bool falls_back(long refused, long next) {
  constexpr std::pair<long, long> kFallbacks[] = {{SYS_clone3, SYS_clone},
                                                  {SYS_clone3, SYS_vfork},
                                                  {SYS_statx, SYS_newfstatat},
                                                  {SYS_statx, SYS_stat},
                                                  {SYS_statx, SYS_lstat},
                                                  {SYS_statx, SYS_fstat},
                                                  {SYS_openat2, SYS_openat},
                                                  {SYS_socket, SYS_socket},
                                                  {SYS_splice, SYS_read},
                                                  {SYS_sendfile, SYS_read},
                                                  {SYS_copy_file_range, SYS_read},
                                                  {SYS_copy_file_range, SYS_sendfile},
                                                  {SYS_io_pgetevents, SYS_io_getevents}};
  return std::ranges::count(kFallbacks, std::pair(refused, next)) > 0;
}

bool transfers_data(long number) {
  constexpr long kTransfers[] = {SYS_read, SYS_readv, SYS_recvfrom, SYS_recvmsg, SYS_write, SYS_writev, SYS_sendto, SYS_sendmsg};
  return std::ranges::count(kTransfers, number) > 0;
}

bool is_refusal(const Call& call, long error) {
  // glibc and libnuma ask these whenever a program starts.
  if (call.number() == SYS_rseq || call.number() == SYS_get_mempolicy) return false;
  return call.is_unsupported() || error == ENOSYS || error == EOPNOTSUPP || error == EPROTONOSUPPORT;
}

int operation_of(const Call& call) {
  const long number = call.number();
  if (number == SYS_setsockopt || number == SYS_getsockopt) return call.integer(2);
  if (number == SYS_ioctl || number == SYS_fcntl) return call.integer(1);
  return number == SYS_prctl || number == SYS_socket ? call.integer(0) : 0;
}

}  // namespace

void Refusals::follow_thread(const Call& call) {
  const bool is_report = (call.number() == SYS_write || call.number() == SYS_writev) && call.integer(0) == STDERR_FILENO;
  for (auto& [number, refusal] : latest_) {
    if (refusal.thread != call.thread().id || refusal.sequel >= Sequel::ended) continue;
    if (call.now() - refusal.at > kReportTakes) {
      refusal.sequel = Sequel::went_on;
    } else if (is_report) {
      refusal.sequel = Sequel::reported;
    } else if (call.number() == SYS_exit && refusal.sequel == Sequel::reported) {
      refusal.sequel = Sequel::ended;
    }
  }
}

void Refusals::before_call(const Call& call, long previous) {
  if (latest_.empty()) return;
  follow_thread(call);
  if (falls_back(previous, call.number())) latest_.erase(previous);
  if (call.number() == SYS_exit_group && call.integer(0) == 0 && call.process().parent != nullptr)
    std::erase_if(latest_, [&](const auto& entry) { return entry.second.process == call.process().id; });
}

void Refusals::after_call(const Call& call, Outcome outcome) {
  if (outcome.kind != Outcome::Kind::answered) return;
  if (outcome.value < 0 && is_refusal(call, -outcome.value)) {
    const auto error = static_cast<int>(-outcome.value);
    const bool is_usual = !has_accepted_ && call.host().survived_at_start.contains({call.number(), error});
    const Kind kind{call.number(), error, operation_of(call)};
    first_.try_emplace(kind, call.now());
    if (!is_usual && latest_[call.number()].sequel != Sequel::ended)
      latest_[call.number()] = {kind, error, call.process().id, call.now(), call.integer(0), call.thread().id};
  }
  if (outcome.value > 0 && !latest_.empty() && transfers_data(call.number())) {
    std::erase_if(latest_, [&](const auto& entry) {
      const auto& [number, refusal] = entry;
      return (number == SYS_setsockopt || number == SYS_getsockopt) && refusal.process == call.process().id &&
             refusal.descriptor == call.integer(0);
    });
  }
  if (outcome.value < 0 || (call.number() != SYS_accept && call.number() != SYS_accept4)) return;
  for (const auto& [number, refusal] : latest_) {
    if (!has_accepted_ && refusal.sequel != Sequel::ended) call.host().survived_at_start.emplace(number, refusal.error);
  }
  has_accepted_ = true;
  forget_before(call.now() - kExitTakes);
}

void Refusals::forget_before(Nanos time) {
  survived_until_ = std::max(survived_until_, time);
  std::erase_if(latest_, [time](const auto& entry) { return entry.second.at < time && entry.second.sequel != Sequel::ended; });
}

std::vector<RefusedCall> Refusals::list() const {
  std::vector<RefusedCall> calls;
  for (const auto& [number, refusal] : latest_) {
    const bool has_ended_thread = refusal.sequel == Sequel::ended;
    calls.push_back({name_of_call(number), strerrorname_np(refusal.error), refusal.at, has_ended_thread,
                     !has_ended_thread && first_.at(refusal.kind) < survived_until_});
  }
  return calls;
}

}  // namespace clio::tracer
