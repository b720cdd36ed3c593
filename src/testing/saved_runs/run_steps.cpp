// Tested by tests/testing/gate/debug_test.cpp.
#include "src/testing/saved_runs/run_steps.hpp"

#include <fstream>
#include <map>
#include <nlohmann/json.hpp>

#include "base/text/utf8.hpp"
#include "src/simulator/scenario/fault.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

/// The label of a paused thread lacks its node.
std::string name_of_fault(const nlohmann::json& event, const std::vector<std::string>& nodes) {
  const std::string label = event.value("label", event.value("fault", ""));
  const std::vector<std::size_t> hit = event.value("nodes", std::vector<std::size_t>());
  const bool is_thread = event.value("kind", "") == name_of(run::Fault::Kind::threads) && !hit.empty() && hit.front() < nodes.size();
  return is_thread ? label + " on " + nodes[hit.front()] : label;
}

}  // namespace

std::vector<RunStep> steps_of_trace(const std::filesystem::path& trace, const std::vector<std::string>& nodes) {
  constexpr std::size_t kTextMax = 160;
  std::vector<RunStep> steps;
  std::map<std::size_t, std::string> calls;   // by session
  std::map<std::string, std::string> faults;  // their names, by their id or else their text
  std::ifstream file(trace);
  for (std::string line; std::getline(file, line);) {
    const nlohmann::json event = nlohmann::json::parse(line, nullptr, false);
    if (!event.is_object()) continue;
    const std::string what = event.value("event", ""), text = event.value("text", ""), about = event.value("fault", "");
    const std::size_t node = event.value("node", nodes.size()), session = event.value("session", std::size_t{0});
    const auto add = [&](RunStep::Kind kind, const std::string& words, const std::string& said = "") {
      steps.push_back({event.value("at", run::Time{0}), kind, printable(shortened(words, kTextMax)), node, said});
    };
    const std::string process = "client " + std::to_string(session);
    std::string& fault = faults[event.contains("id") ? event["id"].dump() : about];
    if (what == "fault") add(RunStep::Kind::fault, (fault = name_of_fault(event, nodes)) + " begins", fault);
    if (what == "healed") add(RunStep::Kind::healing, fault + " ends", fault);
    if (what == "invoked") add(RunStep::Kind::call, process + " requests: " + (calls[session] = event.value("command", "")));
    if (what == "completed") add(RunStep::Kind::answer, process + "'s " + calls[session] + " completes: " + event.value("status", ""));
    if (node >= nodes.size()) continue;
    if (what == "logged") add(RunStep::Kind::log, nodes[node] + " logs: " + text, text);
    if (what == "stopped" && !text.empty()) add(RunStep::Kind::exit, nodes[node] + " " + text);
  }
  return steps;
}

}  // namespace clio
