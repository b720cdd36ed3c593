#pragma once

#include <string>

#include "src/simulator/run/coverage.hpp"

// What to say if a store's responses match no rule of the built-in client (docs/try.md).
namespace clio::run {

/// Whether so much may hide in such responses that the runs must not pass: a number has changed, or over a quarter of the operations got
/// one.
[[nodiscard]] bool rules_are_in_doubt(const Coverage& coverage);

/// Quotes the most telling such response, and says how to extend the rules. Empty if there is none.
[[nodiscard]] std::string unmatched_text(const Coverage& coverage);

}  // namespace clio::run
