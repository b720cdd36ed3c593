#pragma once

#include "checker/history/user_object.hpp"

namespace clio {

/// A user-defined object that cannot compute results. It only accepts or rejects a recorded result, as Porcupine's models do.
///
/// For such an object, the recorded result is part of Call::request. The text from describe() therefore includes the result.
/// Explanations cannot list the valid results, so they list the states in which the object rejects the operation.
class PredicateObject : public UserObject {};

[[nodiscard]] inline bool is_predicate(const Header& header) { return dynamic_cast<const PredicateObject*>(header.user.get()) != nullptr; }

}  // namespace clio
