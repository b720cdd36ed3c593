#pragma once

#include <optional>
#include <vector>

#include "checker/explain/shrink.hpp"

namespace clio {

/// Makes a core small if the history is long and the reads show many elements. Precondition: a history of sets.
///
/// Returns the history, under the same ids, in which the reads of the new `core` show only the elements that matter; `core` is closed and
/// violates the model there. Returns nothing if `core` needs no such history. It may still have become smaller.
[[nodiscard]] std::optional<History> with_few_elements(const History& history, const Model& model, std::vector<OpId>& core,
                                                       const Decide& decide, Budget& budget);

}  // namespace clio
