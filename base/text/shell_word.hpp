#pragma once

#include <string>
#include <string_view>

namespace clio {

/// Quotes a word so that a shell treats it as one argument. Use it for commands that users copy.
[[nodiscard]] std::string shell_quoted(std::string_view word);

}  // namespace clio
