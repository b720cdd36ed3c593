#pragma once

#include <string_view>

namespace clio::fuzz {

/// Checks that the input is either rejected with a message or parsed into a scenario that survives a write/read round trip. Aborts the
/// program otherwise.
void check_maelstrom_scenario(std::string_view input);

}  // namespace clio::fuzz
