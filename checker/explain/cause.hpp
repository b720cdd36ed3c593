#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// What the replicas did, as far as the recording's `node` and `version` prove it: "n1 was one version behind (19 of 20)." It is about the
/// operations that the explanation is about. Nothing if the recording does not say, or if the explanation has said it all.
[[nodiscard]] std::optional<std::string> cause_of(const History& history, const Counterexample& counterexample);

/// True if `word` stands in `text` as a whole word: "crash of n1" mentions n1, and "crash of n10" does not.
[[nodiscard]] bool mentions(std::string_view text, std::string_view word);

/// What a sentence calls an operation: "read", "compare-and-set", "transaction".
[[nodiscard]] std::string noun_of(const History& history, OpId op);

}  // namespace clio
