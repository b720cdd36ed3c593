#pragma once

#include <algorithm>
#include <bit>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace clio {

[[nodiscard]] constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// A number in decimal digits, read eight bytes at a time.
struct Digits {
  std::uint64_t number = 0;
  std::size_t count = 0;  ///< of digits; 0: there is none, or more than kDigitsMax
};

inline constexpr std::size_t kDigitsMax = 15;

/// Of up to eight characters at once: it is known where the first stands that is no digit, and eight digits are summed by three
/// multiplications.
namespace eight_digits {

inline constexpr std::uint64_t kPowers[] = {1, 10, 100, 1'000, 10'000, 100'000, 1'000'000, 10'000'000, 100'000'000};

struct Word {
  std::uint64_t bytes;  ///< a digit's byte is its number, the first is the lowest
  std::size_t count;    ///< of the digits at the beginning
};

constexpr Word word_of(std::uint64_t characters) {
  const std::uint64_t bytes = characters ^ 0x3030303030303030u;
  // Marks each byte above 9. A sum may carry into the byte above only from a marked one, so the lowest mark is right.
  const std::uint64_t others = ((bytes + 0x7676767676767676u) | bytes) & 0x8080808080808080u;
  return {bytes, static_cast<std::size_t>(std::countr_zero(others)) / 8};
}

/// Precondition: count > 0.
constexpr std::uint64_t number_of(Word word) {
  std::uint64_t x = word.bytes << (64 - 8 * word.count);  // zeros in front
  x = x * 10 + (x >> 8);                                  // pairs of digits, in every second byte
  constexpr std::uint64_t kPairs = 0x000000ff000000ffu;
  return ((x & kPairs) * (100 + (std::uint64_t{1'000'000} << 32)) + ((x >> 16) & kPairs) * (1 + (std::uint64_t{10'000} << 32))) >> 32;
}

/// The characters of a text of one to eight, with zeros behind; nothing beside it is read.
inline std::uint64_t characters_of(std::string_view text) {
  const std::size_t size = text.size();
  if (size >= 4) {
    std::uint32_t first = 0, last = 0;  // they may overlap
    std::memcpy(&first, text.data(), 4);
    std::memcpy(&last, text.data() + size - 4, 4);
    return first | std::uint64_t{last} << (8 * (size - 4));
  }
  const auto at = [&](std::size_t i) { return std::uint64_t{static_cast<unsigned char>(text[i])} << (8 * i); };
  return at(0) | at(size / 2) | at(size - 1);
}

}  // namespace eight_digits

/// Whether the text is an integer and nothing else; it may begin with zeros. Then `integer` is it. (An optional that is copied stalls the
/// processor for longer than the digits take.)
[[nodiscard]] inline bool is_integer(std::string_view text, std::int64_t& integer) {
  const bool negative = text.starts_with('-');
  const std::string_view digits = text.substr(negative ? 1 : 0);
  if (std::endian::native == std::endian::little && !digits.empty() && digits.size() <= 16) {
    std::uint64_t number = 0;
    for (std::string_view rest = digits; !rest.empty(); rest.remove_prefix(std::min<std::size_t>(rest.size(), 8))) {
      const eight_digits::Word word = eight_digits::word_of(eight_digits::characters_of(rest.substr(0, 8)));
      if (word.count != std::min<std::size_t>(rest.size(), 8)) return false;
      number = number * eight_digits::kPowers[word.count] + eight_digits::number_of(word);
    }
    integer = negative ? -static_cast<std::int64_t>(number) : static_cast<std::int64_t>(number);
    return true;
  }
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), integer);
  return error == std::errc() && end == text.data() + text.size() && !text.empty();
}

/// The digits that stand at `text`. A digit takes no branch and no step of its own: of eight bytes at once it is known where the first
/// stands that is none, and eight digits are summed by three multiplications. Precondition: 16 bytes can be read.
[[nodiscard, gnu::always_inline]] inline Digits digits_at(const char* text) {
  if constexpr (std::endian::native != std::endian::little) {
    Digits digits;
    while (digits.count <= kDigitsMax && text[digits.count] >= '0' && text[digits.count] <= '9') {
      digits.number = digits.number * 10 + static_cast<std::uint64_t>(text[digits.count++] - '0');
    }
    return digits.count > kDigitsMax ? Digits{} : digits;
  }
  using eight_digits::Word;
  const auto word_at = [](const char* at) {
    std::uint64_t bytes = 0;
    std::memcpy(&bytes, at, sizeof bytes);
    return eight_digits::word_of(bytes);
  };
  const Word first = word_at(text);
  if (first.count == 0) return {};
  if (first.count < 8) [[likely]]
    return {eight_digits::number_of(first), first.count};
  const Word second = word_at(text + 8);
  if (second.count == 0) return {eight_digits::number_of(first), 8};
  if (second.count == 8) return {};
  return {eight_digits::number_of(first) * eight_digits::kPowers[second.count] + eight_digits::number_of(second), 8 + second.count};
}

}  // namespace clio
