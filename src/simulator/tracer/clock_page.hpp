#pragma once

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/calls/shared_memory.hpp"
#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

/// The memory pages that the simulator maps into each program, so that the program can read clocks without a system call. Clock reads would
/// otherwise make up most of a server's system calls. The pages contain the clock values, code that replaces the vDSO, and the memory for
/// Call::scratch().
class ClockPage {
 public:
  static constexpr Address kCode = 0x70000000;
  static inline const Address kClocks = kCode + processor::kPageBytesMax, kScratch = kClocks + processor::kPageBytesMax;
  static constexpr std::size_t kScratchBytes = 0x4000;

  explicit ClockPage(bool has_slow_reads);

  /// Call this right after execve(2). Redirects the vDSO to these pages, and replaces the random bytes that the kernel put on the stack
  /// (AT_RANDOM) with deterministic ones.
  static void prepare(Tracee& tracee, Host& host);
  /// Maps the pages. Call this at a new program's first system call. Throws Error.
  void map(Tracee& tracee) const;

  /// Returns the address of a `syscall` instruction that exists in every program once the pages are mapped.
  [[nodiscard]] static Address system_call();
  /// Wraps a lock function such as pthread_mutex_lock, so that a thread that keeps locking and unlocking cannot starve the others. The
  /// wrapper yields once it has been called a few thousand times with no system call in between. Returns the wrapper's address, or
  /// `function` if there is no room for another wrapper. Precondition: the pages are mapped.
  [[nodiscard]] static Address yielding_stub(const Tracee& tracee, Address function);
  /// Keeps the clock values mapped in the child when the tracer forks itself for a snapshot.
  void share_with_forks() const;

  /// Writes the host's current time to the clock page. Call this before a thread of the host runs.
  void show(const Host& host, Nanos now);
  /// Each clock read advances the virtual time a little. Returns the total advance since show(). Call this after the thread has run.
  [[nodiscard]] Nanos passed() const;

 private:
  struct Clocks;

  RealSegment segment_;
  Clocks* clocks_;
};

}  // namespace clio::tracer
