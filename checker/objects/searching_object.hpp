#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checker/history/predicate_object.hpp"

namespace clio {

/// A user-defined object (a *model* in Porcupine's sense) that runs its own search for a linearization, as the objects written in Go do.
/// Clio validates the order that the search finds. If the search reports a violation instead, Clio validates it only if the counterexample
/// has few operations. Otherwise Clio trusts the search, just as it trusts the model's step function.
class SearchingObject : public PredicateObject {
 public:
  struct Found {
    std::vector<OpId> order;             ///< if satisfied: the operations that took effect, sorted by key
    OpId first_wrong = kNoOp;            ///< if violated: the first operation whose return makes the history of its key non-linearizable
    std::vector<std::string> rejecting;  ///< some states in which the model rejects `first_wrong`
    bool rejecting_is_complete = false;  ///< true if `rejecting` lists every state in which the search tried `first_wrong`
  };

  /// Returns the result of the search, or nullopt if the search has not finished. Also returns nullopt if `history` has fewer operations,
  /// or fewer ok results, than the history that was searched. Throws UserObjectError if the model fails.
  [[nodiscard]] virtual std::optional<Found> found(const History& history) const = 0;
};

[[nodiscard]] inline std::optional<SearchingObject::Found> found_by_the_model(const History& history) {
  const auto* const object = dynamic_cast<const SearchingObject*>(history.header().user.get());
  return object == nullptr ? std::nullopt : object->found(history);
}

}  // namespace clio
