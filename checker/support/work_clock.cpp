// Reading the CPU clock takes a system call, and reading real time does not. So real time fills in for a millisecond after each reading.
//
// Tested by tests/checker/history/work_clock_test.cpp.
#include "checker/support/work_clock.hpp"

#include <algorithm>
#include <ctime>

namespace clio {
namespace {

struct ThreadTimes {
  WorkClock::duration next_reading{};  // in real time
  WorkClock::duration idle{};          // real time minus CPU time, at the last reading
  WorkClock::duration added{};         // by advance_to()
  WorkClock::duration latest{};        // CPU time; the estimate must not run backwards
};
thread_local ThreadTimes thread_times;

}  // namespace

WorkClock::time_point WorkClock::now() {
  ThreadTimes& times = thread_times;
  const duration real = std::chrono::steady_clock::now().time_since_epoch();
  if (timespec cpu{}; real >= times.next_reading && clock_gettime(CLOCK_THREAD_CPUTIME_ID, &cpu) == 0) {
    times.idle = real - std::chrono::seconds(cpu.tv_sec) - duration(cpu.tv_nsec);
    times.next_reading = real + std::chrono::milliseconds(1);
  }
  times.latest = std::max(times.latest, real - times.idle);
  return time_point(times.latest + times.added);
}

void WorkClock::advance_to(time_point time) { thread_times.added += std::max(time - now(), duration()); }

}  // namespace clio
