#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "checker/verdict.hpp"
#include "src/analysis/report/html/trace.hpp"

namespace clio {

/// The few updates whose values a violation is about, and the places where these values appear in the trace.
struct FollowedValues {
  /// A log line or a message that contains a value next to its key.
  struct Carrier {
    std::size_t line = 0;  ///< the line in the trace
    std::string value;
    std::size_t offset = 0;  ///< the offset of the value, in bytes
    std::string excerpt;     ///< the value with its surrounding text
  };

  std::vector<OpId> updates;  ///< the most informative first
  std::string remark;         ///< set if a read returned a value of another key: "6 was appended to k0."
  /// For each value and node, this lists the first message that delivered the value to the node, or the first that was sent if none
  /// arrived. It also lists the node's log lines that contain the value, but at most two lines with the same pattern_hash().
  std::vector<Carrier> carriers;
};

/// Cost: O(n log n) in the history and the trace.
[[nodiscard]] FollowedValues follow_values(const History& history, const Counterexample& counterexample, const Trace& trace);

}  // namespace clio
