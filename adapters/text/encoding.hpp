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

/// A way to write text in units of two or four bytes, as Windows and spreadsheets do.
struct WideEncoding {
  std::uint8_t unit_bytes = 2;  ///< 2: UTF-16; 4: UTF-32
  bool big_endian = false;
};

/// The wide encoding of a text that begins like this: by its byte-order mark or, without one, by the zeros beside its first character,
/// which in every format is ASCII. Nothing where it is UTF-8, another encoding of single bytes, or no text: a text has no zeros between its
/// characters.
[[nodiscard]] std::optional<WideEncoding> wide_encoding(std::string_view beginning);

/// The text in UTF-8, without a byte-order mark. The error names line and column of what the encoding does not allow.
[[nodiscard]] Result<std::string, InputError> utf8_from(std::string_view bytes, WideEncoding encoding);

/// Whether a file that begins like this holds text in UTF-8: no zero and nothing else that UTF-8 does not allow, but for a character that
/// is cut off at the end.
[[nodiscard]] bool begins_as_utf8(std::string_view beginning);

/// Appends a character in UTF-8. Precondition: it is at most U+10FFFF.
void append_utf8(std::string& text, std::uint32_t character);

/// What people see of a text in UTF-8 is what readers get. Takes a byte-order mark, and at the end the NUL or Ctrl-Z with which some
/// programs end a file, out of `text`, and makes line breaks of the carriage returns with which old Macs ended lines, if it has no other
/// line breaks; the ``` of Markdown around a text become blanks. `text` is writable, and cleared where it becomes shorter. Cost: the first
/// line and the last character, unless the beginning has carriage returns alone.
[[nodiscard]] std::string_view tidied(char* text, std::size_t size);

/// The command that converts a file from Windows-1252 to UTF-8. `path` is the file's ("-": standard input).
[[nodiscard]] std::string conversion_command(const std::string& path);

/// What to type where a file is not UTF-8, for the end of a message. `path` is the file's ("-": standard input).
[[nodiscard]] std::string conversion_advice(const std::string& path);

/// Why a text is refused that is not UTF-8, with the place of its first such byte and the command that converts it; nothing where it is
/// UTF-8 or no text at all.
[[nodiscard]] std::optional<InputError> legacy_encoding(std::string_view text, const std::string& path);

}  // namespace clio
