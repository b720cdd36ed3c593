#pragma once

#include <cstdint>
#include <format>
#include <string>

namespace clio {

/// Returns the number in upper-case hexadecimal, with at least this many digits.
[[nodiscard]] inline std::string hex_digits(std::uint32_t number, int digits) { return std::format("{:0{}X}", number, digits); }

}  // namespace clio
