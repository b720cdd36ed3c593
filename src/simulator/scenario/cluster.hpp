#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/scenario/ids.hpp"
#include "src/simulator/scenario/random.hpp"

namespace clio::run {

/// Nodes that run the same programs, such as the masters of a store.
struct Role {
  std::string name;
  std::size_t nodes = 1;
  bool faults = true;                        ///< if false, faults never target the role's nodes
  std::vector<std::string> commands = {};    ///< the user-defined faults that apply only to this role
  std::vector<std::string> node_names = {};  ///< if empty, the nodes are named ROLE-0, ROLE-1, ...

  friend bool operator==(const Role&, const Role&) = default;
};
/// Nodes are numbered consecutively, one role after another. If the list is empty, all nodes are alike and are named n0, n1, ...
using Roles = std::vector<Role>;

[[nodiscard]] std::size_t nodes_in(const Roles& roles);
/// Returns a node's name, such as "volume-2". If there are roles, the index after the last node gives "clients". Partitions use this
/// pseudo-node to disconnect a server from all clients.
[[nodiscard]] std::string node_name(Node node, const Roles& roles);

/// True for names that the clients' hosts or the directory of logs already have.
[[nodiscard]] inline bool is_reserved_node_name(std::string_view name) {
  constexpr std::string_view kClient = "client-";
  const bool is_of_client = name.starts_with(kClient) && name.find_first_not_of("0123456789", kClient.size()) == std::string_view::npos;
  return is_of_client || name == "clients" || name == "logs";
}

/// Divides the nodes of a run into one group per role, or into a single group if there are no roles. Borrows the roles.
class Cluster {
 public:
  /// The nodes `first` to `first + size - 1`.
  struct Group {
    std::size_t first = 0, size = 0;
    const Role* role = nullptr;

    [[nodiscard]] NodeSet nodes() const { return NodeSet::first(first + size).without(NodeSet::first(first)); }
    /// Returns the node at index `number` within the group. The index wraps around.
    [[nodiscard]] Node node(std::size_t number) const { return node_at(first + number % size); }
    /// The largest number of nodes that can fail while a majority remains.
    [[nodiscard]] std::size_t minority() const { return (size - 1) / 2; }
    [[nodiscard]] bool takes_faults() const { return role == nullptr || role->faults; }
  };

  /// Precondition: `nodes` is positive, and `roles` is either empty or has `nodes` nodes in total.
  Cluster(std::size_t nodes, const Roles& roles);

  [[nodiscard]] bool has_roles() const { return groups_.front().role != nullptr; }
  [[nodiscard]] const std::vector<Group>& groups() const { return groups_; }
  /// Returns the index of the node's group in groups(). Precondition: the node exists.
  [[nodiscard]] std::size_t place_of(Node node) const;
  [[nodiscard]] const Group& group_of(Node node) const { return groups_[place_of(node)]; }
  /// Returns null if no role has this name.
  [[nodiscard]] const Group* group_named(std::string_view role) const;
  [[nodiscard]] std::vector<std::string> names() const;

  /// Returns the nodes that faults may target. If `command` is a user-defined fault that belongs to a role, returns only that role's nodes.
  [[nodiscard]] NodeSet targets(std::string_view command = {}) const;
  /// Picks a random role other than that of `node`, and returns its nodes. Returns an empty set if there is no other role.
  [[nodiscard]] NodeSet other_role(Node node, Random& random) const;

 private:
  const Roles& roles_;
  std::vector<Group> groups_;
};

/// Returns a random node of the set. Precondition: the set is not empty.
[[nodiscard]] inline Node some_node_of(NodeSet nodes, Random& random) { return nodes.at(random.below(nodes.size())); }

}  // namespace clio::run
