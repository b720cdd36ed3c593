#pragma once

#include <vector>

#include "checker/minimise/decide.hpp"

namespace clio {

/// Returns a core of the earliest violation of linearizability. An engine may report any violation, but users want the earliest, so that
/// they can look it up in their server logs. Searches the first 100,000 operations for at most a second, and returns `core` if it finds no
/// earlier violation.
/// Precondition: the history has registers and no transactions, and `core` violates linearizability.
[[nodiscard]] std::vector<OpId> earliest_core(const History& history, std::vector<OpId> core, const Decide& decide, const Limits& limits);

}  // namespace clio
