#pragma once

#include <cstdio>
#include <memory>
#include <random>
#include <vector>

#include "src/tracer/process.hpp"
#include "src/tracer/spin_probe.hpp"

namespace clio::tracer {

/// Decides by the seed which thread runs, and takes it from one system call to the next.
class Scheduler {
 public:
  Scheduler(Kernel& kernel, const Options& options);

  /// Ends a thread's wait. Its call, if it has one, is handled again.
  void wake(Thread& thread);
  /// After the thread's state changed, its process was stopped or continued, or its host paused.
  void reconsider(Thread& thread);

  [[nodiscard]] bool has_work() const { return !runnable_.empty(); }
  /// Runs one thread for some calls. Precondition: has_work(). Throws Error.
  void run_turn();
  void reseed(std::uint64_t seed) { random_.seed(seed); }

 private:
  bool finish_call(Thread& thread);
  Outcome handle(Call& call);
  void run_to_next_call(Thread& thread);
  Probed run_to_stop(Thread& thread);
  void read_counter(Thread& thread);
  void look_at_cpu_time(Thread& thread);
  void suspend(Thread& thread, Nanos until);
  void log(const Call& call, Outcome outcome) const;

  Kernel& kernel_;
  std::mt19937_64 random_;
  std::vector<Thread*> runnable_;
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> log_;
};

}  // namespace clio::tracer
