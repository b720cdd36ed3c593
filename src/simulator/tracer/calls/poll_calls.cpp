// poll(2) and select(2). A real file is always ready.
#include <poll.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <type_traits>
#include <utility>

#include "src/simulator/tracer/calls/families.hpp"
#include "src/simulator/tracer/calls/timeouts.hpp"
#include "src/simulator/tracer/signals.hpp"

namespace clio::tracer {
namespace {

constexpr std::size_t kMostPolled = std::size_t{1} << 20;  // Linux's limit on a process's descriptors

/// Says whether the timeout has come. Even one of 0 comes after a signal that the call's mask lets through.
bool poll_times_out(Call& call, Nanos timeout, Address mask) {
  call.wait_with_mask(mask);
  if (!call.times_out_after(timeout)) return false;
  const std::uint64_t signals = mask == 0 || call.has_waited() ? 0 : SignalSender::waiting(call.process(), call.thread().id);
  return signals == 0 || (signals & ~call.get<std::uint64_t>(mask)) == 0;
}

/// One look at some descriptors.
class PollScan {
 public:
  explicit PollScan(Call& call) : call_(call) { seen_.reserve(kUsualCount); }

  [[nodiscard]] unsigned events_of(int descriptor) {
    const auto found = descriptors_.find(descriptor);
    Description* const file = found == descriptors_.end() ? nullptr : found->second.description.get();
    if (file != nullptr && !file->is_real()) return seen_.emplace_back(file)->events();
    return is_open(call_, descriptor) ? POLLIN | POLLRDNORM | POLLOUT | POLLWRNORM : POLLNVAL;
  }

  /// Waits for a change of any of them.
  [[nodiscard]] Outcome wait() {
    for (Description* const file : seen_) call_.watch(file->watchers);
    return call_.wait(Call::Signals::interrupt);
  }

 private:
  static constexpr std::size_t kUsualCount = 32;

  Call& call_;
  const Descriptors& descriptors_ = call_.descriptors();
  std::vector<Description*> seen_;
};

Outcome poll_descriptors(Call& call, Nanos timeout, Address mask) {
  const auto count = static_cast<unsigned>(call.argument(1));
  if (count > kMostPolled) return fail(EINVAL);
  call.cache_reads();
  std::vector<pollfd> entries(count);
  call.copy(call.argument(0), entries.data(), count * sizeof(pollfd));
  PollScan scan(call);
  long ready = 0;
  bool has_changed = false;
  for (pollfd& entry : entries) {
    const unsigned wanted = static_cast<unsigned short>(entry.events) | POLLERR | POLLHUP | POLLNVAL;
    const auto events = static_cast<short>(entry.fd < 0 ? 0 : scan.events_of(entry.fd) & wanted);
    has_changed |= std::exchange(entry.revents, events) != events;
    if (events != 0) ++ready;
  }
  if (has_changed) call.put_bytes(call.argument(0), {reinterpret_cast<const char*>(entries.data()), count * sizeof(pollfd)});
  return ready > 0 || poll_times_out(call, timeout, mask) ? answer(ready) : scan.wait();
}

Outcome select_descriptors(Call& call, Nanos timeout, Address mask) {
  // What counts as readable, writable and exceptional.
  constexpr std::array<unsigned, 3> kConditions{POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};
  if (call.integer(0) < 0) return fail(EINVAL);
  const std::size_t count = std::min(static_cast<std::size_t>(call.integer(0)), kMostPolled), size = (count + 63) / 64 * 8;
  std::array<std::string, 3> asked, found;
  for (std::size_t set = 0; set < asked.size(); ++set) {
    if (call.argument(set + 1) != 0 && size > 0) asked[set] = call.bytes(call.argument(set + 1), size);
    found[set].assign(asked[set].size(), '\0');
  }
  PollScan scan(call);
  long ready = 0;
  for (std::size_t descriptor = 0; descriptor < count; ++descriptor) {
    const std::size_t byte = descriptor / 8;
    const int bit = 1 << (descriptor % 8);
    const auto has_it = [&](const std::string& set) { return !set.empty() && (set[byte] & bit) != 0; };
    if (std::ranges::none_of(asked, has_it)) continue;
    const unsigned events = scan.events_of(static_cast<int>(descriptor));
    if (events == POLLNVAL) return fail(EBADF);
    for (std::size_t set = 0; set < asked.size(); ++set) {
      if (!has_it(asked[set]) || (events & kConditions[set]) == 0) continue;
      found[set][byte] = static_cast<char>(found[set][byte] | bit);
      ++ready;
    }
  }
  if (ready == 0 && !poll_times_out(call, timeout, mask)) return scan.wait();
  for (std::size_t set = 0; set < asked.size(); ++set) {
    if (found[set] != asked[set]) call.put_bytes(call.argument(set + 1), found[set]);
  }
  return answer(ready);
}

/// Runs a call whose timeout is in memory, where Linux replaces it by the time that is left.
template <class Time>
Outcome with_time_left(Call& call, Address timeout, Address mask, Outcome (*handler)(Call&, Nanos, Address)) {
  call.cache_reads();
  const auto write_back = [&call, timeout] {
    if (timeout == 0) return;
    const Nanos left = std::clamp<Nanos>(call.time_left(), 0, Host::kLongest);
    if constexpr (std::is_same_v<Time, timeval>) {
      call.put(timeout, timeval_of(left));
    } else {
      call.put(timeout, timespec_of(left));
    }
  };
  const Outcome outcome = handler(call, timeout_stored_at<Time>(call, timeout), mask);
  if (outcome.kind == Outcome::Kind::waits) {
    call.interrupted = write_back;
  } else if (call.has_waited()) {
    write_back();
  }
  return outcome;
}

}  // namespace

void add_poll_calls(CallTable& table) {
  table.handle({SYS_poll}, [](Call& call) { return poll_descriptors(call, timeout_of_milliseconds(call.integer(2)), 0); });
  table.handle({SYS_ppoll},
               [](Call& call) { return with_time_left<timespec>(call, call.argument(2), call.argument(3), poll_descriptors); });
  table.handle({SYS_select}, [](Call& call) { return with_time_left<timeval>(call, call.argument(4), 0, select_descriptors); });
  table.handle({SYS_pselect6}, [](Call& call) {
    const Address mask = call.argument(5) == 0 ? 0 : call.get<Address>(call.argument(5));
    return with_time_left<timespec>(call, call.argument(4), mask, select_descriptors);
  });
}

}  // namespace clio::tracer
