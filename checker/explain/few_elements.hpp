#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/explain/explain.hpp"

// Cuts a violation on sets or lists down to the few elements that show it. Only projected() and blamed_elements() take transactions.
namespace clio {

/// Some operations, as if the object had only some elements: other elements have no operations, and reads do not show them.
struct Projection {
  std::vector<OpId> operations;  ///< sorted; its reads are ok
  std::vector<Value> elements;   ///< sorted
};

/// The history of a projection. It satisfies every row that `history` satisfies.
[[nodiscard]] SubHistory projected(const History& history, const Projection& projection);

/// The same under the ids of `history`: all other operations have failed. Precondition: no operation names another element.
[[nodiscard]] History projected_in_place(const History& history, const Projection& projection);

/// A projection that still violates the model: reads of the violating `core`, and all updates of few elements.
/// If the budget runs out, more elements remain.
[[nodiscard]] Projection blamed_elements(const History& history, const Model& model, std::span<const OpId> core, const Decide& decide,
                                         Budget& budget);

/// Makes `core` small if the history is long and its reads show many elements. If those of the new `core` still do, this returns the
/// projected_in_place() history to explain it in.
[[nodiscard]] std::optional<History> with_few_elements(const History& history, const Model& model, std::vector<OpId>& core,
                                                       const Decide& decide, Budget& budget);

/// Adds a line to the proof if a read among the operations is shorter in `projected`.
void note_few_elements(const History& history, const History& projected, std::span<const OpId> operations, std::string& proof);

}  // namespace clio
