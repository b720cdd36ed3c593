#include "src/maelstrom/fields.hpp"

#include <algorithm>

#include "adapters/json/json_cursor.hpp"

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
  const auto found = std::find_if(all_.rbegin(), all_.rend(), [&](const Field& field) { return field.name == name; });
  return found == all_.rend() ? std::nullopt : std::optional(found->value);
}

std::optional<std::string> Fields::string(std::string_view name) const {
  const std::string_view value = text(name).value_or("");
  return value.starts_with('"') ? JsonCursor(value).string() : std::nullopt;
}

std::optional<std::int64_t> Fields::integer(std::string_view name) const {
  const std::optional<Value> value = JsonCursor(text(name).value_or("")).integer();
  return value && value->as_int() != nullptr ? std::optional(*value->as_int()) : std::nullopt;
}

}  // namespace clio::maelstrom
