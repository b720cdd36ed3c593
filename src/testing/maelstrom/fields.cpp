#include "src/testing/maelstrom/fields.hpp"

#include <algorithm>
#include <charconv>
#include <ranges>

#include "base/json/json_cursor.hpp"

namespace clio::maelstrom {

Result<Fields, std::string> Fields::of(std::string_view text) {
  JsonCursor cursor(text);
  Fields fields;
  if (!cursor.take('{')) return Unexpected(cursor.wrong("'{'").message);
  if (!cursor.take('}')) {
    do {
      if (cursor.next() != '"') return Unexpected(cursor.wrong("a name in double quotes").message);
      std::optional<std::string> name = cursor.string();
      if (!name) return Unexpected(cursor.fault().message);
      if (!cursor.take(':')) return Unexpected(cursor.wrong("':'").message);
      const JsonCursor::Place begin = cursor.place();
      if (!cursor.skip_value()) return Unexpected(cursor.fault().message);
      fields.all_.push_back({std::move(*name), cursor.since(begin)});
    } while (cursor.take(','));
    if (!cursor.take('}')) return Unexpected(cursor.wrong("',' or '}'").message);
  }
  if (!cursor.at_end()) return Unexpected(cursor.wrong("the end of the line").message);
  return fields;
}

std::optional<std::string_view> Fields::text(std::string_view name) const {
  const auto found = std::ranges::find_if(std::views::reverse(all_), [&](const Field& field) { return field.name == name; });
  return found == all_.rend() ? std::nullopt : std::optional(found->value);
}

std::optional<std::string> Fields::string(std::string_view name) const {
  const std::string_view value = text(name).value_or("");
  return value.starts_with('"') ? JsonCursor(value).string() : std::nullopt;
}

std::optional<std::int64_t> Fields::integer(std::string_view name) const { return integer_of(text(name).value_or("")); }

bool is_integer(std::string_view json) { return !json.empty() && json.find_first_not_of("-0123456789") == std::string_view::npos; }

std::optional<std::int64_t> integer_of(std::string_view json) {
  std::int64_t value = 0;
  const bool fits = is_integer(json) && std::from_chars(json.data(), json.data() + json.size(), value).ec == std::errc();
  return fits ? std::optional(value) : std::nullopt;
}

std::map<std::string, std::string_view> members_of(std::string_view json) {
  std::map<std::string, std::string_view> members;
  if (const Result<Fields, std::string> fields = Fields::of(json)) {
    for (const Fields::Field& field : fields->all()) members[field.name] = field.value;
  }
  return members;
}

std::vector<std::string_view> items_of(std::string_view json) {
  JsonCursor cursor(json);
  std::vector<std::string_view> items;
  for (bool more = cursor.take('[') && cursor.next() != ']'; more; more = cursor.take(',')) {
    const JsonCursor::Place begin = cursor.place();
    cursor.skip_value();
    items.push_back(cursor.since(begin));
  }
  return items;
}

std::string string_literal(std::string_view text) { return Value(std::string(text)).to_json(); }

}  // namespace clio::maelstrom
