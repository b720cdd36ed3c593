#pragma once

#include <sys/types.h>

#include <csignal>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "src/simulator/tracer/processor/processor.hpp"
#include "src/simulator/tracer/watchdog.hpp"

namespace clio::tracer {

/// Maps the address of each breakpoint to the code that it replaced.
using Breakpoints = std::map<std::uint64_t, std::string>;

/// A real thread under ptrace(2). It is stopped, except inside run() and execute().
class Tracee {
 public:
  using Arguments = processor::Arguments;
  /// Thrown if the thread is stuck waiting in the real kernel.
  struct Stuck {};
  /// Thrown if the thread dies during a system call that the tracer executes in it.
  struct Died {
    int status;
  };

  /// `group` is the real process group; simulated programs cannot leave it.
  Tracee(Watchdog& watchdog, pid_t thread, pid_t process, pid_t group)
      : watchdog_(watchdog), id_(thread), process_(process), group_(group) {}

  [[nodiscard]] pid_t id() const { return id_; }
  [[nodiscard]] const processor::Registers& registers() const { return registers_; }
  /// Returns the registers for modification. Changes take effect when the thread runs again.
  [[nodiscard]] processor::Registers& changed_registers() { return changed_ = true, registers_; }
  [[nodiscard]] std::uint64_t program_counter() const { return processor::Registers(registers_).program_counter(); }
  [[nodiscard]] std::uint64_t stack_pointer() const { return processor::Registers(registers_).stack_pointer(); }
  /// The code at the program counter.
  [[nodiscard]] processor::Code instruction() const;
  /// True if the thread is stopped before a system call that the kernel has yet to execute or skip.
  [[nodiscard]] bool is_before_call() const { return before_call_; }
  [[nodiscard]] Arguments arguments() const;
  void set_arguments(const Arguments& arguments);
  /// Returns the blocked signals. Bit 0 is signal 1.
  [[nodiscard]] std::uint64_t signal_mask() const;
  void set_signal_mask(std::uint64_t mask) const;

  [[nodiscard]] bool read(std::uint64_t address, void* into, std::size_t count) const;
  /// Like read(), but if the range extends into unmapped memory, reads only up to the end of the page that contains `address`.
  void read_what_is_there(std::uint64_t address, void* into, std::size_t count) const;
  [[nodiscard]] bool write(std::uint64_t address, const void* from, std::size_t count) const;
  /// Unlike write(), this can also write to read-only code pages.
  [[nodiscard]] bool write_word(std::uint64_t address, std::uint64_t word) const;
  /// Unlike write(), this also updates the instruction cache. Throws Error.
  void write_code(std::uint64_t address, std::string_view code) const;
  /// Sets the program counter immediately, so that an unwinder sees the change.
  void jump_to(std::uint64_t address);

  /// Sets the ptrace options that make the kernel report the thread's system calls and children, and kill the thread if the tracer dies.
  void set_options() const;
  /// Waits for the first stop of a newly created thread.
  void await_birth();
  /// Runs the thread until it stops or exits, and returns the wait status. If the thread is stopped at a signal, `signal` is delivered. If
  /// `nudged` is true, the watchdog may interrupt a long computation with SIGSTOP.
  int run(int signal, bool nudged = false);
  /// Like run(), but executes only one instruction.
  int step();
  [[nodiscard]] siginfo_t stopping_signal() const;
  void set_stopping_signal(const siginfo_t& signal) const;

  // The following functions require that the thread is stopped at a system call.
  void set_result(long result);
  void repeat_call(long number);
  /// Executes a system call in the thread and preserves its registers. The call is retried if a real signal interrupts it.
  long execute(long number, const Arguments& arguments);
  long execute_once(long number, const Arguments& arguments);
  /// Lets the kernel execute the call at which the thread is stopped, and loads the resulting registers.
  void finish_call();
  /// Reloads the registers from the kernel, as is necessary after execve(2).
  void load_registers();

  // The following members are used to take snapshots and to hand a process over to a debugger.
  struct State {
    processor::Registers registers = {};
    std::map<long, std::string> other_sets = {};
    std::uint64_t signal_mask = 0;
  };
  [[nodiscard]] State state() const;
  /// Discards the thread's current state, so that execute() works no matter where the thread has stopped. `instruction` is the address of a
  /// `syscall` instruction in the thread's memory.
  void park(std::uint64_t instruction);
  /// Loads the saved state of another thread into this thread. Precondition: park() has been called.
  void restore(const State& state);
  /// Makes this object refer to a different thread.
  void become(pid_t thread, pid_t process, pid_t group);
  /// Allows the tracer's child processes to attach to the tracee after release(). Also makes the tracee die when its own parent dies.
  /// Call this between park() and release().
  void prepare_release();
  /// Detaches from the thread, which stays stopped.
  void release(processor::Registers registers) const;
  /// Attaches to a single-threaded process that release() has detached, and makes this object refer to that thread. Throws Error.
  void attach(pid_t process, pid_t group);

  bool has_siblings = false;  ///< whether its process has other threads

 private:
  int go(int request, int signal, bool nudged);
  int resume(int request, int signal, bool nudged = false);
  void await_call_stops(int count);

  Watchdog& watchdog_;
  pid_t id_, process_, group_;
  processor::Registers registers_{};
  bool changed_ = false;
  bool before_call_ = false;
  bool executes_ = false;  ///< the thread is inside execve(2)
};

/// Waits until a killed thread is gone, and returns its status.
int reap(pid_t thread);

}  // namespace clio::tracer
