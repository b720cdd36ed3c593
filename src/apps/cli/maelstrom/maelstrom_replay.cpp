// Tested by tests/testing/maelstrom/command_test.cpp.
#include "src/apps/cli/maelstrom/maelstrom_replay.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/text/shell_word.hpp"
#include "src/analysis/report/commit.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/secrets.hpp"
#include "src/support/text/words.hpp"
#include "src/testing/maelstrom/run.hpp"
#include "src/testing/maelstrom/store_folder.hpp"

namespace clio::maelstrom::cli {
namespace {

constexpr std::size_t kScenarioLinesMax = 12;

std::string quoted_words(const std::vector<std::string>& words) {
  return joined(words, " ", [](const std::string& word) { return shell_quoted(word); });
}

/// What ends a command line of the request.
std::string store_and_arguments(const Request& request) {
  return (request.store == kUsualStore ? "" : " --store " + shell_quoted(request.store.string())) +
         (request.test.arguments.empty() ? "" : " -- " + quoted_words(request.test.arguments));
}

std::string scenario_second(Micros at) { return decimals(static_cast<double>(at) / kSecond, 3) + " s"; }

}  // namespace

std::string options_for_any_seed(const Request& request) {
  Test test = request.test;
  test.runtime = Test().runtime;
  std::vector<std::string> words = options_of(test);
  words.resize(words.size() - 2);  // the seed comes last
  return quoted_words(words) + store_and_arguments(request);
}

void store_meta(std::uint64_t seed, const std::filesystem::path& folder) {
  const nlohmann::ordered_json meta{
      {"case", "nodes"}, {"seed", seed}, {"source", "maelstrom"}, {"simulated_servers", true}, {"program", version_and_commit()}};
  write_stored(folder / "meta.json", meta.dump(2) + "\n");
}

std::string replay_command(const Request& request, const Test& test, const std::filesystem::path& scenario) {
  const std::string file = scenario.empty() ? "" : " --scenario " + shell_quoted(scenario.string());
  return Secrets("clio maelstrom test " + quoted_words(options_of(test)) + file + store_and_arguments(request)).command();
}

std::string scenario_lines(const Scenario& scenario, const Test& test) {
  std::vector<std::pair<Micros, std::string>> events;
  events.reserve(scenario.schedule->size() + scenario.plan->size());
  for (const Fault& fault : *scenario.schedule) {
    // A fault that reaches the duration lasts until the last operation has completed.
    const std::string end = fault.until < scenario.duration ? scenario_second(fault.until) : "the last operation ends";
    events.emplace_back(fault.at, text_of(fault, test) + ", until " + end);
  }
  for (const Call& call : *scenario.plan) {
    const Invocation operation = invocation_of(call);
    const std::string& node = test.nodes[test.node_of(operation)];
    const std::string value = operation.value.is_null() ? "" : " " + operation.value.to_json();
    events.emplace_back(call.at, "worker " + std::to_string(operation.worker) + " sends to " + node + ": " + operation.f + value);
  }
  std::ranges::stable_sort(events, [](const auto& a, const auto& b) { return a.first < b.first; });

  const std::size_t shown = std::min(events.size(), kScenarioLinesMax);
  std::string text;
  for (std::size_t i = 0; i < shown; ++i) {
    const std::string second = scenario_second(events[i].first);
    text += std::string(2 + scenario_second(events[shown - 1].first).size() - second.size(), ' ') + second + "  " + events[i].second + "\n";
  }
  return shown == events.size() ? text : text + "  and " + std::to_string(events.size() - shown) + " more\n";
}

}  // namespace clio::maelstrom::cli
