#pragma once

#include <cstdint>
#include <string>

namespace clio {

/// Returns the number in upper-case hexadecimal, with at least this many digits.
[[nodiscard]] std::string hex_digits(std::uint32_t number, int digits);
/// Returns 16 lower-case hexadecimal digits.
[[nodiscard]] std::string hash_digits(std::uint64_t hash);

}  // namespace clio
