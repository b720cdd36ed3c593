#pragma once

#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "checker/history/value.hpp"

/// A byte encoding of values that makes comparison cheap: equal values have equal bytes. As in Lua, an empty object is encoded as an empty
/// list, and an object with the fields 1 .. n as a list of n elements.
///
/// Each value starts with a tag byte, and most tags are followed by a payload. An integer uses the shortest form that fits.
///
/// - 0x80 to 0xff: the integers 0 to 127
/// - 'h', two bytes: an integer
/// - 'i', eight bytes: an integer
/// - 'u', eight bytes: an integer above 2^63 - 1
/// - 'd', a double: any other number
/// - 's', length, bytes: a string
/// - 'n' or 't' or 'f': null, true or false
/// - '{', `Sizes`, contents: a list or an object. An object's fields are sorted by name, and each name is followed by its value.
/// - '(', `Sizes`, contents: a Lua table that JSON cannot express, because it has both elements and fields, or keys that are not strings
/// - '&', `Sizes`, contents: the first occurrence of a table that appears several times in a state
/// - 'r', the offset of an earlier '&': a later occurrence of that table
namespace clio::value_bytes {

constexpr unsigned char kSmall = 0x80;  ///< a byte with this bit set encodes an integer below 0x80

struct Sizes {
  std::uint32_t list = 0, others = 0;  ///< a table's numbers of list elements and of other fields
};

void write(const Value& value, std::string& out);
void write_integer(std::int64_t integer, std::string& out);
void write_number(double number, std::string& out);
void write_text(std::string_view text, std::string& out);

/// The maximum number of bytes written by any put function below. This excludes the contents of a string or table.
constexpr std::size_t kHeadBytesMax = 9;
/// Like the other put functions, writes to the buffer at `out` and returns the new end.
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

/// Decodes a value for display. All keys of tables become field names.
[[nodiscard]] Value value_of(std::string_view bytes);

template <class T>
[[nodiscard]] T take(std::string_view& bytes) {
  T plain;
  std::memcpy(&plain, bytes.data(), sizeof plain);
  bytes.remove_prefix(sizeof plain);
  return plain;
}
/// If `bytes` starts with an integer, stores it in `integer`, advances `bytes` and returns true.
[[nodiscard]] inline bool take_integer(const char*& bytes, std::int64_t& integer) {
  const auto type = static_cast<unsigned char>(*bytes);
  std::uint16_t half = 0;
  if (type >= kSmall) return integer = type - kSmall, bytes += 1, true;
  if (type == 'h') return std::memcpy(&half, bytes + 1, sizeof half), integer = half, bytes += 1 + sizeof half, true;
  if (type == 'i') return std::memcpy(&integer, bytes + 1, sizeof integer), bytes += 1 + sizeof integer, true;
  return false;
}
/// Removes one complete value from the front of `bytes` and returns its encoding.
[[nodiscard]] std::string_view take_value(std::string_view& bytes);
[[nodiscard]] inline std::optional<std::int64_t> integer_of(std::string_view bytes) {
  const char* first = bytes.data();
  std::int64_t integer = 0;
  return take_integer(first, integer) ? std::optional(integer) : std::nullopt;
}

/// An arbitrary but fixed order of encoded values, in which integers come first.
[[nodiscard]] bool precedes(std::string_view a, std::string_view b);
/// Sorts an encoded list by precedes(). Other values are left unchanged.
void sort(std::string& list);

}  // namespace clio::value_bytes
