#pragma once

#include <vector>

#include "checker/explain/explain.hpp"

namespace clio {

/// A core of the first violation of linearizability in time. An engine stops at any violation, but people compare the first one with the
/// logs of their servers. Looks among the first 100,000 operations for at most a second; returns `core` if it finds no earlier one.
/// Precondition: the history is of registers without transactions, and `core` violates linearizability.
[[nodiscard]] std::vector<OpId> earliest_core(const History& history, std::vector<OpId> core, const Decide& decide, const Limits& limits);

}  // namespace clio
