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

/// Returns the operations, keyed by the line number of their calls. The line number of each response is also a key; its CallLine has an
/// empty `row`. Returns an empty map if the text has no response line.
[[nodiscard]] std::map<std::size_t, CallLine> call_lines(std::string_view text);

}  // namespace clio::lecture
