#pragma once

#include <string>
#include <string_view>

namespace clio::maelstrom {

/// Returns a canonical form of a JSON value. Two values have the same form if and only if Maelstrom treats them as equal. The order of
/// fields does not matter, and integers may have any size. 1, 1.0 and "1" are all different. Precondition: `json` is one JSON value, such
/// as a value from Fields.
[[nodiscard]] std::string canonical_json(std::string_view json);

[[nodiscard]] inline bool equal_json(std::string_view a, std::string_view b) { return a == b || canonical_json(a) == canonical_json(b); }

}  // namespace clio::maelstrom
