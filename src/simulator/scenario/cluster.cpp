// Tested by tests/simulator/servers/roles_test.cpp.
#include "src/simulator/scenario/cluster.hpp"

#include <algorithm>

namespace clio::run {

std::size_t nodes_in(const Roles& roles) {
  std::size_t nodes = 0;
  for (const Role& role : roles) nodes += role.nodes;
  return nodes;
}

std::string node_name(Node node, const Roles& roles) {
  std::size_t number = index(node);
  for (const Role& role : roles) {
    if (number < std::min(role.nodes, role.node_names.size())) return role.node_names[number];
    if (number < role.nodes) return role.name + "-" + std::to_string(number);
    number -= role.nodes;
  }
  return roles.empty() ? node_name(node) : "clients";
}

Cluster::Cluster(std::size_t nodes, const Roles& roles) : roles_(roles) {
  if (roles.empty()) groups_.push_back({.size = nodes});
  std::size_t first = 0;
  for (const Role& role : roles) {
    groups_.push_back({first, role.nodes, &role});
    first += role.nodes;
  }
}

std::size_t Cluster::place_of(Node node) const {
  const auto after = std::ranges::partition_point(groups_, [&](const Group& group) { return group.first <= index(node); });
  return static_cast<std::size_t>(after - groups_.begin()) - 1;
}

const Cluster::Group* Cluster::group_named(std::string_view role) const {
  const auto found = std::ranges::find_if(groups_, [&](const Group& group) { return group.role != nullptr && group.role->name == role; });
  return found == groups_.end() ? nullptr : &*found;
}

std::vector<std::string> Cluster::names() const {
  std::vector<std::string> names(groups_.back().first + groups_.back().size);
  for (std::size_t node = 0; node < names.size(); ++node) names[node] = node_name(node_at(node), roles_);
  return names;
}

NodeSet Cluster::targets(std::string_view command) const {
  NodeSet nodes;
  for (const Group& group : groups_) {
    if (group.role != nullptr && std::count(group.role->commands.begin(), group.role->commands.end(), command) > 0) return group.nodes();
    if (group.takes_faults()) nodes = nodes.with(group.nodes());
  }
  return nodes;
}

NodeSet Cluster::other_role(Node node, Random& random) const {
  const std::size_t count = groups_.size();
  return count < 2 ? NodeSet() : groups_[(place_of(node) + 1 + random.below(count - 1)) % count].nodes();
}

}  // namespace clio::run
