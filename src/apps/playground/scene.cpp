// Tested by tests/apps/playground/store_test.cpp.
#include "src/apps/playground/scene.hpp"

#include <algorithm>
#include <map>
#include <sstream>

#include "adapters/formats/native/native.hpp"
#include "checker/support/assert.hpp"
#include "src/analysis/report/json.hpp"
#include "src/apps/playground/playground.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/testing/record/by_hand.hpp"
#include "src/testing/record/expectations.hpp"
#include "src/testing/record/history_of_run.hpp"

namespace clio {
namespace {

using OrderedJson = nlohmann::ordered_json;
using EventKind = run::TraceEvent::What;

constexpr const char* kClientPrefix = "c";

std::string value_in_words(const store::Value& value) { return value ? std::to_string(*value) : "nothing"; }

/// " to k1" where the run has several keys.
std::string key_in_words(const store::Command& command, const store::RunConfig& config) {
  if (config.workload.keys == 1) return {};
  const bool read = command.operation == store::Operation::read, write = command.operation == store::Operation::write;
  return (read ? " from k" : write ? " to k" : " for k") + std::to_string(command.key);
}

OrderedJson nodes_json(const Scene& scene, const store::RunConfig& config) {
  OrderedJson list = OrderedJson::array();
  for (std::size_t i = 0; i < scene.nodes.size(); ++i) {
    const Scene::Node& node = scene.nodes[i];
    OrderedJson facts = OrderedJson::array(), changed = OrderedJson::array();
    for (std::size_t f = 0; f < node.facts.size(); ++f) {
      facts.push_back(OrderedJson::array({node.facts[f].name, node.facts[f].value}));
      if (scene.position > 0 && std::count(node.facts_before.begin(), node.facts_before.end(), node.facts[f]) == 0) changed.push_back(f);
    }
    list.push_back({{"name", store::node_name(store::node_at(i))},
                    {"manager", i >= config.nodes},
                    {"up", node.up},
                    {"isolated", node.isolated},
                    {"facts", std::move(facts)},
                    {"changed", std::move(changed)},
                    {"steps", node.steps}});
  }
  return list;
}

OrderedJson protocol_json(const store::Entry& protocol) {
  OrderedJson mutants = OrderedJson::array(), others = OrderedJson::array();
  for (const store::Mutant& mutant : protocol.mutants) mutants.push_back(OrderedJson::array({mutant.name, mutant.about}));
  for (const store::Entry* other : store::protocols()) {
    if (other->by_hand) others.push_back(other->id);
  }
  const std::string_view models = protocol.by_hand.value_or(store::ByHand()).models;
  return {{"about", protocol.about}, {"model", models.substr(0, models.find(','))}, {"mutants", mutants}, {"catalogue", others}};
}

OrderedJson messages_json(const Scene& scene) {
  OrderedJson list = OrderedJson::array();
  for (const Scene::Message& message : scene.messages) {
    const std::size_t from = store::index(message.from), to = store::index(message.to);
    list.push_back({{"id", std::to_string(from) + "-" + std::to_string(to) + "-" + std::to_string(message.number)},
                    {"from", from},
                    {"to", to},
                    {"name", message.name},
                    {"gist", message.gist},
                    {"steps", message.steps}});
  }
  return list;
}

OrderedJson clients_json(const Scene& scene, const store::RunConfig& config) {
  const std::vector<store::Recorded>& operations = scene.run.operations;
  std::vector<const store::Recorded*> last(scene.clients.size());
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const std::size_t client = store::index(operations[i].session);
    if (scene.clients[client].waits != i) last[client] = &operations[i];
  }
  OrderedJson list = OrderedJson::array();
  for (std::size_t i = 0; i < scene.clients.size(); ++i) {
    const Scene::Client& client = scene.clients[i];
    OrderedJson json{{"name", scene_client(store::session_at(i))}};
    if (client.waits) {
      const std::string at = client.at == store::kNobody ? "" : " at " + store::node_name(client.at);
      json["waits"] = scene_request(operations[*client.waits].command, config) + at;
    }
    if (last[i] != nullptr) json["last"] = scene_outcome(*last[i], config);
    json["steps"] = client.steps;
    list.push_back(std::move(json));
  }
  return list;
}

History history_so_far(const Scene& scene, const ScenarioFile& scenario) {
  Header header = scenario.steps ? header_by_hand(scenario.config) : header_of(scenario.config);
  if (!scenario.about.empty()) header.about = scenario.about;
  add_expectations(header, scenario);
  if (scene.position < scene.story.size()) header.expect.clear();  // they are about the whole run
  return history_of(scene.run, scenario.config, header, kClientPrefix);
}

/// The trace, with requests worded as in the rest of the scene.
std::string trace_in_words(const store::RunResult& run, const store::RunConfig& config) {
  std::vector<run::TraceEvent> trace = run.trace;
  std::map<store::Token, store::Command> commands;
  for (run::TraceEvent& event : trace) {
    if (event.what == EventKind::invoked) commands[event.token] = run.operations[event.operation].command;
    if (event.what == EventKind::asked) event.text = scene_request(commands[event.token], config);
    if (event.is_ok) event.text = name_of(store::Outcome::ok);  // the operation's bar shows the result
  }
  return run::json_lines(trace);
}

}  // namespace

std::string scene_client(store::Session session) { return kClientPrefix + std::to_string(store::index(session)); }

std::string scene_request(const store::Command& command, const store::RunConfig& config) {
  const std::string value = value_in_words(command.value), key = key_in_words(command, config);
  if (command.operation == store::Operation::read) return "read" + key;
  if (command.operation == store::Operation::write) return "write " + value + key;
  return (command.expected ? "replace " + value_in_words(command.expected) + " with " : "propose ") + value + key;
}

std::string scene_outcome(const store::Recorded& operation, const store::RunConfig& config) {
  const store::Command& command = operation.command;
  if (operation.status == store::Completed::Status::unknown) return scene_request(command, config) + ": no response";
  if (operation.status == store::Completed::Status::fail) return scene_request(command, config) + ": rejected";
  if (command.operation == store::Operation::read) return "read " + value_in_words(operation.value) + key_in_words(command, config);
  if (command.operation == store::Operation::write) return "wrote " + value_in_words(command.value) + key_in_words(command, config);
  return scene_request(command, config) + (operation.success ? ": chosen" : ": not chosen");
}

std::string scene_json(const Scene& scene, const ScenarioFile& scenario) {
  OrderedJson json{{"position", scene.position},
                   {"length", scene.story.size()},
                   {"byHand", scenario.steps.has_value()},
                   {"protocol", protocol_json(*scenario.config.protocol)},
                   {"story", scene.story},
                   {"nodes", nodes_json(scene, scenario.config)},
                   {"messages", messages_json(scene)},
                   {"clients", clients_json(scene, scenario.config)}};
  if (!scene.next.empty()) json["next"] = scene.next;
  if (!scene.run.broken.empty()) json["broken"] = scene.run.broken;
  if (!scene.stuck.empty()) json["stuck"] = scene.stuck;
  json["reached"] = scene.reached;
  if (scene.run.operations.empty()) return json_line(json);

  const History history = history_so_far(scene, scenario);
  std::ostringstream native;
  CLIO_ASSERT(write_native(history, native).empty());
  json["history"] = std::move(native).str();
  std::string text = json_line(json);
  text.pop_back();
  return text + ",\"page\":" + playground_page(history, run::json_lines(scene.run.trace), trace_in_words(scene.run, scenario.config)) + "}";
}

}  // namespace clio
