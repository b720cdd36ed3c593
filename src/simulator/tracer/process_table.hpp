#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {

/// The simulated processes, from their birth until somebody has waited for them.
class ProcessTable {
 public:
  explicit ProcessTable(Kernel& kernel) : kernel_(kernel) {}

  /// A program's first process, right after execve(2).
  Process& add_first(const std::shared_ptr<Program>& program, const Tracee& tracee);
  /// What clone(2) has really made: a thread or a process, as its flags say.
  Thread& add_clone(Thread& parent, pid_t real_id, std::uint64_t flags);
  /// The thread's execve(2) has succeeded.
  void executed(Thread& thread);

  /// Makes the thread's exit(2).
  void exit(Thread& thread, int code);
  /// The thread has really ended, and its process with it.
  void died(Thread& thread, int status);
  void kill(Process& process);
  /// As Simulator::ask_to_end().
  void ask_to_end(Program& program);
  /// Ends all processes of a program without telling anybody.
  void kill_all(const Program& program);
  /// Its parent has waited for it.
  void remove(Process& process);
  /// Frees what has ended. Handlers may still hold it, so this is done between turns.
  void sweep();

  /// Those of a host, oldest first, also the ones that have ended. A copy, so that the caller may end them.
  [[nodiscard]] std::vector<Process*> of(const Host& host) const;
  /// Those that have not ended, oldest first.
  [[nodiscard]] std::vector<Process*> running() const;
  /// On any host; null if there is none.
  [[nodiscard]] Process* with_id(int id) const;

 private:
  Process& add_process(const std::shared_ptr<Program>& program, const Tracee& tracee);
  Thread& add_thread(Process& process, const Tracee& tracee, int id);
  void retire(Thread& thread);
  void bury(Process& process, int status);
  /// Tells the caller what the end of this process means for its program. True if that is over.
  bool ends_program(const Process& process);
  void tell_relatives(Process& process);
  void tell_parent(Process& process);

  Kernel& kernel_;
  std::vector<std::shared_ptr<Process>> processes_, removed_;
  std::vector<std::unique_ptr<Thread>> retired_;
};

/// What SIGCHLD and waitid(2) tell of a process with this wait status.
[[nodiscard]] siginfo_t news_of_child(const Process& child, int status);

}  // namespace clio::tracer
