#pragma once

#include <optional>

#include "checker/relations/base_relations.hpp"

// Finds signs that a lock is more than a plain mutex.
namespace clio {

/// Returns a successful acquire by a process that already held the lock, or kNoOp. Precondition: the object is a mutex.
[[nodiscard]] OpId first_reentry(const BaseRelations& relations);

struct FallingToken {
  OpId acquire;
  Value token, earlier_token;
};

/// Returns an acquire whose number is not above that of an earlier acquire, as a fencing token must be. `calls` is the same log as `locks`,
/// read for a script, so that it has the numbers. Cost: O(n log n).
[[nodiscard]] std::optional<FallingToken> first_falling_token(const History& locks, const History& calls);

}  // namespace clio
