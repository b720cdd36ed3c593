// Tested by tests/apps/cli/limits_test.cpp.
#include "src/apps/cli/check/certificate_limits.hpp"

#include <algorithm>
#include <atomic>

#include "adapters/process_memory.hpp"
#include "checker/platform/platform.hpp"

namespace clio {
namespace {

std::atomic<std::size_t> ceiling_of_certificate{0};

}  // namespace

Limits limits_of_certificate(Limits limits, std::chrono::nanoseconds spent) {
  if (limits.time && spent > *limits.time / 2) limits.time = std::max(*limits.time - (spent - *limits.time / 2), *limits.time / 4);
  if (limits.memory_bytes == 0) return limits;
  platform::give_back_memory();
  const MemoryUse now = process_memory();
  if (limits.memory_bytes > now.ceiling) return limits;
  ceiling_of_certificate = std::min(now.ceiling, now.used + limits.memory_bytes);
  limits.gauge = [] { return MemoryUse{.used = process_memory().used, .ceiling = ceiling_of_certificate}; };
  return limits;
}

}  // namespace clio
