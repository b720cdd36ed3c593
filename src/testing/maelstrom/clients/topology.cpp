#include "src/testing/maelstrom/clients/topology.hpp"

#include <string>

#include "src/support/text/joined.hpp"
#include "src/testing/maelstrom/fields.hpp"

namespace clio::maelstrom::clients {
namespace {

std::vector<std::size_t> grid_neighbours(std::size_t node, std::size_t count) {
  std::size_t width = 1;
  while (width * width < count) ++width;
  std::vector<std::size_t> found;
  if (node + width < count) found.push_back(node + width);
  if (node >= width) found.push_back(node - width);
  if ((node + 1) % width != 0 && node + 1 < count) found.push_back(node + 1);
  if (node % width != 0) found.push_back(node - 1);
  return found;
}

/// The parent, then the children. A line is a tree with one child for each node.
std::vector<std::size_t> tree_neighbours(std::size_t node, std::size_t count, std::size_t children) {
  std::vector<std::size_t> found;
  if (node != 0) found.push_back((node - 1) / children);
  for (std::size_t child = node * children + 1; child <= (node + 1) * children && child < count; ++child) found.push_back(child);
  return found;
}

}  // namespace

std::vector<std::size_t> neighbours(Topology topology, std::size_t node, std::size_t count) {
  switch (topology) {
    case Topology::grid: return grid_neighbours(node, count);
    case Topology::line: return tree_neighbours(node, count, 1);
    case Topology::tree:
    case Topology::tree2: return tree_neighbours(node, count, 2);
    case Topology::tree3: return tree_neighbours(node, count, 3);
    case Topology::tree4: return tree_neighbours(node, count, 4);
    case Topology::total: break;
  }
  std::vector<std::size_t> others;
  for (std::size_t other = 0; other < count; ++other) {
    if (other != node) others.push_back(other);
  }
  return others;
}

Request topology_request(const Test& test) {
  const auto name = [&](std::size_t node) { return string_literal(test.nodes[node]); };
  // Maelstrom sends an empty map for a line of one node. That node is listed here, because nodes look themselves up.
  std::vector<std::string> entries;
  entries.reserve(test.nodes.size());
  for (std::size_t node = 0; node < test.nodes.size(); ++node) {
    entries.push_back(name(node) + ":[" + joined(neighbours(test.topology, node, test.nodes.size()), ",", name) + "]");
  }
  return {.type = "topology", .members = R"("topology":{)" + joined(entries, ",") + "}"};
}

}  // namespace clio::maelstrom::clients
