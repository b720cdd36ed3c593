#pragma once

#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "checker/history/value.hpp"

/// Values as bytes, so that comparing them costs next to nothing: equal values have equal bytes. Languages with tables do not tell an empty
/// object from an empty list, nor one with the names 1 .. n from a list of n; so these are equal here.
///
/// - 0x80 + n, 'h' and two bytes, or 'i' and eight: a whole number, by its size
/// - 'u' and eight bytes: a whole number above 2^63 - 1
/// - 'd' and the number: another one
/// - 's', its size and a text
/// - 'n', 't', 'f': null, true, false
/// - '{', Sizes, and what they count: a list, or members in the order of their names, each followed by its value
/// - '(' and the same: a list with members behind it, or with keys that are no texts, which JSON does not know
/// - '&' and the same: a table that stands in several places of a state; at the later places, 'r' and the offset of that '&'
namespace clio::value_bytes {

constexpr unsigned char kSmall = 0x80;  ///< marks a byte that is a number below it

struct Sizes {
  std::uint32_t list = 0, others = 0;
};

void write(const Value& value, std::string& out);
void write_integer(std::int64_t integer, std::string& out);
void write_number(double number, std::string& out);
void write_text(std::string_view text, std::string& out);

/// The same into room that is there: at most kHeadBytesMax, without what a text or table holds. They answer the end.
constexpr std::size_t kHeadBytesMax = 9;
template <class T>
char* put(char type, const T& plain, char* out) {
  *out = type;
  std::memcpy(out + 1, &plain, sizeof plain);
  return out + 1 + sizeof plain;
}
inline char* put_integer(std::int64_t integer, char* out) {
  const auto size = static_cast<std::uint64_t>(integer);
  if (size < kSmall) return *out = static_cast<char>(kSmall + size), out + 1;
  return size <= 0xffff ? put('h', static_cast<std::uint16_t>(size), out) : put('i', integer, out);
}

/// The value that these are, for people: all keys are names.
[[nodiscard]] Value value_of(std::string_view bytes);

/// What stands at the beginning, taken off the bytes.
template <class T>
[[nodiscard]] T take(std::string_view& bytes) {
  T plain;
  std::memcpy(&plain, bytes.data(), sizeof plain);
  bytes.remove_prefix(sizeof plain);
  return plain;
}
/// The same for a whole number, if that is what stands there.
[[nodiscard]] inline bool take_integer(const char*& bytes, std::int64_t& integer) {
  const auto type = static_cast<unsigned char>(*bytes);
  std::uint16_t half = 0;
  if (type >= kSmall) return integer = type - kSmall, bytes += 1, true;
  if (type == 'h') return std::memcpy(&half, bytes + 1, sizeof half), integer = half, bytes += 1 + sizeof half, true;
  if (type == 'i') return std::memcpy(&integer, bytes + 1, sizeof integer), bytes += 1 + sizeof integer, true;
  return false;
}
/// The same for a whole value.
[[nodiscard]] std::string_view take_value(std::string_view& bytes);
/// The number, if it is a whole one.
[[nodiscard]] inline std::optional<std::int64_t> integer_of(std::string_view bytes) {
  const char* first = bytes.data();
  std::int64_t integer = 0;
  return take_integer(first, integer) ? std::optional(integer) : std::nullopt;
}

/// Some order of values, the same for all lists: whole numbers come first.
[[nodiscard]] bool precedes(std::string_view a, std::string_view b);
/// Puts a list into that order; leaves other values alone.
void sort(std::string& list);

}  // namespace clio::value_bytes
