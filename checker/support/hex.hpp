#pragma once

#include <cstdint>
#include <cstdio>
#include <string>

namespace clio {

/// Returns the number in upper-case hexadecimal, with at least this many digits.
[[nodiscard]] inline std::string hex_digits(std::uint32_t number, int digits) {
  char text[sizeof "FFFFFFFF"];
  (void)std::snprintf(text, sizeof text, "%0*X", digits, number);
  return text;
}

}  // namespace clio
