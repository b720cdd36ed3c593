#pragma once

#include <string>
#include <string_view>

namespace clio {

/// The text without ASCII capitals, invisible characters and outer spaces. People take texts with the same look for one.
[[nodiscard]] std::string look_of(std::string_view text);

}  // namespace clio
