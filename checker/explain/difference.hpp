#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "checker/explain/phrases.hpp"
#include "checker/history/value.hpp"

namespace clio {

/// One place where an answer differs from another, as words that follow "got" and "expected": "revision 3" and "4".
struct Difference {
  std::string got;
  std::string expected;  ///< empty if `got` says it all: "no 7", "an extra 7"
};

/// Where two values differ, however long or nested they are. As in scripts, an empty list equals an empty object, and a null member equals
/// a missing one.
[[nodiscard]] std::vector<Difference> differences(const Value& got, const Value& expected);

/// The sum of a list or object of at least two integers; nothing for other values.
[[nodiscard]] std::optional<WideSum> total_of(const Value& value);

}  // namespace clio
