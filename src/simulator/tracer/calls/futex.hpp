#pragma once

#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {

/// Wakes at most `count` of the process's threads, in FIFO order. A thread is woken only if it waits on the futex at `like.address`, with
/// at least one of `like.bits`. Returns the number woken.
int wake_futex(Kernel& kernel, Process& process, const FutexWait& like, int count);

/// Call this just before a thread or process exits. The next thread to lock one of its robust mutexes learns that the owner died.
void release_robust_locks(Kernel& kernel, Thread& thread);
void release_robust_locks(Kernel& kernel, Process& process);

}  // namespace clio::tracer
