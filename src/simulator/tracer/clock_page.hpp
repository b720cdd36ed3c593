#pragma once

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/calls/shared_memory.hpp"
#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

/// The memory pages that the simulator maps into each program, so that the program can read clocks without a system call. They contain code
/// that replaces the vDSO, the clock values, and scratch memory. Without them, most system calls of a server would be clock reads.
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
  /// Adds a wrapper for `function` to the program. The wrapper yields if the thread has called wrapped functions thousands of times without
  /// making a system call. Returns the wrapper's address, or `function` if there is no room. Precondition: the pages are mapped.
  [[nodiscard]] static Address yielding_stub(const Tracee& tracee, Address function);
  /// Makes processes that the tracer forks inherit the mapping of the clock values.
  void share_with_forks() const;

  /// Writes the host's current time to the clock page. Call this before a thread of the host runs.
  void show(const Host& host, Nanos now);
  /// Returns the virtual time that the thread's clock reads have consumed since show(). Call this after the thread has run.
  [[nodiscard]] Nanos passed() const;

 private:
  struct Clocks;

  RealSegment segment_;
  Clocks* clocks_;
};

}  // namespace clio::tracer
