#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace clio {

/// Returns a normal form for finding texts that people easily confuse. Lower-cases ASCII letters, and removes invisible characters and
/// leading and trailing spaces.
[[nodiscard]] std::string look_of(std::string_view text);

/// Returns the text between the quotes of b'1', which is how Python prints bytes. Returns nullopt for any other text, and for b''.
[[nodiscard]] std::optional<std::string_view> in_python_bytes(std::string_view text);

}  // namespace clio
