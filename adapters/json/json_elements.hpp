#pragma once

#include <simdjson.h>

#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/history/value.hpp"

/// General JSON as simdjson's elements, for Clio's own readers that make values without a tree in between. What is false here is left to
/// parse_json(), which takes it or words the fault.
namespace clio::fast_json {

using Element = simdjson::dom::element;
using Member = std::pair<std::string_view, Element>;

/// Parses a text. The elements last until this thread parses the next one, also with parse_json(). The text is JSON by Clio's rules only
/// once every element has passed one of the functions below.
[[nodiscard]] bool parse(std::string_view text, Element& root);

/// `depth`: how many arrays and objects are around the element.
[[nodiscard]] bool read_value(Element element, std::size_t depth, Value& value);

/// Makes an object of the members from `first` on, which have this depth, and removes them.
[[nodiscard]] bool read_object(std::vector<Member>& members, std::size_t first, std::size_t depth, Value& object);

}  // namespace clio::fast_json
