#include "base/text/utf8.hpp"

#include <simdjson.h>
#include <utf8cpp/utf8/core.h>

#include <algorithm>

#include "checker/history/value.hpp"
#include "checker/support/characters.hpp"

namespace clio {

std::optional<std::size_t> first_invalid_utf8(std::string_view text) {
  if (simdjson::validate_utf8(text)) return std::nullopt;
  return static_cast<std::size_t>(utf8::find_invalid(text.begin(), text.end()) - text.begin());
}

std::optional<InputError> not_utf8(std::string_view text) {
  const std::optional<std::size_t> invalid = first_invalid_utf8(text);
  if (!invalid) return std::nullopt;
  const std::string_view before = text.substr(0, *invalid);
  const std::size_t begin = before.rfind('\n') + 1;  // npos + 1 is 0
  return InputError{static_cast<std::size_t>(std::count(before.begin(), before.end(), '\n')) + 1,
                    "column " + std::to_string(column_of(text.substr(begin), *invalid - begin)) + ": found a byte that is not UTF-8; expected text in UTF-8"};
}

std::size_t column_of(std::string_view line, std::size_t position) { return 1 + character_count(line.substr(0, position)); }

std::string shortened(std::string_view text, std::size_t characters) {
  std::size_t end = 0;
  for (std::size_t i = 0; i < characters && end < text.size(); ++i) end += code_point_at(text, end).bytes;
  return std::string(text.substr(0, end)) + (end < text.size() ? "..." : "");
}

std::string in_quotes(std::string_view text, std::size_t characters) { return Value(shortened(text, characters)).to_json(); }

}  // namespace clio
