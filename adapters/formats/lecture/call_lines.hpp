#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>

namespace clio::lecture {

/// An operation whose call and answer stand in lines of their own, as in Herlihy and Shavit: "P: x.read()", and later "P: x:4".
/// Herlihy and Wing write the same as "x Read() P" and "x Ok(4) P".
struct CallLine {
  std::string row;          ///< the same in one line: "P: x.read() -> 4"
  std::size_t answered_in;  ///< the line of the answer; 0: there is none
};

/// The operations by the line of their call, and an entry without a row for each answer's line. Empty if no line answers a call.
[[nodiscard]] std::map<std::size_t, CallLine> call_lines(std::string_view text);

}  // namespace clio::lecture
