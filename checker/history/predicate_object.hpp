#pragma once

#include "checker/history/user_object.hpp"

namespace clio {

/// A user's object that cannot say what it would answer. It only accepts or rejects a recorded answer, as Porcupine's models do.
///
/// The request of an operation includes its answer, so histories have no results, and describe() shows both. Explanations name the
/// states that reject an operation, where those of other objects name the right answers.
class PredicateObject : public UserObject {};

[[nodiscard]] inline bool is_predicate(const Header& header) { return dynamic_cast<const PredicateObject*>(header.user.get()) != nullptr; }

}  // namespace clio
