#pragma once

#include <string>
#include <string_view>

namespace clio::maelstrom {

/// A text that two JSON values share exactly if Maelstrom takes them for equal. Members may come in any order and integers have any size.
/// 1, 1.0 and "1" are three values. Precondition: `json` is one JSON value, as Fields gives it.
[[nodiscard]] std::string canonical_json(std::string_view json);

[[nodiscard]] inline bool equal_json(std::string_view a, std::string_view b) { return a == b || canonical_json(a) == canonical_json(b); }

}  // namespace clio::maelstrom
