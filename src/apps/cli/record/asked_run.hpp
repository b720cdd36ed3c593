#pragma once

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/record/record_request.hpp"
#include "src/testing/record/description_rules.hpp"
#include "src/testing/record/scenario_file.hpp"

namespace clio {

/// The run that the user asked `clio record` to execute. Settings generated from the seed are already filled in (see Job::test).
struct AskedRun : Job {
  ScenarioStory story = {};                            ///< the name and the expected results from the scenario file
  std::optional<std::vector<store::Step>> steps = {};  ///< set only for a step-by-step run
  run::Scenario usual = {};                            ///< the settings before the command line changed them
  std::vector<std::string> warnings = {};              ///< warnings that an option has no effect on this run
  std::vector<Warning> remarks = {};                   ///< warnings that arose while `--faults swarm` generated its random faults
  std::string job_file = {};                           ///< the file passed with --job (see run_of_job()); otherwise empty
};

[[nodiscard]] Spelling spelling_of_options();
/// Applies the value of the setting's option. Throws UsageError if it is invalid.
void set_option(TestDescription& test, const Setting& setting, const std::string& value);

/// Builds the run from the command line. Throws UsageError for options that contradict each other.
[[nodiscard]] AskedRun asked_run(const RecordRequest& request);
/// Reads the run from a job file, in which another Clio process describes the run that it wants executed. Throws UsageError.
[[nodiscard]] AskedRun run_of_job(const std::string& file);

/// Records a run in which external client programs execute the operations. Passwords in the programs' command lines are passed on to the
/// programs, but never appear in Clio's messages or files.
[[nodiscard]] ExitStatus record_clients(AskedRun asked, Console& console);

}  // namespace clio
