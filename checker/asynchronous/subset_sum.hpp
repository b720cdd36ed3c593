#pragma once

#include <span>

#include "checker/limits.hpp"
#include "checker/validate/read_proofs.hpp"

namespace clio::asynchronous {

using validate::Addend;
__extension__ using Sum = __int128;

/// Solves the subset-sum problem for a counter: chooses additions whose total is `sum`, or returns false if that is impossible. On entry,
/// Addend::count is the number of available additions with that delta. On success, it is the number chosen.
/// `addends` must have distinct non-zero deltas, the largest magnitude first. Throws LimitReached if the budget runs out.
/// Cost: usually linear in the number of addends, although the problem is NP-hard.
[[nodiscard]] bool choose_addends(std::span<Addend> addends, Sum sum, Budget& budget);

}  // namespace clio::asynchronous
