#pragma once

#include <string>
#include <string_view>

namespace clio {

/// Returns a normal form for finding texts that people easily confuse. Lower-cases ASCII letters, and removes invisible characters and
/// leading and trailing spaces.
[[nodiscard]] std::string look_of(std::string_view text);

}  // namespace clio
