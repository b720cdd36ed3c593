#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace clio::jepsen {

/// Undoes the changes that a terminal or a logger made to a Jepsen log. Removes escape sequences such as colours, replaces each JSON log
/// line with its message, and rejoins lines that the terminal wrapped. Adds empty lines to preserve the line numbers. Returns nullopt if
/// the text needs no change. Cost: linear.
[[nodiscard]] std::optional<std::string> as_printed(std::string_view text);

}  // namespace clio::jepsen
