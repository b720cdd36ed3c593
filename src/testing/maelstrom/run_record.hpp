#pragma once

#include <string>
#include <vector>

#include "src/simulator/run/record.hpp"
#include "src/testing/maelstrom/analysis.hpp"

namespace clio::maelstrom {

/// The record of a run, without its history and figures. `findings` are those of its analysis. The code of one is "PART/KIND".
///
/// If the finding with the code `located` is a violation of lin-kv or of transactions, it is replaced by the same one in the shortest
/// beginning of the history that has it. That costs log(events) times analyze(Depth::findings).
[[nodiscard]] run::RunRecord record_of(const Test& test, const Run& run, const std::vector<Finding>& findings,
                                       const std::string& located = {});

}  // namespace clio::maelstrom
