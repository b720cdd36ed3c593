// A refused system call, the simulated date and a response that is too long can all keep a correct store from making progress. So a run
// that has met one of them cannot show that the store is unavailable, or that its replicas do not converge. The first two also explain the
// exits and errors that follow them. Earlier failures stand, and so does a run without any failure.
//
// Tested by tests/simulator/api/limits_test.py.
#include "src/simulator/servers/own_limits.hpp"

#include <algorithm>

#include "src/simulator/run/finding.hpp"

namespace clio {

void set_aside_failures_at_limits(ClientRunResult& result, std::optional<run::Time> since) {
  const auto follows_limit = [&](const auto& failure) { return since && failure.at.value_or(0) >= *since; };
  const std::size_t errors = std::erase_if(result.exits, follows_limit) + std::erase_if(result.assertions, follows_limit);
  const auto limit = std::ranges::find_if(result.remarks, [](const Warning& remark) {
    return remark.code == run::kRefusedCall || remark.code == run::kSimulatedDate || remark.code == run::kLongResponse;
  });
  if (limit == result.remarks.end()) return;
  const bool lacks_progress = !result.unavailable.empty() || !result.failed_checks.empty() || result.coverage.late.missing_us > 0;
  if (errors == 0 && !lacks_progress && !result.coverage.changed_fields.contains(run::kTooLong)) return;
  result.own_limit = limit->text;
  result.unavailable.clear();
  result.failed_checks.clear();
  result.final_reads.clear();
}

}  // namespace clio
