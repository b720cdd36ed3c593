#pragma once

#include <string>
#include <vector>

#include "src/simulator/run/record.hpp"
#include "src/testing/maelstrom/analysis.hpp"

namespace clio::maelstrom {

/// Converts a run to a RunRecord, without the history and the statistics. `findings` come from analyze(). In the record, each finding has
/// the code "PART/KIND".
///
/// If `located` is the code of a finding, this function searches for the shortest prefix of the history that still has that finding, and
/// takes the finding's operations and time from that prefix. This works only for violations in lin-kv and in the transaction workloads. The
/// search takes O(log(events)) calls of analyze(Depth::findings).
[[nodiscard]] run::RunRecord record_of(const Test& test, const Run& run, const std::vector<Finding>& findings,
                                       const std::string& located = {});

}  // namespace clio::maelstrom
