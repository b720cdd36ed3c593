// Tested by tests/analysis/report/masked_line_test.cpp.
#include "src/support/text/masked_line.hpp"

#include <algorithm>
#include <cctype>
#include <functional>

namespace clio {
namespace {

bool is_of_word(char letter) { return std::isalnum(static_cast<unsigned char>(letter)) != 0 || static_cast<unsigned char>(letter) >= 0x80; }

/// A long word of the letters a to f is a hexadecimal number by chance.
bool is_number_or_id(std::string_view word) {
  constexpr std::size_t kHexadecimalMin = 8;
  return std::ranges::any_of(word, [](char letter) { return letter >= '0' && letter <= '9'; }) ||
         (word.size() >= kHexadecimalMin && word.find_first_not_of("abcdefABCDEF") == std::string_view::npos);
}

/// A group of a UUID may have only letters, and a date may name its month and day. `rest` follows the word.
bool is_part_of_number(std::string_view word, std::string_view masked, std::string_view rest) {
  constexpr std::string_view kNames[] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct",
                                         "Nov", "Dec", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"};
  if (word.size() == 4) return masked.ends_with("#-") && word.find_first_not_of("abcdefABCDEF") == std::string_view::npos;
  return word.size() == 3 && std::count(std::begin(kNames), std::end(kNames), word) > 0 && is_number_or_id(rest.substr(0, 7));
}

}  // namespace

std::string masked_quotes(std::string_view line) {
  std::string masked;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const std::size_t end = line[at] == '\'' || line[at] == '"' ? line.find(line[at], at + 1) : std::string_view::npos;
    const bool is_word = end != std::string_view::npos && line.find_first_of(" :,", at) > end;
    masked += is_word ? '#' : line[at];
    if (is_word) at = end;
  }
  return masked;
}

std::string masked_line(std::string_view line) {
  std::string masked;
  std::size_t after_number = std::string::npos;  // in `masked`, unless a word has followed
  while (!line.empty()) {
    const auto length = static_cast<std::size_t>(std::ranges::find_if_not(line, is_of_word) - line.begin());
    const std::string_view word = line.substr(0, std::max<std::size_t>(1, length));
    line.remove_prefix(word.size());
    if (!is_number_or_id(word) && !is_part_of_number(word, masked, line)) {
      masked += word;
      if (length > 0) after_number = std::string::npos;
    } else if (after_number != std::string::npos) {
      masked.resize(after_number);
    } else {
      if (masked.ends_with(" -") || masked.ends_with("=-") || masked.ends_with(":-")) masked.pop_back();
      after_number = (masked += '#').size();
    }
  }
  return masked;
}

std::uint64_t pattern_hash(std::string_view line) {
  std::string masked = masked_line(line);
  std::erase(masked, ' ');  // columns are padded to the width of their numbers
  return std::hash<std::string>()(masked);
}

}  // namespace clio
