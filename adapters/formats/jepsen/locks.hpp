#pragma once

#include "adapters/formats/jepsen/log.hpp"

namespace clio::jepsen {

/// Renumbers processes so that a lock is released by the process that acquired it. Jepsen gives a thread a new process number after an
/// :info, but the thread still holds its locks. For example, with 5 threads, process 2 continues as process 7. If process 7 begins with a
/// release, its operations are reassigned to process 2. The number of threads is inferred: it is the smallest n above 1 such that every
/// process p >= n starts after process p - n has crashed. Does nothing if no such n is found. Cost: linear.
void follow_locks(Log& log);

}  // namespace clio::jepsen
