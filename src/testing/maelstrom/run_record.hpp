#pragma once

#include <string>
#include <vector>

#include "src/simulator/run/record.hpp"
#include "src/testing/maelstrom/analysis.hpp"

namespace clio::maelstrom {

/// Converts a run to a RunRecord, without the history and the statistics. `findings` come from analyze(). In the record, each finding has
/// the code "PART/KIND", built from its fields `part` and `kind`.
///
/// To find out when a finding first occurred, pass its code as `located`. The function then searches for the shortest prefix of the history
/// that has this finding, and reports the finding as it appears in that prefix. The search works only for violations in lin-kv and in the
/// transaction workloads, and takes O(log(events)) calls of analyze(Depth::findings).
[[nodiscard]] run::RunRecord record_of(const Test& test, const Run& run, const std::vector<Finding>& findings,
                                       const std::string& located = {});

}  // namespace clio::maelstrom
