#pragma once

#include <vector>

#include "checker/engines/transactional/accesses.hpp"

namespace clio::versions {

/// Looks for two operations on the key whose versions contradict real time. Returns them with the updates that they depend on, as a small
/// closed set that probably violates `linearizable`. Returns an empty set if there is no such pair. Precondition: the history is timed,
/// and has no transactions. Cost: O(n log n) for the key's operations, and for all operations if there is a pair.
[[nodiscard]] std::vector<OpId> around_stale_pair(const transactional::Accesses& accesses, KeyId key);

}  // namespace clio::versions
