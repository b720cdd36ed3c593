// All messages, and the snapshots on disk, are lines of numbers.
#pragma once

#include <sys/random.h>

#include <cstdint>
#include <cstdlib>
#include <string>
#include <vector>

namespace raftkv {

using Number = std::int64_t;
using Numbers = std::vector<Number>;

inline constexpr Number kNobody = -1;

/// Combines the two arguments into a 40-bit hash.
inline Number mixed(Number hash, Number with) {
  std::uint64_t bits = (static_cast<std::uint64_t>(hash) + 1) * 0x9e3779b97f4a7c15 ^ static_cast<std::uint64_t>(with);
  bits = (bits ^ bits >> 31) * 0xbf58476d1ce4e5b9;
  return static_cast<Number>(bits >> 24);
}

inline Number random_number() {
  static Number state = [] {
    std::uint32_t seed = 0;
    if (getrandom(&seed, sizeof seed, 0) < 0) std::abort();
    return seed;
  }();
  return state = mixed(state, 1);
}

inline std::string line_of(const Numbers& numbers) {
  std::string line;
  for (const Number number : numbers) (line += std::to_string(number)) += ' ';
  return line + '\n';
}

/// Parses the numbers in `text`. Any character that is not part of a number is a separator.
inline Numbers numbers_of(const std::string& text) {
  Numbers numbers;
  for (const char* at = text.c_str(); *at != '\0';) {
    char* end = nullptr;
    const Number number = std::strtoll(at, &end, 10);
    if (end != at) numbers.push_back(number);
    at = end != at ? end : at + 1;
  }
  return numbers;
}

/// Reads the numbers of a message in order. After the last number, next() returns 0.
struct Reader {
  Numbers numbers;
  std::size_t at = 0;

  [[nodiscard]] bool done() const { return at >= numbers.size(); }
  Number next() { return done() ? 0 : numbers[at++]; }
};

}  // namespace raftkv
