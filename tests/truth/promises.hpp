#pragma once

#include <set>
#include <string_view>
#include <vector>

#include "tests/truth/workloads.hpp"

namespace clio::truth {

inline constexpr std::string_view kPromises[] = {"linearizable",     "causal-convergent",   "read-your-writes", "monotonic-reads",
                                                 "monotonic-writes", "writes-follow-reads", "eventual"};

/// Returns the models in kPromises that the store violated. The check uses the internal information in `execution`, not the clients'
/// history. For transactions, "linearizable" means strict serializability.
[[nodiscard]] std::set<std::string_view> broken_promises(const Execution& execution, Workload workload,
                                                         const std::vector<Access>& accesses);

}  // namespace clio::truth
