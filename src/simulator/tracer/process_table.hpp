#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {

/// The simulated processes, from their creation until they have been waited for.
class ProcessTable {
 public:
  explicit ProcessTable(Kernel& kernel) : kernel_(kernel) {}

  /// Adds a program's first process. Call this right after execve(2).
  Process& add_first(const std::shared_ptr<Program>& program, const Tracee& tracee);
  /// Adds the thread or process (depending on `flags`) that a real clone(2) has created.
  Thread& add_clone(Thread& parent, pid_t real_id, std::uint64_t flags);
  /// Call this when the thread's execve(2) has succeeded.
  void executed(Thread& thread);

  void exit(Thread& thread, int code);
  /// Call this when the real thread is found to be dead, which means that its whole process has died.
  void died(Thread& thread, int status);
  void kill(Process& process);
  /// Begins a graceful shutdown: sends SIGTERM to the processes that stop_targets.hpp selects.
  void ask_to_end(Program& program);
  /// Kills all processes of a program without notifying their parents or calling the Command's callbacks.
  void kill_all(const Program& program);
  /// Removes a process that its parent has waited for.
  void remove(Process& process);
  /// Frees the threads and processes that have been removed. Never call this during Scheduler::run_turn(), because system call handlers
  /// might still refer to them.
  void sweep();

  /// Returns a host's processes, oldest first, including those that have exited. The list is a copy, so the caller may kill them.
  [[nodiscard]] std::vector<Process*> of(const Host& host) const;
  /// Returns the processes that have not exited, oldest first.
  [[nodiscard]] std::vector<Process*> running() const;
  /// Finds a process on any host. Returns null if there is none.
  [[nodiscard]] Process* with_id(int id) const;

 private:
  Process& add_process(const std::shared_ptr<Program>& program, const Tracee& tracee);
  Thread& add_thread(Process& process, const Tracee& tracee, int id);
  void retire(Thread& thread);
  void bury(Process& process, int status);
  /// Handles a process's exit. If the whole program has now ended, calls Command::ended and returns true. Otherwise, if the process was
  /// sent SIGTERM for a graceful shutdown, calls Command::part_ended.
  bool ends_program(const Process& process);
  void tell_relatives(Process& process);
  void tell_parent(Process& process);

  Kernel& kernel_;
  std::vector<std::shared_ptr<Process>> processes_, removed_;
  std::vector<std::unique_ptr<Thread>> retired_;
};

/// Returns the siginfo that SIGCHLD and waitid(2) report for a process with this wait status.
[[nodiscard]] siginfo_t news_of_child(const Process& child, int status);

}  // namespace clio::tracer
