#pragma once

#include "src/tracer/process.hpp"

namespace clio::tracer {

/// Wakes at most `count` threads of the process that wait as `like` says, the longest waiting first. Returns how many.
int wake_futex(Kernel& kernel, Process& process, const FutexWait& like, int count);

}  // namespace clio::tracer
