#pragma once

#include <optional>

#include "checker/engines/engine.hpp"
#include "checker/engines/linearizable/key_finding.hpp"
#include "checker/limits.hpp"
#include "checker/relations/base_relations.hpp"

// Objects that come down to registers, which the methods for registers then decide (methods.hpp). Each answers nothing where the key is not of its kind.
namespace clio::linearizable {

/// A mutex: one register that holds its holder.
[[nodiscard]] KeyFinding reduced_mutex(const BaseRelations& relations, KeyId key, Budget& budget, Path path);
/// A set that is never read as a whole: a register for each element.
[[nodiscard]] std::optional<KeyFinding> reduced_set(const BaseRelations& relations, KeyId key, Budget& budget, Path path);
/// A set without remove and contains needs no register: its reads have one possible order (growing_set.cpp).
[[nodiscard]] std::optional<KeyFinding> growing_set(const BaseRelations& relations, KeyId key, Budget& budget);
/// Likewise for a counter whose deltas have one sign, but it is a guess: nothing if it finds no order (one_way_counter.cpp).
[[nodiscard]] std::optional<KeyFinding> one_way_counter(const BaseRelations& relations, KeyId key, Budget& budget);
/// A list in whose longest read no value occurs twice, each appended once: one register that holds its length.
[[nodiscard]] std::optional<KeyFinding> reduced_list(const BaseRelations& relations, KeyId key, Budget& budget, Path path);

}  // namespace clio::linearizable
