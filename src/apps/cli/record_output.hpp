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

// What all kinds of `clio record` write and print alike.

/// "190 ok, 3 failed, 15 unknown".
[[nodiscard]] std::string statuses_text(std::size_t ok, std::size_t failed, std::size_t unknown);
[[nodiscard]] std::string statuses_of(const store::RunResult& run);
/// Throws UsageError if the journal of a run that did not end lies beside `out`.
void refuse_old_journal(const std::string& out);
/// The journal of the history that goes to `out`. Throws UsageError if it cannot be made, or would hide an older one.
[[nodiscard]] std::unique_ptr<Journal> journal_for(const std::string& out, const std::string& name, const std::string& about,
                                                   Journal::Initial initial = {}, const std::string& object = {},
                                                   Journal::Clock clock = {});

/// Throws UsageError if a scenario's plan and faults depend on the setting.
void refuse_change_of_scenario(std::string_view setting);

/// How a run went, apart from its history.
struct RunOutcome {
  bool intact = true;  ///< no invariant of the included store broke; no other server ended by itself
  bool available = true;
  bool of_servers = false;
  bool only_asserts = false;  ///< servers are not intact, but none has ended
};
/// Prints what came out beside what the scenario expects.
[[nodiscard]] ExitStatus compare_with(const ScenarioStory& scenario, RunOutcome outcome, const History& history, std::ostream& out);

/// Writes the file of --tested, with the gaps for all models.
void write_coverage(run::Coverage coverage, const History& history, OutputFile& file);

}  // namespace clio
