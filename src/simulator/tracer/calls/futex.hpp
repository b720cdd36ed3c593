#pragma once

#include "src/simulator/tracer/process.hpp"

namespace clio::tracer {

/// Wakes at most `count` threads of the process that wait as `like` says, the longest waiting first. Returns how many.
int wake_futex(Kernel& kernel, Process& process, const FutexWait& like, int count);

/// Call it just before a thread or a process ends: the next who takes one of its robust mutexes learns of that.
void release_robust_locks(Kernel& kernel, Thread& thread);
void release_robust_locks(Kernel& kernel, Process& process);

}  // namespace clio::tracer
