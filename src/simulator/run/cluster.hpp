#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "src/simulator/run/ids.hpp"
#include "src/simulator/run/random.hpp"

namespace clio::run {

/// Nodes that run the same programs, such as the masters of a store.
struct Role {
  std::string name;
  std::size_t nodes = 1;
  bool faults = true;                      ///< false: no fault is aimed at its nodes
  std::vector<std::string> commands = {};  ///< the user's faults that are for this role alone

  friend bool operator==(const Role&, const Role&) = default;
};
/// The nodes of a run are numbered role after role. Empty: all nodes are alike, and are called n0, n1, ...
using Roles = std::vector<Role>;

[[nodiscard]] std::size_t nodes_in(const Roles& roles);
/// "volume-2". After the last role come "clients", which a single node can be cut off from.
[[nodiscard]] std::string node_name(Node node, const Roles& roles);

/// The nodes of a run in groups: one for each role, or a single one if there are no roles. It borrows the roles.
class Cluster {
 public:
  /// The nodes `first` to `first + size - 1`.
  struct Group {
    std::size_t first = 0, size = 0;
    const Role* role = nullptr;

    [[nodiscard]] NodeSet nodes() const { return NodeSet::first(first + size).without(NodeSet::first(first)); }
    /// Its node with this number, which may be too large.
    [[nodiscard]] Node node(std::size_t number) const { return node_at(first + number % size); }
    /// The most nodes that leave a majority.
    [[nodiscard]] std::size_t minority() const { return (size - 1) / 2; }
    [[nodiscard]] bool takes_faults() const { return role == nullptr || role->faults; }
  };

  /// Precondition: there is a node, and the roles have all nodes unless there are none.
  Cluster(std::size_t nodes, const Roles& roles);

  [[nodiscard]] bool has_roles() const { return groups_.front().role != nullptr; }
  [[nodiscard]] const std::vector<Group>& groups() const { return groups_; }
  /// Its place in groups(). Precondition: there is such a node.
  [[nodiscard]] std::size_t place_of(Node node) const;
  [[nodiscard]] const Group& group_of(Node node) const { return groups_[place_of(node)]; }
  /// Null if there is none.
  [[nodiscard]] const Group* group_named(std::string_view role) const;
  [[nodiscard]] std::vector<std::string> names() const;

  /// The nodes at which faults may be aimed. For a fault of the user's, those of its role if it has one.
  [[nodiscard]] NodeSet targets(std::string_view command = {}) const;
  /// The nodes of a random role, but not the node's own. Empty if there is no other role.
  [[nodiscard]] NodeSet other_role(Node node, Random& random) const;

 private:
  const Roles& roles_;
  std::vector<Group> groups_;
};

/// Precondition: there is one.
[[nodiscard]] inline Node some_node_of(NodeSet nodes, Random& random) { return nodes.at(random.below(nodes.size())); }

}  // namespace clio::run
