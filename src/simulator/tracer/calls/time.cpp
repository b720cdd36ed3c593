// Clocks, sleeps, and timers that send signals.
#include <sys/syscall.h>
#include <sys/time.h>

#include <cerrno>

#include "src/simulator/tracer/calls/families.hpp"
#include "src/simulator/tracer/kernel.hpp"

namespace clio::tracer {
namespace {

constexpr Nanos kShortestSleep = 100 * kMicrosecond, kSchedulerTick = 4 * kMillisecond;
constexpr Nanos kYieldTakes = kMicrosecond;

Nanos clock_of(const Call& call, clockid_t clock) {
  if (clock > CLOCK_TAI) throw Failure{EINVAL};
  call.thread().retries.after_reading_clock();
  // Negative ids are the CPU clocks of processes and threads.
  const bool of_cpu = clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
  return of_cpu ? call.process().cpu_time : call.host().reading(clock, call.now());
}

template <class Time>
Nanos valid_nanos(const Time& time) {
  const Nanos nanos = nanos_of(time);
  if (nanos < 0) throw Failure{EINVAL};
  return nanos;
}

Nanos until(const Call& call, clockid_t clock, Nanos time) { return time == kNever ? kNever : time - clock_of(call, clock); }

/// Sleeps may last longer than asked. Whoever asks for mere microseconds polls: Go's monitor thread would make two fifths of all calls. It
/// gets a tick, unless threads of its process block in I/O, because then goroutines wait for it.
Nanos length_of_sleep(const Process& process, Nanos asked) {
  if (asked >= kShortestSleep) return asked;
  return process.blocks_in_io ? kShortestSleep : kSchedulerTick;
}

Outcome sleep_call(Call& call, clockid_t clock, bool absolute, Address request, Address remaining) {
  if (clock > CLOCK_TAI) return fail(EINVAL);
  const Nanos time = call.has_waited() && !absolute ? 0 : valid_nanos(call.get<timespec>(request));
  if (absolute ? call.times_out_at(clock, time) : call.times_out_after(length_of_sleep(call.process(), time))) return answer(0);
  if (!absolute) call.interrupted = [&call, remaining] { call.put(remaining, timespec_of(call.time_left())); };
  return call.wait(Call::Signals::interrupt);
}

void arm(Kernel& kernel, Process& process, SignalTimer& timer, Nanos due) {
  timer.due = due;
  timer.timer.set(due, [&kernel, &process, &timer] {
    arm(kernel, process, timer, timer.interval > 0 ? process.host.after(std::max(timer.interval, kShortestSleep), timer.due) : kNever);
    kernel.signals().send(process, siginfo_t{timer.signal}, timer.thread);
  });
}

/// A duration of 0 turns the timer off.
void set_timer(Call& call, SignalTimer& timer, Nanos duration, Nanos interval) {
  timer.interval = interval;
  arm(call.kernel(), call.process(), timer, duration == 0 ? kNever : call.host().after(duration, call.now()));
}

Nanos left_of(const Call& call, const SignalTimer& timer) {
  return timer.due == kNever ? 0 : std::max(timer.due - call.now(), kMicrosecond);
}

SignalTimer& alarm_of(Call& call) {
  SignalTimer& timer = call.process().timers.try_emplace(Process::kAlarm, call.agenda()).first->second;
  timer.signal = signal_from(0, SIGALRM, SI_KERNEL);
  return timer;
}

Outcome alarm_call(Call& call) {
  SignalTimer& timer = alarm_of(call);
  const Nanos left = left_of(call, timer);
  set_timer(call, timer, static_cast<unsigned>(call.integer(0)) * kSecond, 0);
  return answer(left == 0 ? 0 : std::max<Nanos>((left + kSecond / 2) / kSecond, 1));
}

/// Computing takes no time, so the timers of CPU time never fire.
Outcome interval_timer_call(Call& call, Address wanted, Address old) {
  if (call.integer(0) != ITIMER_REAL) return call.put(old, itimerval{}), answer(0);
  SignalTimer& timer = alarm_of(call);
  const itimerval before{timeval_of(timer.interval), timeval_of(left_of(call, timer))};
  if (wanted != 0) {
    const auto times = call.get<itimerval>(wanted);
    set_timer(call, timer, valid_nanos(times.it_value), valid_nanos(times.it_interval));
  }
  call.put(old, before);
  return answer(0);
}

Outcome create_timer(Call& call) {
  std::map<int, SignalTimer>& timers = call.process().timers;
  const int id = timers.empty() ? 0 : timers.rbegin()->first + 1;
  sigevent event{};
  event.sigev_signo = SIGALRM, event.sigev_notify = SIGEV_SIGNAL, event.sigev_value.sival_int = id;
  if (call.argument(1) != 0) event = call.get<sigevent>(call.argument(1));
  const int number = event.sigev_notify == SIGEV_NONE || call.integer(0) == CLOCK_PROCESS_CPUTIME_ID ||
                             call.integer(0) == CLOCK_THREAD_CPUTIME_ID || call.integer(0) < 0
                         ? 0
                         : event.sigev_signo;
  if (number < 0 || number > Process::kSignalMax || call.integer(0) > CLOCK_TAI) return fail(EINVAL);
  call.put(call.argument(2), id);
  SignalTimer& timer = timers.try_emplace(id, call.agenda()).first->second;
  timer.clock = call.integer(0);
  timer.signal = signal_from(0, number, SI_TIMER);
  timer.signal.si_timerid = id, timer.signal.si_overrun = 0, timer.signal.si_value = event.sigev_value;
  if (event.sigev_notify == SIGEV_THREAD_ID) timer.thread = event._sigev_un._tid;
  return answer(0);
}

SignalTimer& timer_of(const Call& call) {
  const auto found = call.process().timers.find(call.integer(0));
  if (call.integer(0) < 0 || found == call.process().timers.end()) throw Failure{EINVAL};
  return found->second;
}

Outcome posix_timer_call(Call& call, Address wanted, Address old) {
  SignalTimer& timer = timer_of(call);
  const itimerspec before{timespec_of(timer.interval), timespec_of(left_of(call, timer))};
  if (wanted != 0) {
    const auto times = call.get<itimerspec>(wanted);
    Nanos duration = valid_nanos(times.it_value);
    if (duration != 0 && (call.integer(1) & TIMER_ABSTIME) != 0) duration = std::max<Nanos>(until(call, timer.clock, duration), 1);
    set_timer(call, timer, duration, valid_nanos(times.it_interval));
  }
  call.put(old, before);
  return answer(0);
}

}  // namespace

void add_time_calls(CallTable& table) {
  table.handle({SYS_clock_gettime},
               [](Call& call) { return call.put(call.argument(1), timespec_of(clock_of(call, call.integer(0)))), answer(0); });
  table.handle({SYS_clock_getres}, [](Call& call) { return call.put(call.argument(1), timespec_of(1)), answer(0); });
  table.handle({SYS_gettimeofday}, [](Call& call) {
    call.put(call.argument(0), timeval_of(clock_of(call, CLOCK_REALTIME)));
    call.put(call.argument(1), std::uint64_t{0});  // UTC
    return answer(0);
  });
  table.handle({SYS_time}, [](Call& call) {
    const time_t seconds = clock_of(call, CLOCK_REALTIME) / kSecond;
    return call.put(call.argument(0), seconds), answer(seconds);
  });
  table.handle({SYS_nanosleep}, [](Call& call) { return sleep_call(call, CLOCK_MONOTONIC, false, call.argument(0), call.argument(1)); });
  table.handle({SYS_clock_nanosleep}, [](Call& call) {
    return sleep_call(call, call.integer(0), (call.integer(1) & TIMER_ABSTIME) != 0, call.argument(2), call.argument(3));
  });
  table.handle({SYS_sched_yield},
               [](Call& call) { return call.times_out_after(kYieldTakes) ? answer(0) : call.wait(Call::Signals::stay); });
  table.handle({SYS_alarm}, alarm_call);
  table.handle({SYS_setitimer}, [](Call& call) { return interval_timer_call(call, call.argument(1), call.argument(2)); });
  table.handle({SYS_getitimer}, [](Call& call) { return interval_timer_call(call, 0, call.argument(1)); });
  table.handle({SYS_timer_create}, create_timer);
  table.handle({SYS_timer_settime}, [](Call& call) { return posix_timer_call(call, call.argument(2), call.argument(3)); });
  table.handle({SYS_timer_gettime}, [](Call& call) { return posix_timer_call(call, 0, call.argument(1)); });
  table.handle({SYS_timer_getoverrun}, [](Call& call) { return answer(timer_of(call).overrun); });
  table.handle({SYS_timer_delete}, [](Call& call) { return call.process().timers.erase(timer_of(call).signal.si_timerid), answer(0); });
}

}  // namespace clio::tracer
