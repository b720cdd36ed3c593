#pragma once

#include <string>

#include "src/simulator/run/coverage.hpp"

// Messages for store responses that match no rule of the built-in client (docs/try.md).
namespace clio::run {

/// True if the client's rules seem to be out of date, in which case the runs must not count as passed. That is the case if a response
/// differs from a rule only in a number, or if more than a quarter of the operations received a response that matches no rule.
[[nodiscard]] bool rules_are_in_doubt(const Coverage& coverage);

/// Quotes the most informative unmatched response, and explains how to extend the rules. Empty if there is none.
[[nodiscard]] std::string unmatched_text(const Coverage& coverage);

}  // namespace clio::run
