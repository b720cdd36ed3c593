#pragma once

#include <optional>
#include <span>
#include <vector>

#include "checker/minimise/decide.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// True if `op` is a read or compare-and-set of a register that may have seen any of several writes. The initial value counts as a write.
/// Always true for a compare-and-set whose comparison failed.
[[nodiscard]] bool has_several_sources(const BaseRelations& relations, OpId op);

// A core must be *closed*: it must contain every possible source of its reads and compare-and-sets. If values repeat, a compare-and-set has
// many possible sources, and some of those are compare-and-sets with sources of their own. The core then grows to include most writes of
// the key. The following functions find a violation that is small enough to explain and validate.

/// True if closing `core` makes it too large for the validator, and the closed core contains a compare-and-set with several sources. Always
/// false for histories with transactions. Also false for models that use real time, because real time rules out most sources.
[[nodiscard]] bool inflated_by_cas(const History& history, const Model& model, std::span<const OpId> core);

/// Searches the whole history for a closed core in which every read has one possible source. Returns nullopt if `decide` finds none.
[[nodiscard]] std::optional<std::vector<OpId>> unambiguous_core(const History& history, const Model& model, const Decide& decide,
                                                                const Budget& budget);

/// Returns a copy of the history in which ambiguous compare-and-sets are plain writes. A compare-and-set is ambiguous if it may have
/// written and has several possible sources. The copy has fewer constraints, so the original violates every model that the copy violates.
/// Returns nullopt if `core` no longer violates the model in the copy.
[[nodiscard]] std::optional<History> violated_with_cas_as_writes(const History& history, const Model& model, std::span<const OpId> core,
                                                                 const Decide& decide, const Budget& budget);

}  // namespace clio
