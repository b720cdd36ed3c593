#pragma once

#include <span>
#include <string_view>

namespace clio {

/// The commands that `clio -h` lists, in the order in which most users need them.
[[nodiscard]] std::span<const std::string_view> common_commands();

/// The options that `clio COMMAND -h` lists, by their long names. Empty if the command's complete help fits on one screen.
[[nodiscard]] std::span<const std::string_view> usual_options(std::string_view command);

}  // namespace clio
