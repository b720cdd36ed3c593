#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "checker/verdict.hpp"
#include "src/analysis/report/html/trace.hpp"

namespace clio {

/// The few updates whose values a violation is about, and where the trace shows these values.
struct FollowedValues {
  /// A log line or a message that has a value beside its key.
  struct Carrier {
    std::size_t line = 0;  ///< of the trace
    std::string value;
    std::size_t offset = 0;  ///< of the value, in bytes
    std::string excerpt;     ///< the value with what stands around it
  };

  std::vector<OpId> updates;  ///< the most telling first
  std::string remark;         ///< if a read has a value of another key: "6 was appended to k0."
  /// For each value and node: the first message that reached the node with it, or else the first that was sent there, and the node's first
  /// two log lines of each pattern.
  std::vector<Carrier> carriers;
};

/// Cost: O(n log n) in the history and the trace.
[[nodiscard]] FollowedValues follow_values(const History& history, const Counterexample& counterexample, const Trace& trace);

}  // namespace clio
