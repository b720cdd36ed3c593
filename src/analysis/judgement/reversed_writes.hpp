#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "checker/check.hpp"

namespace clio {

/// Sets Verdict::reason of each model that holds only if two writes of a key took effect against their order in real time, and returns a
/// warning about these models. It may miss such a model (docs/version-order.md, "Without the option"). Precondition: has_a_clock().
/// Cost: O(n), and a brief check if the history is short.
[[nodiscard]] std::optional<Warning> note_reversed_writes(const BaseRelations& relations, std::span<Verdict> verdicts,
                                                          const Limits& limits);

inline constexpr std::string_view kReversedWritesNote = "only if two writes are reversed";

[[nodiscard]] inline bool needs_reversed_writes(const Verdict& verdict) { return verdict.reason == kReversedWritesNote; }

}  // namespace clio
