// Tested by tests/testing/search/subject_test.cpp.
#include "src/testing/saved_runs/replay_command.hpp"

#include "src/testing/record/replay_options.hpp"
#include "src/testing/subjects/command.hpp"
#include "src/testing/subjects/maelstrom_nodes.hpp"

namespace clio {
namespace {

std::string option_if_given(const std::string& option, const std::string& value) { return value.empty() ? "" : " " + option + " " + value; }

/// A scenario file has its own settings and seed.
std::string options_for_record(const TestDescription& test, const std::string& scenario) {
  if (test.is(kProtocol))
    return (scenario.empty() ? options_of(test.of_store()) : "--scenario " + scenario) + (test.simulated() ? "" : " --runtime tcp");
  if (scenario.empty()) return options_of(test, default_scenario(test));
  return options_of(test, test.scenario, "", Seed::left_out) + " --scenario " + scenario;
}

}  // namespace

std::string replay_command(const TestDescription& test, std::uint64_t seed, const std::string& scenario, const std::string& folder,
                           const std::string& record) {
  if (const auto* const command = std::get_if<HistoryCommand>(&test.what))
    return run::filled_in(command->line, seed, folder + "/" + run::CommandSubject(command->line, test.reading).traits().files.history);
  const std::string recording = option_if_given("--record", record);
  if (test.is(kMaelstrom)) {
    const std::string outputs = option_if_given("--shrink-limit 0 --into", folder);
    return run::command_for_seed(test, seed, option_if_given("--scenario", scenario) + outputs + recording);
  }
  const run::RunFiles files;
  std::string command = std::string(run::kClio) + " record " + options_for_record(test, scenario) + recording;
  if (folder.empty()) return command;
  command += " -o " + folder + "/" + files.history;
  if (test.simulated() || test.is(kProtocol)) command += " --trace " + folder + "/" + files.trace;
  if (test.simulated() && !test.is(kProtocol)) command += " --folder " + folder;
  return command;
}

}  // namespace clio
