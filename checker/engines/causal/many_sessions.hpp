#pragma once

#include <optional>

#include "checker/engines/causal/theory.hpp"

namespace clio::causal {

/// With at least this many sessions, the engines first try the methods whose cost depends on the sessions that are alive together.
inline constexpr std::uint32_t kManySessions = 128;

/// Checks the chosen sources of the reads against the model, and reaches the same verdict as judge() in theory.hpp. It is fast if few
/// sessions are alive together, and returns `nullopt` if it turns out to be slower than the other theories.
[[nodiscard]] std::optional<Ruling> judge_session_by_session(const Events& events, const Model& model, Budget& budget, Wanted wanted);

}  // namespace clio::causal
