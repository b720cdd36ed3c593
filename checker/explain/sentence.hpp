#pragma once

#include <span>
#include <string>
#include <vector>

#include "checker/diagnose/contradiction.hpp"
#include "checker/wording/words.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// The proof of a contradiction, one sentence a line: "A came before B, because ...", and at the end the cycle. The lines are separated by
/// '\n'.
[[nodiscard]] std::string sentence_of(const Case& at, const Contradiction& contradiction, const Words& words);

/// Its cycle as edges between operations of the whole history, each with its reason.
[[nodiscard]] std::vector<Edge> edges_of(const Case& at, const Contradiction& contradiction, const Words& words);

/// A line to append to a proof, starting with '\n', about the operations that timed out. Empty if none did.
[[nodiscard]] std::string remarks_of(const History& history, std::span<const OpId> operations, const Words& words);

/// Lines to append to a proof, each starting with '\n', about the writes that real time excludes as sources. O(n log operations).
[[nodiscard]] std::string excluded_sources(const Core& core, const Words& words);

}  // namespace clio
