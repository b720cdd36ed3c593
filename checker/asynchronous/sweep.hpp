#pragma once

#include <functional>
#include <span>
#include <vector>

#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"
#include "checker/validate/read_proofs.hpp"

namespace clio::asynchronous {

// `view` is the history of `relations`, or a changed_view() of that history. A changed view may exclude operations, but must not add any.

/// True if sweep() supports the key: a register without compare-and-sets, a counter, a set, or a list to which no value is appended twice.
[[nodiscard]] bool sweep_applies(const BaseRelations& relations, const History& view, KeyId key);

/// Checks each read of `keys` separately: the read must be linearizable together with all updates. Calls `proved` with the proof for each
/// read that passes. Returns an empty vector if all reads pass. If a read fails, returns the operations that prove the violation, including
/// all possible sources of that read. Throws LimitReached if the budget runs out.
/// Cost: O(n log n) plus the size of the reads. A counter also needs a subset sum for each read.
[[nodiscard]] std::vector<OpId> sweep(const BaseRelations& relations, const History& view, std::span<const KeyId> keys, Budget& budget,
                                      const std::function<void(const validate::ReadProof&)>& proved);

}  // namespace clio::asynchronous
