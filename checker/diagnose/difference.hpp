#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "checker/history/value.hpp"
#include "checker/wording/phrases.hpp"

namespace clio {

/// One difference between an actual and an expected result. In "got revision 3; expected 4", `got` is "revision 3" and `expected` is "4".
struct Difference {
  std::string got;
  std::string expected;  ///< empty if `got` describes the whole difference: "no 7", "an extra 7"
};

/// Lists the differences between two values of any length or depth. As in Lua scripts, an empty list equals an empty object, and a null
/// field equals a missing field.
[[nodiscard]] std::vector<Difference> differences(const Value& got, const Value& expected);

/// If `value` is a list or object of two or more integers, returns their sum. Otherwise returns nullopt.
[[nodiscard]] std::optional<WideSum> total_of(const Value& value);

}  // namespace clio
