#pragma once

#include <cstddef>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "src/testing/record/scenario_file.hpp"

namespace clio {

/// The store at one position of a run by hand or of a story. store.hpp describes its JSON.
struct Scene {
  /// Possible steps as text, by their first word.
  using Steps = nlohmann::ordered_json;

  struct Node {
    bool up = true, isolated = false;
    std::vector<store::Fact> facts = {};         ///< of a node that is down: those just before its crash
    std::vector<store::Fact> facts_before = {};  ///< at the previous position
    Steps steps = Steps::object();
  };
  struct Message {
    store::Node from{}, to{};
    std::uint64_t number = 0;
    std::string name, gist;
    Steps steps = Steps::object();
  };
  struct Client {
    std::optional<std::size_t> waits = {};  ///< a place in `run.operations`
    store::Node at = store::kNobody;        ///< the node that it has asked last
    Steps steps = Steps::object();
  };

  std::size_t position = 0;
  std::vector<std::string> story;  ///< a sentence for each moment, later ones included
  std::vector<Node> nodes;
  std::vector<Message> messages;
  std::vector<Client> clients;
  std::string next, stuck;
  std::vector<std::string> reached;
  store::RunResult run;  ///< up to this position
};

[[nodiscard]] std::string scene_json(const Scene& scene, const ScenarioFile& scenario);

/// "c0".
[[nodiscard]] std::string scene_client(store::Session session);
/// What a client wants: "write 7", "propose 7", "read". With several keys: "write 7 to k1".
[[nodiscard]] std::string scene_request(const store::Command& command, const store::RunConfig& config);
/// How an operation has ended: "wrote 7", "read nothing", "write 7: no answer".
[[nodiscard]] std::string scene_outcome(const store::Recorded& operation, const store::RunConfig& config);

}  // namespace clio
