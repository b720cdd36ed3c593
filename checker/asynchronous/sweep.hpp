#pragma once

#include <functional>
#include <span>
#include <vector>

#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"
#include "checker/validate/read_proofs.hpp"

namespace clio::asynchronous {

// `view` is the history of `relations`, or a changed view of it in which no more operations take part.

/// Whether sweep() takes the key: a register without compare-and-sets, a counter, a set, or a list to which no value is appended twice.
[[nodiscard]] bool sweep_applies(const BaseRelations& relations, const History& view, KeyId key);

/// Decides whether each read of these keys, alone with all updates, is linearizable, and hands each proof to `proved`.
/// Returns a closed core around one read that is not, or nothing. Throws LimitReached once the budget is spent.
/// Cost: O(n log n) and the size of the reads; for a counter, a subset sum for each read.
[[nodiscard]] std::vector<OpId> sweep(const BaseRelations& relations, const History& view, std::span<const KeyId> keys, Budget& budget,
                                      const std::function<void(const validate::ReadProof&)>& proved);

}  // namespace clio::asynchronous
