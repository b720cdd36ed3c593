#pragma once

#include <cstdio>
#include <memory>
#include <random>
#include <vector>

#include "src/simulator/tracer/process.hpp"
#include "src/simulator/tracer/spin_probe.hpp"

namespace clio::tracer {

/// Uses the seed to choose which thread runs, and runs that thread from one system call to the next.
///
/// At most one real thread runs at a time, and only inside run_turn(). A thread is runnable if it is ready, its process is not stopped, and
/// its host is not paused. Only the running thread can start to wait, or be paused at a breakpoint (traps.hpp). Wake-ups may be spurious,
/// so a woken thread's system call is handled again from the start.
class Scheduler {
 public:
  Scheduler(Kernel& kernel, const Options& options);

  /// Ends a thread's wait. If the thread is in a system call, the call's handler runs again.
  void wake(Thread& thread);
  /// Call this after the thread's state has changed, its process was stopped or continued, or its host was paused or resumed.
  void reconsider(Thread& thread);

  [[nodiscard]] bool has_work() const { return !runnable_.empty(); }
  /// Runs one thread for one turn, which may span several system calls. Precondition: has_work(). Throws Error.
  void run_turn();
  void reseed(std::uint64_t seed) { random_.seed(seed); }
  /// See Simulator::work().
  [[nodiscard]] std::uint64_t work() const { return work_; }

 private:
  bool finish_call(Thread& thread);
  Outcome handle(Call& call);
  void run_to_next_call(Thread& thread);
  Probed run_to_stop(Thread& thread);
  void read_counter(Thread& thread);
  void look_at_cpu_time(Thread& thread);
  void suspend(Thread& thread, Nanos until);

  Kernel& kernel_;
  std::mt19937_64 random_;
  std::uint64_t work_ = 0;
  std::vector<Thread*> runnable_;
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> log_;
};

}  // namespace clio::tracer
