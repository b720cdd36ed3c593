#pragma once

#include <span>

#include "checker/limits.hpp"
#include "checker/validate/read_proofs.hpp"

namespace clio::asynchronous {

using validate::Addend;
__extension__ using Sum = __int128;

/// Chooses a subset of a counter's additions whose total is `sum`, and lowers each Addend::count to the number of additions chosen. Returns
/// false if there is no such subset.
/// `addends` must have distinct non-zero deltas, the largest magnitude first. Throws LimitReached if the budget runs out.
/// Cost: usually linear in the number of addends, although the problem is NP-hard.
[[nodiscard]] bool choose_addends(std::span<Addend> addends, Sum sum, Budget& budget);

}  // namespace clio::asynchronous
