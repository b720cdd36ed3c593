#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace clio::lua {

/// A call of string.find, match, gmatch or gsub.
struct PatternSearch {
  std::string_view subject, pattern;
  std::size_t start = 0;      ///< offset in the subject
  std::uint64_t matches = 1;  ///< the search ends after so many
  bool anchors = true;        ///< a ^ in front is an anchor, as in all but gmatch
  bool plain = false;         ///< the pattern is an ordinary string
  std::uint64_t escapes = 0;  ///< how many % gsub goes through for each match; they may stand for nothing, so memory does not bound them
};

/// About how many characters Lua compares in this search. Counting stops soon after `limit`, and where Lua would raise an error.
[[nodiscard]] std::uint64_t rounds_of(const PatternSearch& search, std::uint64_t limit);

}  // namespace clio::lua
