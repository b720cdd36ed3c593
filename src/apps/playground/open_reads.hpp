#pragma once

#include <string>
#include <string_view>

namespace clio {

/// Takes a history of registers in lecture notation with *open reads*, which have a question mark for a result: `R(y)?`. Lists the
/// combinations of results that a few common models allow, as `clio outcomes` does. Returns an empty string if `text` is not such a
/// history, and an explanation if there are too many combinations. A combination that cannot be checked within half a second gets the
/// verdict unknown.
[[nodiscard]] std::string outcomes_of_open_reads(std::string_view text);

}  // namespace clio
