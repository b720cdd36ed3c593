// Tested by tests/maelstrom/command_test.cpp.
#include "src/cli/maelstrom_replay.hpp"

#include <algorithm>
#include <system_error>

#include "adapters/text/shell_word.hpp"
#include "checker/platform/platform.hpp"
#include "src/maelstrom/store_folder.hpp"
#include "src/text/secrets.hpp"
#include "src/text/words.hpp"

namespace clio::maelstrom::cli {
namespace {

constexpr std::size_t kScenarioLinesMax = 12;

/// What follows the program's name. `scenario` is quoted already.
std::string replay_arguments(const Request& request, const Test& test, const std::string& scenario) {
  std::string text = "maelstrom test";
  for (const std::string& word : options_of(test)) text += " " + shell_quoted(word);
  if (!scenario.empty()) text += " --scenario " + scenario;
  if (request.store != kUsualStore) text += " --store " + shell_quoted(request.store.string());
  if (!test.arguments.empty()) text += " --";
  for (const std::string& word : test.arguments) text += " " + shell_quoted(word);
  return text;
}

std::string scenario_second(Micros at) { return decimals(static_cast<double>(at) / kSecond, 3) + " s"; }

}  // namespace

std::string replay_command(const Request& request, const Test& test, const std::filesystem::path& scenario) {
  return Secrets("clio " + replay_arguments(request, test, scenario.empty() ? "" : shell_quoted(scenario.string()))).command();
}

void write_repro_script(const Request& request, const Test& test, const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  std::error_code error;
  const auto replay = [&](const std::string& scenario) { return Secrets(replay_arguments(request, test, scenario)); };
  const Secrets whole = replay(test.scenario ? "\"$here\"/scenario.json" : "");
  const bool shrunk = fs::exists(folder / "smallest", error);

  std::string script = "#!/bin/sh\n# Runs seed " + std::to_string(test.seed) + " again.";
  script += shrunk ? " \"repro.sh smallest\" replays the smallest run that fails like it.\n" : "\n";
  script += "# CLIO names another clio, and CLIO_PROJECT another working folder.\n";
  if (!whole.empty()) script += "echo 'This script holds no password: put it in place of *** and remove this line.' >&2; exit 254\n";
  script += "clio=" + shell_quoted(platform::own_program().string()) + "\n";
  script += "project=" + shell_quoted(fs::current_path(error).string()) + "\n";
  if (shrunk || test.scenario) script += "here=$(CDPATH='' cd -- \"$(dirname -- \"$0\")\" && pwd -P) || exit 254\n";
  script += "cd \"${CLIO_PROJECT:-$project}\" || exit 254\n";
  const std::string exec = "exec \"${CLIO:-$clio}\" ";
  if (shrunk) script += "if [ \"$1\" = smallest ]; then\n  " + exec + replay("\"$here\"/smallest/scenario.json").command() + "\nfi\n";
  write_stored(folder / "repro.sh", script + exec + whole.command() + "\n");
  fs::permissions(folder / "repro.sh", fs::perms::owner_exec | fs::perms::group_exec | fs::perms::others_exec, fs::perm_options::add,
                  error);
}

std::string scenario_lines(const Scenario& scenario, const Test& test) {
  std::vector<std::pair<Micros, std::string>> events;
  events.reserve(scenario.faults.size() + scenario.operations.size());
  for (const Fault& fault : scenario.faults) {
    // A fault that reaches the duration lasts until the last operation has completed.
    const std::string end = fault.until < scenario.duration ? scenario_second(fault.until) : "the last operation ends";
    events.emplace_back(fault.at, text_of(fault, test) + ", until " + end);
  }
  for (const Planned& operation : scenario.operations) {
    const std::string& node = test.nodes[operation.worker % test.nodes.size()];
    const std::string value = operation.value.is_null() ? "" : " " + operation.value.to_json();
    events.emplace_back(operation.at, "worker " + std::to_string(operation.worker) + " asks " + node + ": " + operation.f + value);
  }
  std::stable_sort(events.begin(), events.end(), [](const auto& a, const auto& b) { return a.first < b.first; });

  const std::size_t shown = std::min(events.size(), kScenarioLinesMax);
  std::string text;
  for (std::size_t i = 0; i < shown; ++i) {
    const std::string second = scenario_second(events[i].first);
    text += std::string(2 + scenario_second(events[shown - 1].first).size() - second.size(), ' ') + second + "  " + events[i].second + "\n";
  }
  return shown == events.size() ? text : text + "  and " + std::to_string(events.size() - shown) + " more\n";
}

}  // namespace clio::maelstrom::cli
