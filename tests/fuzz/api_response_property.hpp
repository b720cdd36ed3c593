#pragma once

#include <string_view>

namespace clio::fuzz {

/// In each protocol, any bytes give one line of UTF-8. If they are a response, it matches its own pattern. Stops the program where that
/// does not hold.
void check_api_response(std::string_view input);

}  // namespace clio::fuzz
