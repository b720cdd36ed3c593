#pragma once

#include <string_view>

namespace clio::fuzz {

/// Parses the input as a server's response, in every protocol that the built-in client supports. Checks that the response is rendered as
/// one line of UTF-8, and that a pattern generated from that line matches the response. Aborts the program otherwise.
void check_api_response(std::string_view input);

}  // namespace clio::fuzz
