#pragma once

#include "src/simulator/tracer/call.hpp"
#include "src/simulator/tracer/calls/shared_memory.hpp"
#include "src/simulator/tracer/tracee.hpp"

namespace clio::tracer {

/// The pages that the simulator adds to each program: code that stands in for the vDSO, the clocks that it reads, and scratch memory.
/// Most system calls of a server would otherwise be reads of the clock.
class ClockPage {
 public:
  static constexpr Address kCode = 0x70000000;
  static inline const Address kClocks = kCode + processor::kPageBytesMax, kScratch = kClocks + processor::kPageBytesMax;
  static constexpr std::size_t kScratchBytes = 0x4000;

  explicit ClockPage(bool has_slow_reads);

  /// Right after execve(2): leads the vDSO here, and replaces the kernel's random bytes on the stack.
  static void prepare(Tracee& tracee, Host& host);
  /// At a new program's first system call. Throws Error.
  void map(Tracee& tracee) const;

  /// Where each program has a `syscall` instruction, once the pages are mapped.
  [[nodiscard]] static Address system_call();
  /// Adds code to the program that calls the function, but first yields if the thread has made thousands of such calls and no system call.
  /// Returns its address, or the function's if there is no room. Precondition: the pages are mapped.
  [[nodiscard]] static Address yielding_stub(const Tracee& tracee, Address function);
  /// Forks of the tracer get the clocks too.
  void share_with_forks() const;

  /// Before a thread of the host runs.
  void show(const Host& host, Nanos now);
  /// Afterwards: how far its reads have moved the host's clocks.
  [[nodiscard]] Nanos passed() const;

 private:
  struct Clocks;

  RealSegment segment_;
  Clocks* clocks_;
};

}  // namespace clio::tracer
