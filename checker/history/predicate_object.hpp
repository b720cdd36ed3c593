#pragma once

#include "checker/history/user_object.hpp"

namespace clio {

/// A user-defined object that cannot compute results. It only accepts or rejects a recorded result, as Porcupine's models do.
///
/// The recorded result is part of the operation's request, so the history stores no separate results, and describe() shows both.
/// Explanations cannot list the valid results of such an object, so they list the states in which it rejects the operation.
class PredicateObject : public UserObject {};

[[nodiscard]] inline bool is_predicate(const Header& header) { return dynamic_cast<const PredicateObject*>(header.user.get()) != nullptr; }

}  // namespace clio
