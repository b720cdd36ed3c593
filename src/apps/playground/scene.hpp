#pragma once

#include <cstddef>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "src/testing/record/scenario_file.hpp"

namespace clio {

/// The state of the store as the playground shows it. `position` says how far the run has progressed: it counts the steps of a step-by-step
/// run, or the displayed events ("moments", story.hpp) of a simulated run. store.hpp describes the JSON form.
struct Scene {
  /// The steps that the user can take next, as a JSON object that maps the kind of step to its text: {"crash": "crash n0"}.
  using Steps = nlohmann::ordered_json;

  struct Node {
    bool up = true, isolated = false;
    std::vector<store::Fact> facts = {};         ///< the state to display; if the node is down, its state before the crash
    std::vector<store::Fact> facts_before = {};  ///< the state that was displayed at the previous position
    Steps steps = Steps::object();
  };
  struct Message {
    store::Node from{}, to{};
    std::uint64_t number = 0;
    std::string name, gist;
    Steps steps = Steps::object();
  };
  struct Client {
    std::optional<std::size_t> waits = {};  ///< the pending operation, as an index into `run.operations`
    store::Node at = store::kNobody;        ///< the node to which the client sent its latest request
    Steps steps = Steps::object();
  };

  std::size_t position = 0;
  std::vector<std::string> story;  ///< one sentence for each step or moment of the whole run, even those after `position`
  std::vector<Node> nodes;
  std::vector<Message> messages;
  std::vector<Client> clients;
  std::string next, stuck;
  std::vector<std::string> reached;
  store::RunResult run;  ///< the run up to this position
};

[[nodiscard]] std::string scene_json(const Scene& scene, const ScenarioFile& scenario);

/// Returns a client's name, such as "c0".
[[nodiscard]] std::string scene_client(store::Session session);
/// Describes a client's request: "write 7", "propose 7", "read". With several keys: "write 7 to k1".
[[nodiscard]] std::string scene_request(const store::Command& command, const store::RunConfig& config);
/// Describes the outcome of an operation: "wrote 7", "read nothing", "write 7: no response".
[[nodiscard]] std::string scene_outcome(const store::Recorded& operation, const store::RunConfig& config);

}  // namespace clio
