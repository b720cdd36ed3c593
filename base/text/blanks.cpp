// Tested by tests/adapters/own_files_test.cpp.
#include "base/text/blanks.hpp"

#include <cstddef>

namespace clio {
namespace {

constexpr std::string_view kBlanks[] = {" ", "\t", "\r", "\n", "\u00a0", "\u2009", "\u200b", "\u202f", "\ufeff"};

template <class Holds>
std::size_t blank_bytes(const Holds& holds) {
  for (const std::string_view blank : kBlanks) {
    if (holds(blank)) return blank.size();
  }
  return 0;
}

}  // namespace

std::string_view without_outer_blanks(std::string_view text) {
  while (const std::size_t bytes = blank_bytes([&](std::string_view blank) { return text.starts_with(blank); })) text.remove_prefix(bytes);
  while (const std::size_t bytes = blank_bytes([&](std::string_view blank) { return text.ends_with(blank); })) text.remove_suffix(bytes);
  return text;
}

}  // namespace clio
