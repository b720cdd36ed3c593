#pragma once

#include <string>
#include <string_view>

namespace clio {

/// Returns the output of `clio outcomes` for a history in lecture notation in which some reads have no result, as in `R(y)?`. If there are
/// too many outcomes, returns a sentence that says so. Returns an empty string if `text` is not such a history. If an outcome cannot be
/// checked within half a second, its verdict is unknown.
[[nodiscard]] std::string outcomes_of_open_reads(std::string_view text);

}  // namespace clio
