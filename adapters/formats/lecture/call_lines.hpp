#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>

namespace clio::lecture {

/// An operation whose call and response are on separate lines, as in Herlihy and Shavit: "P: x.read()", and later "P: x:4".
/// Herlihy and Wing write the same as "x Read() P" and "x Ok(4) P".
struct CallLine {
  std::string row;          ///< the operation rewritten as one line: "P: x.read() -> 4"
  std::size_t answered_in;  ///< the line of the response, or 0 if there is none
};

/// Pairs the call lines with their response lines. The map is keyed by line number. A call line maps to its operation, and a response line
/// maps to a CallLine with an empty `row`. The map is empty if the text has no response line.
[[nodiscard]] std::map<std::size_t, CallLine> call_lines(std::string_view text);

}  // namespace clio::lecture
