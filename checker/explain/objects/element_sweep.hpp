#pragma once

#include <span>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"

namespace clio {

/// What an operation on a set does to one element, or finds of it.
struct Presence {
  OpId op{};
  bool present = false;
};

/// The first read, by its return, that no linearization of one element explains. kNoOp if there is none, or if too many operations overlap.
/// `operations`: the ok reads and the updates that did not fail. `left_out` is ignored. Throws LimitReached once `budget` is spent.
[[nodiscard]] OpId first_wrong_read(const History& history, std::span<const Presence> operations, OpId left_out, Budget& budget);

}  // namespace clio
