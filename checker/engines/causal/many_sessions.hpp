#pragma once

#include <optional>

#include "checker/engines/causal/theory.hpp"

namespace clio::causal {

/// With at least this many sessions, judge() in theory.hpp tries judge_session_by_session() first. Services that record one session per
/// request often reach this number.
inline constexpr std::uint32_t kManySessions = 512;

/// Checks the chosen sources of the reads against the model, and returns the same result as judge() in theory.hpp. It is fast if each
/// session's causal past contains few events of other sessions, and returns `nullopt` if these pasts are too large. Memory: O(events).
[[nodiscard]] std::optional<Ruling> judge_session_by_session(const Events& events, const Model& model, Budget& budget, Wanted wanted);

}  // namespace clio::causal
