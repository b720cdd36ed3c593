#pragma once

#include <string_view>

namespace clio::fuzz {

/// Any bytes are either refused with a message, or are a scenario that reads back the same after it was written. Stops the program where
/// that does not hold.
void check_maelstrom_scenario(std::string_view input);

}  // namespace clio::fuzz
