#pragma once

#include <string>

#include "src/simulator/run/coverage.hpp"

// The built-in client interprets a store's responses with pattern-matching *rules* (docs/try.md). These functions report the responses that
// matched no rule.
namespace clio::run {

/// True if the rules seem to be out of date, in which case the runs must not count as passed. That is so if an unmatched response
/// resembles a success, or if the responses to more than a quarter of the operations matched no rule.
[[nodiscard]] bool rules_are_in_doubt(const Coverage& coverage);

/// Quotes the most informative unmatched response, and explains how to extend the rules. Empty if there is none.
[[nodiscard]] std::string unmatched_text(const Coverage& coverage);

}  // namespace clio::run
