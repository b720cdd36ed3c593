#pragma once

#include <string_view>

namespace clio::fuzz {

/// Parses the input as a server's response, in every protocol that the built-in client supports. Aborts the program unless the response's
/// text is one line of UTF-8 and matches the rule pattern that Clio derives from that text.
void check_api_response(std::string_view input);

}  // namespace clio::fuzz
