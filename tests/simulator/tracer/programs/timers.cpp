#include <linux/futex.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>

#include "tests/simulator/tracer/programs/conformance.hpp"

namespace conformance {
namespace {

timespec in_ms(clockid_t clock, long milliseconds) { return time_of(now(clock) + milliseconds * kMillisecond); }

void clocks_agree() {
  const long before = now(CLOCK_REALTIME);
  timeval wall{};
  timespec asked{};
  must(gettimeofday(&wall, nullptr));
  must(syscall(SYS_clock_gettime, CLOCK_REALTIME, &asked));
  const long after = now(CLOCK_REALTIME), micros = wall.tv_sec * 1'000'000 + wall.tv_usec;
  SHOW(before / 1000 <= micros && micros <= after / 1000);
  SHOW(asked.tv_sec >= wall.tv_sec && asked.tv_sec <= time_of(after).tv_sec);
  SHOW(std::abs(time(nullptr) - wall.tv_sec) < 60);
  for (const clockid_t clock : {CLOCK_MONOTONIC_RAW, CLOCK_MONOTONIC_COARSE, CLOCK_BOOTTIME, CLOCK_REALTIME_COARSE}) {
    const long start = now(clock);
    sleep_ms(25);
    SHOW(now(clock) > start);
  }
  SHOW(clock_getres(CLOCK_MONOTONIC, &asked));
  SHOW(clock_gettime(CLOCK_THREAD_CPUTIME_ID, &asked));
  SHOW(clock_gettime(99, &asked));
}

void sleeping() {
  const timespec short_time = time_of(10 * kMillisecond), hour{3600, 0}, wrong{0, 1000 * kMillisecond};
  SHOW(lasts(10, [&] { return nanosleep(&short_time, nullptr); }));
  SHOW(nanosleep(&wrong, nullptr));
  for (const clockid_t clock : {CLOCK_MONOTONIC, CLOCK_REALTIME}) {
    SHOW(lasts(10, [&] {
      const timespec until = in_ms(clock, 10);
      return clock_nanosleep(clock, TIMER_ABSTIME, &until, nullptr);
    }));
    SHOW(clock_nanosleep(clock, TIMER_ABSTIME, &short_time, nullptr));
  }
  timespec left{};
  count_signal(SIGALRM, SA_RESTART);
  SHOW(under_alarms([&] { return nanosleep(&hour, &left); }));
  SHOW(left.tv_sec > 3000 && left.tv_sec <= 3600);
}

long expirations_of(int timer) {
  long count = 0;
  return read(timer, &count, sizeof count) < 0 ? -1 : count;
}

int arm(int timer, timespec first, long interval_ms = 0, int flags = 0) {
  const itimerspec setting{time_of(interval_ms * kMillisecond), first};
  return timerfd_settime(timer, flags, &setting, nullptr);
}

void timer_descriptors() {
  const int timer = must(timerfd_create(CLOCK_MONOTONIC, 0));
  SHOW(state(timer));
  SHOW(lasts(10, [&] { return arm(timer, time_of(10 * kMillisecond)) == 0 ? expirations_of(timer) : -1; }));
  set_blocking(timer, false);
  SHOW(expirations_of(timer));
  SHOW(arm(timer, time_of(2 * kMillisecond), 2));
  sleep_ms(21);
  SHOW(await(timer, POLLIN));
  SHOW(expirations_of(timer) >= 10);
  SHOW(await(timer, POLLIN));
  SHOW(arm(timer, {3600, 0}, 7000));
  SHOW(state(timer));
  itimerspec setting{};
  SHOW(timerfd_gettime(timer, &setting));
  SHOW(setting.it_interval.tv_sec == 7 && setting.it_value.tv_sec > 3000 && setting.it_value.tv_sec <= 3600);
  SHOW(arm(timer, {}));
  SHOW(timerfd_gettime(timer, &setting) == 0 ? setting.it_value.tv_sec + setting.it_value.tv_nsec : -1);
  SHOW(arm(timer, {0, -1}));
  SHOW(arm(Pipe().in, {}));
  SHOW(put(timer, "12345678"));
}

void absolute_timers_expire_in_order() {
  const int wall = must(timerfd_create(CLOCK_REALTIME, 0));
  SHOW(lasts(10, [&] { return arm(wall, in_ms(CLOCK_REALTIME, 10), 0, TFD_TIMER_ABSTIME) == 0 ? expirations_of(wall) : -1; }));
  SHOW(arm(wall, {1, 0}, 0, TFD_TIMER_ABSTIME) == 0 ? expirations_of(wall) : -1);
  const int early = must(timerfd_create(CLOCK_MONOTONIC, 0)), late = must(timerfd_create(CLOCK_MONOTONIC, 0));
  const long start = now();
  must(arm(late, time_of(start + 20 * kMillisecond), 0, TFD_TIMER_ABSTIME));
  must(arm(early, time_of(start + 10 * kMillisecond), 0, TFD_TIMER_ABSTIME));
  SHOW(expirations_of(early) == 1 && now() - start >= 10 * kMillisecond);
  SHOW(expirations_of(late) == 1 && now() - start >= 20 * kMillisecond);
}

void interval_timers() {
  block({SIGALRM});
  const sigset_t alarms = set_of({SIGALRM});
  SHOW(lasts(15, [&] {
    const itimerval often{{0, 5000}, {0, 5000}};
    must(setitimer(ITIMER_REAL, &often, nullptr));
    return sigwaitinfo(&alarms, nullptr) + sigwaitinfo(&alarms, nullptr) + sigwaitinfo(&alarms, nullptr);
  }));
  alarm(3600);
  itimerval left{};
  SHOW(getitimer(ITIMER_REAL, &left) == 0 && left.it_value.tv_sec > 3000 && left.it_interval.tv_usec == 0);
  SHOW(end_of(spawn([] { SHOW(alarm(0)); })));
  SHOW(alarm(0) > 3000);
  SHOW(alarm(0));
}

void posix_timers() {
  block({SIGUSR1});
  const sigset_t awaited = set_of({SIGUSR1});
  sigevent event{};
  event.sigev_notify = SIGEV_SIGNAL;
  event.sigev_signo = SIGUSR1;
  event.sigev_value.sival_int = 42;
  timer_t timer{};
  must(timer_create(CLOCK_MONOTONIC, &event, &timer));
  itimerspec setting{time_of(2 * kMillisecond), time_of(10 * kMillisecond)};
  siginfo_t info{};
  SHOW(lasts(10, [&] { return timer_settime(timer, 0, &setting, nullptr) == 0 ? sigwaitinfo(&awaited, &info) : -1; }));
  SHOW(info.si_code == SI_TIMER);
  SHOW(info.si_value.sival_int);
  sleep_ms(20);
  SHOW(sigwaitinfo(&awaited, &info));
  SHOW(timer_getoverrun(timer) >= 5);
  SHOW(timer_gettime(timer, &setting) == 0 ? setting.it_interval.tv_nsec : -1);
  SHOW(timer_delete(timer));
}

void timed_futex_waits() {
  int word = 1;
  const auto futex = [&word](int operation, int value, timespec time) {
    return syscall(SYS_futex, &word, operation, value, &time, nullptr, FUTEX_BITSET_MATCH_ANY);
  };
  SHOW(futex(FUTEX_WAIT_PRIVATE, 0, {3600, 0}));
  SHOW(futex(FUTEX_WAKE_PRIVATE, 1, {}));
  SHOW(lasts(10, [&] { return futex(FUTEX_WAIT_PRIVATE, 1, time_of(10 * kMillisecond)); }));
  SHOW(lasts(10, [&] { return futex(FUTEX_WAIT_BITSET, 1, in_ms(CLOCK_MONOTONIC, 10)); }));
  SHOW(lasts(10, [&] { return futex(FUTEX_WAIT_BITSET | FUTEX_CLOCK_REALTIME, 1, in_ms(CLOCK_REALTIME, 10)); }));
  count_signal(SIGALRM);
  SHOW(under_alarms([&] { return futex(FUTEX_WAIT, 1, {3600, 0}); }));
}

}  // namespace

Cases timer_cases() {
  return {{"clocks", clocks_agree},       {"sleeps", sleeping},
          {"timerfd", timer_descriptors}, {"absolute timerfd", absolute_timers_expire_in_order},
          {"setitimer", interval_timers}, {"timer_create", posix_timers},
          {"futex", timed_futex_waits}};
}

}  // namespace conformance
