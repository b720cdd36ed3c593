#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"
#include "checker/support/result.hpp"

namespace clio {

inline constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

/// An encoding with code units of two or four bytes, as written by Windows and spreadsheets.
struct WideEncoding {
  std::uint8_t unit_bytes = 2;  ///< 2: UTF-16; 4: UTF-32
  bool big_endian = false;
};

/// Detects UTF-16 or UTF-32 from the byte-order mark. If there is no mark, it looks for zero bytes next to the first character, which is
/// ASCII in every history format. Returns nullopt for UTF-8, for single-byte encodings, and for binary data (text that would contain NUL
/// characters).
[[nodiscard]] std::optional<WideEncoding> wide_encoding(std::string_view beginning);

/// Converts the text to UTF-8 without a byte-order mark. The error gives the line and column of the first invalid character.
[[nodiscard]] Result<std::string, InputError> utf8_from(std::string_view bytes, WideEncoding encoding);

/// True if `beginning` contains no NUL and is valid UTF-8. Its last character may be truncated.
[[nodiscard]] bool begins_as_utf8(std::string_view beginning);

/// Cleans up UTF-8 text in place, and returns the part to parse. It skips a byte-order mark, zeroes a trailing NUL or Ctrl-Z, and replaces
/// a Markdown ``` fence around the text with spaces. If all lines end in a carriage return alone, as on old Macs, it replaces these line
/// endings with line feeds.
/// Cost: reads only the first line and the last character, unless the text begins with lines that end in carriage returns only.
[[nodiscard]] std::string_view tidied(char* text, std::size_t size);

/// Returns the command that converts the file at `path` from Windows-1252 to UTF-8. "-" means standard input.
[[nodiscard]] std::string conversion_command(const std::string& path);

/// Returns a hint to append to an error message, which says how to convert the file at `path` to UTF-8. "-" means standard input.
[[nodiscard]] std::string conversion_advice(const std::string& path);

/// Returns the error for a text that is not UTF-8, with the position of the first invalid byte and the command that converts the file.
/// Returns nullopt for valid UTF-8 and for binary data.
[[nodiscard]] std::optional<InputError> legacy_encoding(std::string_view text, const std::string& path);

}  // namespace clio
