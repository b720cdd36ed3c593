#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checker/minimise/decide.hpp"

// Reduces a violation on sets or lists to the few elements that show it. Of the functions here, only projected() and blamed_elements()
// accept histories with transactions.
namespace clio {

/// Restricts a history to some operations and some elements. Operations on all other elements are dropped, and those elements are removed
/// from the results of reads.
struct Projection {
  std::vector<OpId> operations;  ///< sorted; all reads among them are ok
  std::vector<Value> elements;   ///< sorted
};

/// Applies the projection to `history`. The result satisfies every model that `history` satisfies.
[[nodiscard]] SubHistory projected(const History& history, const Projection& projection);

/// Like projected(), but operations keep their ids: the operations outside the projection are marked as failed instead of being removed.
/// Precondition: the projection's operations refer only to the projection's elements.
[[nodiscard]] History projected_in_place(const History& history, const Projection& projection);

/// Returns a projection that still violates the model. It consists of reads from the violating `core`, and all updates of a few elements.
/// If the budget runs out, the result may keep more elements than necessary.
[[nodiscard]] Projection blamed_elements(const History& history, const Model& model, std::span<const OpId> core, const Decide& decide,
                                         Budget& budget);

/// Shrinks `core` in place if its reads return many elements. Does nothing for a short history.
/// If the shrunk core's reads still return too many elements, returns a copy of `history` without the irrelevant elements
/// (projected_in_place()), for use in the explanation. Otherwise returns nullopt.
[[nodiscard]] std::optional<History> with_few_elements(const History& history, const Model& model, std::vector<OpId>& core,
                                                       const Decide& decide, Budget& budget);

/// If `projected` omits elements from any read in `operations`, adds a line to `proof` that says so.
void note_few_elements(const History& history, const History& projected, std::span<const OpId> operations, std::string& proof);

}  // namespace clio
