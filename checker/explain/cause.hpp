#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Describes what the replicas did, for example "n1 was one version behind (19 of 20)." It states only what the recorded `node` and
/// `version` fields prove, and considers only the operations in the explanation. Returns nullopt if these fields add nothing new.
[[nodiscard]] std::optional<std::string> cause_of(const History& history, const Counterexample& counterexample);

/// True if `word` appears in `text` as a whole word: "crash of n1" mentions n1, and "crash of n10" does not.
[[nodiscard]] bool mentions(std::string_view text, std::string_view word);

/// Returns the noun for an operation in a sentence: "read", "compare-and-set", "transaction".
[[nodiscard]] std::string noun_of(const History& history, OpId op);

}  // namespace clio
