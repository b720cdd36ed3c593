// Tested by tests/report/masked_line_test.cpp.
#include "src/text/masked_line.hpp"

#include <algorithm>
#include <cctype>
#include <functional>

namespace clio {
namespace {

bool is_of_word(char letter) { return std::isalnum(static_cast<unsigned char>(letter)) != 0 || static_cast<unsigned char>(letter) >= 0x80; }

/// A long word of the letters a to f is a hexadecimal number by chance.
bool is_number_or_id(std::string_view word) {
  constexpr std::size_t kHexadecimalMin = 8;
  return std::any_of(word.begin(), word.end(), [](char letter) { return letter >= '0' && letter <= '9'; }) ||
         (word.size() >= kHexadecimalMin && word.find_first_not_of("abcdefABCDEF") == std::string_view::npos);
}

}  // namespace

std::string masked_line(std::string_view line) {
  std::string masked;
  std::size_t after_number = std::string::npos;  // in `masked`, unless a word has followed
  while (!line.empty()) {
    const auto length = static_cast<std::size_t>(std::find_if_not(line.begin(), line.end(), is_of_word) - line.begin());
    const std::string_view word = line.substr(0, std::max<std::size_t>(1, length));
    line.remove_prefix(word.size());
    if (!is_number_or_id(word)) {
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
