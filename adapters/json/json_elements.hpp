#pragma once

#include <simdjson.h>

#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/history/value.hpp"

/// Access to JSON as simdjson elements, for readers that build values without an intermediate tree. If a function here returns false, fall
/// back to parse_json(), which either accepts the text or reports the error.
namespace clio::fast_json {

using Element = simdjson::dom::element;
using Member = std::pair<std::string_view, Element>;

/// Parses a text. The elements are valid until this thread next calls parse() or parse_json(). This function does not check Clio's stricter
/// JSON rules; read_value() and read_object() do, so every element must pass through one of them.
[[nodiscard]] bool parse(std::string_view text, Element& root);

/// Converts an element to a value. `depth` is the number of arrays and objects that enclose the element.
[[nodiscard]] bool read_value(Element element, std::size_t depth, Value& value);

/// Builds a JSON object from the fields in `members`, starting at index `first`, and removes those fields from the vector. `depth` is the
/// nesting depth of their values.
[[nodiscard]] bool read_object(std::vector<Member>& members, std::size_t first, std::size_t depth, Value& object);

}  // namespace clio::fast_json
