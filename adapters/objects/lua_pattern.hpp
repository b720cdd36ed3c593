#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace clio::lua {

/// A call of string.find, match, gmatch or gsub.
struct PatternSearch {
  std::string_view subject, pattern;
  std::size_t start = 0;      ///< the offset in `subject` at which the search starts
  std::uint64_t matches = 1;  ///< the search stops after this many matches
  bool anchors = true;        ///< a leading ^ is an anchor; false only for gmatch
  bool plain = false;         ///< the pattern is literal text, without special characters
  /// The number of escapes, such as %1, in gsub's replacement string. They add to the cost, because Lua expands each one at every match.
  /// The memory limit does not bound that work, since an escape may expand to an empty string.
  std::uint64_t escapes = 0;
};

/// Estimates how many character comparisons Lua needs for this search. Stops counting soon after the count exceeds `limit`, or at the point
/// where Lua would raise an error.
[[nodiscard]] std::uint64_t rounds_of(const PatternSearch& search, std::uint64_t limit);

}  // namespace clio::lua
