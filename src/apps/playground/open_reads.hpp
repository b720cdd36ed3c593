#pragma once

#include <string>
#include <string_view>

namespace clio {

/// What `clio outcomes` prints of a typed diagram whose reads lack their answers, as in `R(y)?`. If they have too many outcomes, a
/// sentence says so. Empty for any other text. What takes more than half a second to decide is unknown.
[[nodiscard]] std::string outcomes_of_open_reads(std::string_view text);

}  // namespace clio
