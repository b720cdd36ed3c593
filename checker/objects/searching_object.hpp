#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checker/history/predicate_object.hpp"

namespace clio {

/// A model that has a search of its own for linearizability, as a model in Go has. Clio checks the order that it finds. A violation is
/// taken at its word, as its steps are, unless it is small enough for the validator.
class SearchingObject : public PredicateObject {
 public:
  struct Found {
    std::vector<OpId> order;             ///< if satisfied: the operations that took effect, sorted by key
    OpId first_wrong = kNoOp;            ///< if violated: no order of its key gets past this operation's return
    std::vector<std::string> rejecting;  ///< some states in which the model rejects `first_wrong`
    bool rejecting_is_complete = false;  ///< the search tried it in no other state
  };

  /// What the search has found for this very history. Nothing if it has not ended, or if `history` is a part or a weaker form of the one
  /// that it searched. Throws UserObjectError if the model fails.
  [[nodiscard]] virtual std::optional<Found> found(const History& history) const = 0;
};

[[nodiscard]] inline std::optional<SearchingObject::Found> found_by_the_model(const History& history) {
  const auto* const object = dynamic_cast<const SearchingObject*>(history.header().user.get());
  return object == nullptr ? std::nullopt : object->found(history);
}

}  // namespace clio
