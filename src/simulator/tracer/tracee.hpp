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

/// The code that each has replaced, by address.
using Breakpoints = std::map<std::uint64_t, std::string>;

/// A real thread under ptrace(2). It stands still, except inside run() and execute().
class Tracee {
 public:
  using Arguments = processor::Arguments;
  /// Thrown where the thread sleeps in the real kernel.
  struct Stuck {};
  /// Thrown where the thread has died in a call that the tracer made in it.
  struct Died {
    int status;
  };

  /// `group` is the real process group, which no simulated program can leave.
  Tracee(Watchdog& watchdog, pid_t thread, pid_t process, pid_t group)
      : watchdog_(watchdog), id_(thread), process_(process), group_(group) {}

  [[nodiscard]] pid_t id() const { return id_; }
  [[nodiscard]] const processor::Registers& registers() const { return registers_; }
  /// For changes, which take effect when the thread runs again.
  [[nodiscard]] processor::Registers& changed_registers() { return changed_ = true, registers_; }
  [[nodiscard]] std::uint64_t program_counter() const { return processor::Registers(registers_).program_counter(); }
  [[nodiscard]] std::uint64_t stack_pointer() const { return processor::Registers(registers_).stack_pointer(); }
  /// The code at the program counter.
  [[nodiscard]] processor::Code instruction() const;
  /// Whether the kernel has yet to make or skip a call.
  [[nodiscard]] bool is_before_call() const { return before_call_; }
  [[nodiscard]] Arguments arguments() const;
  void set_arguments(const Arguments& arguments);
  /// The signals that it blocks: bit 0 is signal 1.
  [[nodiscard]] std::uint64_t signal_mask() const;
  void set_signal_mask(std::uint64_t mask) const;

  [[nodiscard]] bool read(std::uint64_t address, void* into, std::size_t count) const;
  /// The next page may be missing.
  void read_what_is_there(std::uint64_t address, void* into, std::size_t count) const;
  [[nodiscard]] bool write(std::uint64_t address, const void* from, std::size_t count) const;
  /// Also writes to code.
  [[nodiscard]] bool write_word(std::uint64_t address, std::uint64_t word) const;
  /// Unlike write(), it also updates the cache of instructions. Throws Error.
  void write_code(std::uint64_t address, std::string_view code) const;
  /// It takes effect at once, so an unwinder sees it.
  void jump_to(std::uint64_t address);

  /// Makes the kernel report its calls and its children, and kill it if the tracer dies.
  void set_options() const;
  /// Waits for the first stop of a thread that was just made.
  void await_birth();
  /// Lets it run, with a signal if it stands at one, until it stops or ends. Returns the status of waitpid(2). If it is
  /// `nudged`, the watchdog may stop it with SIGSTOP.
  int run(int signal, bool nudged = false);
  /// The same for one instruction.
  int step();
  [[nodiscard]] siginfo_t stopping_signal() const;
  void set_stopping_signal(const siginfo_t& signal) const;

  // At a system call.
  void set_result(long result);
  void repeat_call(long number);
  /// Makes a call in the thread, and keeps its registers. The call is made again if a real signal interrupts it.
  long execute(long number, const Arguments& arguments);
  long execute_once(long number, const Arguments& arguments);
  /// Lets the kernel make the call at which the thread stands, and takes the registers that this leaves.
  void finish_call();
  /// Takes the kernel's registers, after execve(2).
  void load_registers();

  // For snapshots and debuggers.
  struct State {
    processor::Registers registers = {};
    std::map<long, std::string> other_sets = {};
    std::uint64_t signal_mask = 0;
  };
  [[nodiscard]] State state() const;
  /// Gives up what the thread was doing, so that execute() works wherever it has stopped. `instruction` is a `syscall` in its memory.
  void park(std::uint64_t instruction);
  /// Puts a parked thread into the state of another one.
  void restore(const State& state);
  /// From now on this object stands for another thread.
  void become(pid_t thread, pid_t process, pid_t group);
  /// Lets this process's children trace the parked thread's process, which then dies with its parent.
  void prepare_release();
  /// No longer traces the thread. It stays stopped.
  void release(processor::Registers registers) const;
  /// Traces a released process that has one thread, and stands for that. Throws Error.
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
  bool executes_ = false;  ///< it is in execve(2)
};

/// Waits until a killed thread is gone, and returns its status.
int reap(pid_t thread);

}  // namespace clio::tracer
