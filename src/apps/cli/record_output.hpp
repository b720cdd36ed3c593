#pragma once

#include <cstddef>
#include <iosfwd>
#include <memory>
#include <string>

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/output_file.hpp"
#include "src/simulator/clients/journal.hpp"
#include "src/simulator/run/coverage.hpp"
#include "src/testing/record/scenario_file.hpp"

namespace clio {

// Output that is common to all kinds of `clio record` runs.

/// Returns a text such as "190 ok, 3 failed, 15 unknown".
[[nodiscard]] std::string statuses_text(std::size_t ok, std::size_t failed, std::size_t unknown);
[[nodiscard]] std::string statuses_of(const store::RunResult& run);
/// Throws UsageError if an unfinished run has left its journal (OUT.rec, the recording in progress) next to the history file `out`.
void refuse_old_journal(const std::string& out);
/// Creates the journal for the history file `out`. Throws UsageError if it cannot be created, or if an older journal exists.
[[nodiscard]] std::unique_ptr<Journal> journal_for(const std::string& out, const std::string& name, const std::string& about,
                                                   Journal::Initial initial = {}, const std::string& object = {},
                                                   Journal::Clock clock = {});

/// Throws UsageError if the operations and faults listed in a scenario depend on `setting`, which therefore must not be changed.
void refuse_change_of_scenario(std::string_view setting);

/// The outcome of a run, apart from its history.
struct RunOutcome {
  bool intact = true;  ///< false if an invariant, assertion or final check failed, or a server exited unexpectedly
  bool available = true;
  bool of_servers = false;
  bool only_asserts = false;  ///< true if an assertion or final check failed, but no server exited
};
/// Prints the results of the run, and whether each matches the scenario's expectation.
[[nodiscard]] ExitStatus compare_with(const ScenarioStory& scenario, RunOutcome outcome, const History& history, std::ostream& out);

/// Writes the file for --tested, which describes what the run tested. The file includes what the history lacks for a meaningful check of
/// each model (adapters/gaps.hpp).
void write_coverage(run::Coverage coverage, const History& history, OutputFile& file);

}  // namespace clio
