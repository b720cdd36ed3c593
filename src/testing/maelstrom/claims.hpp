#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/models/catalogue.hpp"
#include "src/testing/maelstrom/test.hpp"

// The consistency models that the nodes of a lin-kv test claim with --consistency-models, and the clients that test them.
namespace clio::maelstrom {

/// With this name, lin-kv checks no model. A gate passes it if `keeps` lists only models that the gate checks itself.
inline constexpr std::string_view kNoModel = "none";

/// Returns the models that lin-kv can check, the strongest first.
[[nodiscard]] std::vector<const Model*> claimable_models();
/// Returns the models that lin-kv checks for these names, the strongest first. Maelstrom always checks linearizability, so a model of
/// transactions stands for `linearizable`. If `linearizable` is among the models, it is the only one.
[[nodiscard]] std::vector<const Model*> claimed_models(std::span<const std::string> names);

enum class Clients : std::uint8_t {
  as_in_maelstrom,  ///< in lin-kv, each client either reads or writes, uses one key at a time, and repeats values
  sticky,           ///< each client reads and writes all keys at its own node, and no key gets the same value twice
  moving            ///< like `sticky`, but each request goes to a random node
};
/// Clients move only if the nodes claim a session guarantee, and no model that a store may provide just to clients that stay at one node.
[[nodiscard]] Clients clients_of(const Test& test);
/// True if the nodes claim a model under which an operation depends on those that its client made before.
[[nodiscard]] bool claims_dependencies(const Test& test);
/// True for Maelstrom's own lin-kv clients, which come in groups with one reader and one writer at every node.
[[nodiscard]] inline bool has_groups_of_clients(const Test& test) {
  return test.workload == Workload::lin_kv && clients_of(test) == Clients::as_in_maelstrom;
}

}  // namespace clio::maelstrom
