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

/// Parses a text. The elements are valid until this thread next calls parse() or parse_json(). Pass every element to read_value() or
/// read_object(), because only they detect the JSON that Clio rejects, such as duplicate field names and very deep nesting.
[[nodiscard]] bool parse(std::string_view text, Element& root);

/// Converts an element to a value. `depth` is the number of arrays and objects that enclose the element.
[[nodiscard]] bool read_value(Element element, std::size_t depth, Value& value);

/// Builds a JSON object from `members[first]` and all later fields, and pops them off `members`, which serves as a stack. `depth` is the
/// nesting depth of the fields' values.
[[nodiscard]] bool read_object(std::vector<Member>& members, std::size_t first, std::size_t depth, Value& object);

}  // namespace clio::fast_json
