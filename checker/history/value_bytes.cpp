#include "checker/history/value_bytes.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <utility>
#include <vector>

namespace clio::value_bytes {
namespace {

template <class T>
void append(char type, const T& plain, std::string& out) {
  std::array<char, kHeadBytesMax> bytes;
  out.append(bytes.data(), static_cast<std::size_t>(put(type, plain, bytes.data()) - bytes.data()));
}

bool has_names_of_a_list(const Value& object, std::size_t size) {
  for (std::size_t i = 1; i <= size; ++i) {
    if (object.member(std::to_string(i)) == nullptr) return false;
  }
  return true;
}

Value taken(std::string_view& bytes) {
  if (const std::optional<std::int64_t> integer = integer_of(bytes)) return static_cast<void>(take_value(bytes)), *integer;
  const char type = take<char>(bytes);
  switch (type) {
    case 'n': return {};
    case 't':
    case 'f': return type == 't';
    case 'd': return take<double>(bytes);
    case 'u': return take<std::uint64_t>(bytes);
    case 'r': return static_cast<void>(take<std::uint32_t>(bytes)), "(the same table again)";
    case 's': {
      const auto size = take<std::uint32_t>(bytes);
      std::string text(bytes.substr(0, size));
      bytes.remove_prefix(size);
      return text;
    }
    default: break;
  }
  const auto sizes = take<Sizes>(bytes);
  Value::Array list;
  for (std::uint32_t i = 0; i < sizes.list; ++i) list.push_back(taken(bytes));
  if (sizes.others == 0) return list;
  Value::Members members;
  for (Value& element : list) members.emplace_back(std::to_string(members.size() + 1), std::move(element));
  for (std::uint32_t i = 0; i < sizes.others; ++i) {
    const Value key = taken(bytes);
    members.emplace_back(key.as_string() != nullptr ? *key.as_string() : key.to_json(), taken(bytes));
  }
  return Value::object(std::move(members));
}

}  // namespace

void write_integer(std::int64_t integer, std::string& out) {
  std::array<char, kHeadBytesMax> bytes;
  for (const char byte : std::span(bytes.data(), put_integer(integer, bytes.data()))) out += byte;
}

void write_number(double number, std::string& out) { append('d', number, out); }

void write_text(std::string_view text, std::string& out) {
  append('s', static_cast<std::uint32_t>(text.size()), out);
  out += text;
}

void write(const Value& value, std::string& out) {
  if (const std::int64_t* const integer = value.as_int()) return write_integer(*integer, out);
  if (const std::string* const text = value.as_string()) return write_text(*text, out);
  if (const double* const number = std::get_if<double>(&value.data())) return write_number(*number, out);
  if (const std::uint64_t* const large = std::get_if<std::uint64_t>(&value.data())) return append('u', *large, out);
  const Value::Array* const items = std::get_if<Value::Array>(&value.data());
  if (items == nullptr) {
    out += value.as_bool() == nullptr ? 'n' : *value.as_bool() ? 't' : 'f';
    return;
  }
  const std::size_t size = value.is_object() ? items->size() / 2 : items->size();
  const bool list = !value.is_object() || has_names_of_a_list(value, size);
  const auto count = static_cast<std::uint32_t>(size);
  append('{', list ? Sizes{count, 0} : Sizes{0, count}, out);
  if (list && value.is_object()) {
    for (std::size_t i = 1; i <= size; ++i) write(*value.member(std::to_string(i)), out);
  } else {
    for (const Value& item : *items) write(item, out);
  }
}

Value value_of(std::string_view bytes) { return taken(bytes); }

std::string_view take_value(std::string_view& bytes) {
  const std::string_view all = bytes;
  for (std::uint64_t left = 1; left != 0; --left) {
    const char type = bytes.front();
    bytes.remove_prefix(1);
    if (type == 'h') {
      bytes.remove_prefix(2);
    } else if (type == 'i' || type == 'd' || type == 'u') {
      bytes.remove_prefix(8);
    } else if (type == 'r') {
      bytes.remove_prefix(4);
    } else if (type == 's') {
      bytes.remove_prefix(take<std::uint32_t>(bytes));
    } else if (type == '{' || type == '(' || type == '&') {
      const auto sizes = take<Sizes>(bytes);
      left += sizes.list + 2 * std::uint64_t{sizes.others};
    }
  }
  return all.substr(0, all.size() - bytes.size());
}

bool precedes(std::string_view a, std::string_view b) {
  const std::optional<std::int64_t> number = integer_of(a), other = integer_of(b);
  return number && other ? *number < *other : number.has_value() != other.has_value() ? number.has_value() : a < b;
}

void sort(std::string& list) {
  if (list.front() != '{') return;
  std::string_view rest = list;
  rest.remove_prefix(1);
  const auto sizes = take<Sizes>(rest);
  if (sizes.others != 0) return;
  char* const elements = list.data() + 1 + sizeof sizes;
  std::vector<std::int64_t> numbers(sizes.list);  // lighter to move than texts
  const char* next = elements;
  if (std::ranges::all_of(numbers, [&](std::int64_t& number) { return take_integer(next, number); })) {
    if (std::ranges::is_sorted(numbers)) return;
    std::ranges::sort(numbers);
    char* out = elements;
    for (const std::int64_t number : numbers) out = put_integer(number, out);
    return;
  }
  std::vector<std::string_view> items;
  while (!rest.empty()) items.push_back(take_value(rest));
  std::ranges::sort(items, precedes);
  std::string sorted(list.data(), elements);
  for (const std::string_view item : items) sorted += item;
  list = std::move(sorted);
}

}  // namespace clio::value_bytes
