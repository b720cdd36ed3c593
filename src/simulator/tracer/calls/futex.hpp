#pragma once

#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {

/// Implements FUTEX_WAKE_BITSET for the address and the bit mask in `like`. Wakes at most `count` of the process's threads, in FIFO order,
/// and returns the number woken.
int wake_futex(Kernel& kernel, Process& process, const FutexWait& like, int count);

/// Call this just before a thread or process exits. The next thread to lock one of its robust mutexes learns that the owner died.
void release_robust_locks(Kernel& kernel, Thread& thread);
void release_robust_locks(Kernel& kernel, Process& process);

}  // namespace clio::tracer
