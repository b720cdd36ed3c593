#pragma once

#include <span>

#include "checker/limits.hpp"
#include "checker/validate/read_proofs.hpp"

namespace clio::asynchronous {

using validate::Addend;
__extension__ using Sum = __int128;

/// Chooses additions with a given sum: lowers each count to the number that is taken. False if there is no such choice.
/// `addends` have distinct deltas other than 0, the largest in magnitude first. Usually linear in their number; the problem is NP-hard.
/// Throws LimitReached once the budget is spent.
[[nodiscard]] bool choose_addends(std::span<Addend> addends, Sum sum, Budget& budget);

}  // namespace clio::asynchronous
