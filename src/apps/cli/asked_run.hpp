#pragma once

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/record_request.hpp"
#include "src/testing/record/scenario_file.hpp"

namespace clio {

/// The run that `clio record` is to make. Its test has all settings, also those that its seed draws.
struct AskedRun : Order {
  ScenarioStory story = {};                            ///< of the scenario file
  std::optional<std::vector<store::Step>> steps = {};  ///< of a run by hand
  run::Scenario usual = {};                            ///< the settings before the command line changed them
  std::vector<std::string> warnings = {};              ///< about options that have no effect
  std::vector<Warning> remarks = {};                   ///< of its swarm
  std::string order_file = {};                         ///< empty if a person has asked
};

/// Throws UsageError for options that make no sense together.
[[nodiscard]] AskedRun asked_run(const RecordRequest& request);
/// The run that another Clio has ordered. Throws UsageError.
[[nodiscard]] AskedRun ordered_run(const std::string& file);

/// Records a run with client programs. Passwords in the commands reach the programs, and no message or file of Clio's.
[[nodiscard]] ExitStatus record_clients(AskedRun asked, Console& console);

}  // namespace clio
