#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "src/simulator/run/record.hpp"
#include "src/testing/maelstrom/run.hpp"

namespace clio::maelstrom {

/// Rebuilds a RunRecord from a run directory that Clio wrote. `invoked` and `schedule` stay empty. The run is not checked again; its
/// findings are read from results.json. `staleness` is the bound for the bounded-staleness model, in the syntax of duration_of(), or empty.
[[nodiscard]] run::RunRecord stored_record(const std::filesystem::path& folder, const std::string& staleness);

/// Returns the node that received an operation of the run's history. `invoked` is Run::invoked.
[[nodiscard]] run::Contacts contacts_of(const Test& test, const std::vector<run::Invoked>& invoked, const History& history, OpId op);

/// Computes the coverage of a run that has just been executed.
[[nodiscard]] run::Coverage coverage_of(const Test& test, const Run& run);

}  // namespace clio::maelstrom
