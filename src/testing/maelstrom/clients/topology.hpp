#pragma once

#include <cstddef>
#include <vector>

#include "src/testing/maelstrom/clients/schema.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom::clients {

/// Returns the neighbours of `node` among `count` nodes, in Maelstrom's order.
[[nodiscard]] std::vector<std::size_t> neighbours(Topology topology, std::size_t node, std::size_t count);

[[nodiscard]] Request topology_request(const Test& test);

}  // namespace clio::maelstrom::clients
