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

  /// Executes exit(2) for the thread.
  void exit(Thread& thread, int code);
  /// Call this when the real thread has died together with its whole process.
  void died(Thread& thread, int status);
  void kill(Process& process);
  /// See Simulator::ask_to_end().
  void ask_to_end(Program& program);
  /// Kills all processes of a program without notifying their parents or calling the Command's callbacks.
  void kill_all(const Program& program);
  /// Removes a process that its parent has waited for.
  void remove(Process& process);
  /// Frees the threads and processes that have been removed. System call handlers may still refer to them, so never call this during
  /// Scheduler::run_turn().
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
  /// Calls Command::ended or Command::part_ended if this process's exit requires it. Returns true if the whole program has ended.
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
