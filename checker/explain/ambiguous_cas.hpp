#pragma once

#include <optional>
#include <span>
#include <vector>

#include "checker/explain/explain.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// True if `op` is a read or compare-and-set of a register that may have seen any of several writes. The initial value counts as a
/// write. Always true for a compare-and-set that found another value.
[[nodiscard]] bool has_several_sources(const BaseRelations& relations, OpId op);

// A closed core holds all possible sources of each compare-and-set in it. Where values repeat, these include other compare-and-sets, so
// one of them brings in most writes of its key. These functions find a violation that is small enough to tell and to validate.

/// True if the core has such a compare-and-set and is too large for the validator once it is closed. False under real time, which
/// excludes most sources, and for histories with transactions.
[[nodiscard]] bool inflated_by_cas(const History& history, const Model& model, std::span<const OpId> core);

/// A closed core in which every read has one possible source, from anywhere in the history. Nothing if `decide` finds none.
[[nodiscard]] std::optional<std::vector<OpId>> unambiguous_core(const History& history, const Model& model, const Decide& decide,
                                                                const Budget& budget);

/// The same history with a plain write in place of each compare-and-set that wrote, or may have, and has several possible sources.
/// It asks less of every model, so what it violates the history violates too. Nothing unless `core` still violates the model there.
[[nodiscard]] std::optional<History> violated_with_cas_as_writes(const History& history, const Model& model, std::span<const OpId> core,
                                                                 const Decide& decide, const Budget& budget);

}  // namespace clio
