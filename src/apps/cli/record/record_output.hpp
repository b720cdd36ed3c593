#pragma once

#include <cstddef>
#include <iosfwd>
#include <memory>
#include <string>

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/output/output_file.hpp"
#include "src/simulator/clients/journal.hpp"
#include "src/simulator/run/coverage.hpp"
#include "src/testing/record/scenario_file.hpp"

namespace clio {

// The functions in this file produce the output that all kinds of `clio record` runs have in common.

/// Returns a text such as "190 ok, 3 failed, 15 unknown".
[[nodiscard]] std::string statuses_text(std::size_t ok, std::size_t failed, std::size_t unknown);
[[nodiscard]] std::string statuses_of(const store::RunResult& run);
/// Throws UsageError if an unfinished run has left its journal behind. The journal, OUT.rec, is the temporary file in which a run records
/// its operations before it writes the history file `out`.
void refuse_old_journal(const std::string& out);
/// Creates the journal for the history file `out`. Throws UsageError if it cannot be created, or if an older journal exists.
[[nodiscard]] std::unique_ptr<Journal> journal_for(const std::string& out, const std::string& name, const std::string& about,
                                                   Journal::Initial initial = {}, const std::string& object = {},
                                                   Journal::Clock clock = {});

/// Call this for each setting that the command line overrides in a scenario. Throws UsageError for protocol, nodes, clients and keys,
/// because the scenario's operations and faults depend on these settings.
void refuse_change_of_scenario(std::string_view setting);

/// The outcome of a run, apart from its history.
struct RunOutcome {
  bool intact = true;  ///< false if an invariant, assertion or final check failed, or a server exited unexpectedly
  bool available = true;
  bool of_servers = false;
  bool only_asserts = false;  ///< true if an assertion or final check failed, but no server exited
};
/// Prints the results of the run, and whether each matches the scenario's expectation. A mismatch makes the exit status `violated`.
[[nodiscard]] ExitStatus compare_with(const ScenarioStory& scenario, RunOutcome outcome, const History& history, std::ostream& out);

/// Writes the file for --tested, which describes what the run tested. The file also lists the reasons why the history may be too weak to
/// test a model, for example that no read returned a value (adapters/lint/gaps.hpp).
void write_coverage(run::Coverage coverage, const History& history, OutputFile& file);

}  // namespace clio
