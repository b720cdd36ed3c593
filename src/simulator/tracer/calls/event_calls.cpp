// Descriptors that count events: eventfd(2) and timerfd_create(2).
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>

#include <algorithm>
#include <cerrno>

#include "src/simulator/tracer/calls/event_counter.hpp"
#include "src/simulator/tracer/calls/families.hpp"

namespace clio::tracer {
namespace {

constexpr std::size_t kCountSize = sizeof(std::uint64_t);

Outcome wait_for_count(Call& call, Description& file) {
  if (!file.blocks()) return fail(EAGAIN);
  call.watch(file.watchers);
  return call.wait(Call::Signals::restart);
}

Outcome deliver_count(const Call& call, const Buffers& into, std::uint64_t count) {
  return answer(static_cast<long>(call.scatter(into, 0, {reinterpret_cast<const char*>(&count), kCountSize})));
}

/// Once set, it runs on the host's monotonic clock. As in Linux, a periodic timer that nobody reads costs nothing: reading counts the
/// periods that have passed.
class TimerCounter final : public Description {
 public:
  TimerCounter(const Call& call, clockid_t clock, int options)
      : host_(call.host()), agenda_(call.agenda()), timer_(agenda_), clock_(clock) {
    flags |= options & TFD_NONBLOCK;
  }

  [[nodiscard]] unsigned events() const override { return expired_ ? POLLIN : 0U; }

  [[nodiscard]] Outcome read(Call& call, const Buffers& into) override {
    if (size_of(into) < kCountSize) return fail(EINVAL);
    if (!expired_) return wait_for_count(call, *this);
    const Nanos count = expirations();
    expire_at(next_expiration());
    return deliver_count(call, into, static_cast<std::uint64_t>(count));
  }

  [[nodiscard]] itimerspec setting() const {
    const Nanos next = next_expiration();
    return {.it_interval = timespec_of(interval_), .it_value = timespec_of(next == kNever ? 0 : std::max<Nanos>(next - monotonic(), 1))};
  }

  void set(const itimerspec& setting, int options) {
    const Nanos first = nanos_of(setting.it_value), interval = nanos_of(setting.it_interval);
    if (first < 0 || interval < 0) throw Failure{EINVAL};
    const Nanos delay = (options & TFD_TIMER_ABSTIME) != 0 ? first - host_.reading(clock_, agenda_.now()) : first;
    interval_ = std::min(interval, Host::kLongest);
    expire_at(first == 0 ? kNever : monotonic() + std::min(delay, Host::kLongest));
  }

 private:
  [[nodiscard]] Nanos monotonic() const { return host_.reading(CLOCK_MONOTONIC, agenda_.now()); }
  [[nodiscard]] Nanos expirations() const { return interval_ == 0 ? 1 : 1 + std::max<Nanos>(monotonic() - due_, 0) / interval_; }
  [[nodiscard]] Nanos next_expiration() const {
    if (!expired_) return due_;
    return interval_ == 0 ? kNever : due_ + expirations() * interval_;
  }

  void expire_at(Nanos due) {
    due_ = due;
    expired_ = false;
    timer_.cancel();
    if (due == kNever) return;
    if (due <= monotonic()) return expire();
    timer_.set(host_.after(due - monotonic(), agenda_.now()), [this] { expire(); });
  }
  void expire() {
    expired_ = true;
    watchers.wake(POLLIN);
  }

  const Host& host_;
  Agenda& agenda_;
  Timer timer_;
  clockid_t clock_;
  Nanos due_ = kNever;  ///< the first expiration that was not read, on the monotonic clock
  Nanos interval_ = 0;
  bool expired_ = false;
};

Outcome make_event_counter(Call& call, int options) {
  if ((options & ~(EFD_CLOEXEC | EFD_NONBLOCK | EFD_SEMAPHORE)) != 0) return fail(EINVAL);
  const auto count = static_cast<unsigned>(call.argument(0));
  return answer(call.install(std::make_shared<EventCounter>(count, options), (options & EFD_CLOEXEC) != 0));
}

Outcome make_timer_counter(Call& call) {
  const int clock = call.integer(0), options = call.integer(1);
  if (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC && clock != CLOCK_BOOTTIME) return fail(EINVAL);
  if ((options & ~(TFD_CLOEXEC | TFD_NONBLOCK)) != 0) return fail(EINVAL);
  return answer(call.install(std::make_shared<TimerCounter>(call, clock, options), (options & TFD_CLOEXEC) != 0));
}

TimerCounter& timer_counter_of(Call& call) {
  auto* timer = dynamic_cast<TimerCounter*>(call.file().get());
  if (timer == nullptr) throw Failure{is_open(call, call.integer(0)) ? EINVAL : EBADF};
  return *timer;
}

Outcome set_timer_counter(Call& call) {
  const int options = call.integer(1);
  if ((options & ~(TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET)) != 0) return fail(EINVAL);
  if ((options & TFD_TIMER_CANCEL_ON_SET) != 0)
    call.remark("uses TFD_TIMER_CANCEL_ON_SET to detect clock jumps, which the simulator does not support");
  TimerCounter& timer = timer_counter_of(call);
  const itimerspec before = timer.setting();
  timer.set(call.get<itimerspec>(call.argument(2)), options);
  call.put(call.argument(3), before);
  return answer(0);
}

Outcome get_timer_counter(Call& call) {
  call.put(call.argument(1), timer_counter_of(call).setting());
  return answer(0);
}

}  // namespace

EventCounter::EventCounter(std::uint64_t count, int options) : count_(count), is_semaphore_((options & EFD_SEMAPHORE) != 0) {
  flags |= options & EFD_NONBLOCK;
}

Outcome EventCounter::read(Call& call, const Buffers& into) {
  if (size_of(into) < kCountSize) return fail(EINVAL);
  if (count_ == 0) return wait_for_count(call, *this);
  const std::uint64_t taken = is_semaphore_ ? 1 : count_;
  count_ -= taken;
  watchers.wake(POLLOUT);
  return deliver_count(call, into, taken);
}

Outcome EventCounter::write(Call& call, const Buffers& from) {
  if (size_of(from) < kCountSize) return fail(EINVAL);
  std::uint64_t added = 0;
  std::memcpy(&added, call.gather(from, 0, kCountSize).data(), kCountSize);
  if (added > kMost) return fail(EINVAL);
  if (added > kMost - count_) return wait_for_count(call, *this);
  add(added);
  return answer(kCountSize);
}

void EventCounter::add(std::uint64_t count) {
  count_ += std::min(count, kMost - count_);
  watchers.wake(POLLIN);
}

void add_event_calls(CallTable& table) {
  table.handle({SYS_eventfd}, [](Call& call) { return make_event_counter(call, 0); });
  table.handle({SYS_eventfd2}, [](Call& call) { return make_event_counter(call, call.integer(1)); });
  table.handle({SYS_timerfd_create}, make_timer_counter);
  table.handle({SYS_timerfd_settime}, set_timer_counter);
  table.handle({SYS_timerfd_gettime}, get_timer_counter);
}

}  // namespace clio::tracer
