#pragma once

#include <cstddef>
#include <string>
#include <string_view>

// The characters of UTF-8 text.
namespace clio {

struct CodePoint {
  char32_t value = 0;
  std::size_t bytes = 1;
  bool is_valid = true;  ///< false for a byte that begins no character; `value` is then U+FFFD
};

/// Returns the character that begins at this byte. Precondition: `at` is within the text.
[[nodiscard]] CodePoint code_point_at(std::string_view text, std::size_t at);

/// Returns the number of characters. Each invalid byte counts as one.
[[nodiscard]] std::size_t character_count(std::string_view text);

/// Returns the longest beginning of the text that has at most this many bytes, and does not end inside a character.
[[nodiscard]] std::string_view whole_characters(std::string_view text, std::size_t bytes);

/// Precondition: the character is at most U+10FFFF.
void append_utf8(std::string& text, char32_t character);

}  // namespace clio
