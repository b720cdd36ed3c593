#pragma once

#include <span>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"

namespace clio {

/// An operation on a set, reduced to one element. `present` is true if an update adds the element, or if a read finds it.
struct Presence {
  OpId op{};
  bool present = false;
};

/// Checks linearizability of one set element, and returns the first read that cannot be linearized, in order of return. Returns kNoOp if
/// all reads can be linearized, or if too many operations overlap. `operations` are the ok reads and the updates that did not fail. The
/// operation `left_out` is skipped. Throws LimitReached if `budget` runs out.
[[nodiscard]] OpId first_wrong_read(const History& history, std::span<const Presence> operations, OpId left_out, Budget& budget);

}  // namespace clio
