#pragma once

#include <optional>

#include "checker/engines/causal/theory.hpp"

namespace clio::causal {

/// judge_session_by_session() is tried first if a history has at least this many sessions. That is common for services that record one
/// session per request.
inline constexpr std::uint32_t kManySessions = 512;

/// A variant of judge() that is fast if the causal past of each session contains few events of other sessions. Returns the same result as
/// judge(), or `nullopt` if the causal pasts are too large. Memory: O(events).
[[nodiscard]] std::optional<Ruling> judge_session_by_session(const Events& events, const Model& model, Budget& budget, Wanted wanted);

}  // namespace clio::causal
