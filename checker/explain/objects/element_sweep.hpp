#pragma once

#include <span>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"

namespace clio {

/// Describes how an operation on a set relates to one element. `present` is true if the operation adds the element or finds it.
struct Presence {
  OpId op{};
  bool present = false;
};

/// Checks that the operations on one set element are linearizable. `operations` are the ok reads and the updates that did not fail; the
/// operation `left_out` is ignored. Goes through the reads in order of return, and returns the first that cannot be linearized. Returns
/// kNoOp if there is none, or if too many operations overlap. Throws LimitReached if `budget` runs out.
[[nodiscard]] OpId first_wrong_read(const History& history, std::span<const Presence> operations, OpId left_out, Budget& budget);

}  // namespace clio
