#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "src/simulator/run/cluster.hpp"

namespace clio::run {

/// Tracks which nodes are cluster members, as far as Clio knows (docs/changes.md). A node is "in" (a member), "out" (not a member), or "in
/// doubt" (the outcome of its last change is unknown). Initially all nodes are members.
class Membership {
 public:
  /// The membership rules for all nodes, or for one role.
  struct Rules {
    NodeSet nodes;
    std::size_t least = 2;
    bool returns_empty = false;
    int refused_status = 0;  ///< the exit status by which a command reports that it changed nothing; 0 if there is none
  };
  /// One execution of an add or remove command.
  struct Attempt {
    Node node;
    bool adds;
    std::size_t turn;  ///< how often the node had switched between adding and removing when this attempt began
    bool is_alone;     ///< true if no command for the opposite change was running
  };

  Membership() = default;
  explicit Membership(std::vector<Rules> groups) : groups_(std::move(groups)) {}

  /// Returns the nodes that can be removed and added.
  [[nodiscard]] NodeSet nodes() const;
  /// Returns null if the node is always a member.
  [[nodiscard]] const Rules* rules_of(Node node) const;
  /// Returns the nodes whose last change was a removal, whether or not it is confirmed.
  [[nodiscard]] NodeSet leaving() const { return leaving_; }
  [[nodiscard]] NodeSet doubtful() const { return doubtful_; }
  [[nodiscard]] bool is_in(Node node) const { return !leaving_.with(doubtful_).contains(node); }
  [[nodiscard]] bool is_out(Node node) const { return leaving_.without(doubtful_).contains(node); }
  /// Returns the nodes for which a remove command failed, but whose request may still be in flight. That request can remove the node even
  /// after the node has been added again.
  [[nodiscard]] NodeSet late_removals() const { return late_removals_; }
  [[nodiscard]] bool may_be_out(Node node) const { return !is_in(node) || late_removals_.contains(node); }
  /// Call this once no request from an earlier command can arrive any more.
  void forget_late_removal(Node node) { late_removals_.erase(node); }
  [[nodiscard]] bool is_being_added(Node node) const { return index(node) < kNodesMax && states_[index(node)].adding > 0; }
  /// Returns how many times the node's data has been erased in order to add the node to the cluster again.
  [[nodiscard]] std::size_t returns_of(Node node) const { return states_[index(node)].returns; }
  /// Returns how many nodes of the group can fail without losing the majority, even when the group has as few members as the rules allow.
  [[nodiscard]] std::size_t minority_of(const Cluster::Group& group) const;
  /// Returns how many nodes of the group may be down at once. That is `given` or, if `given` is 0, the size of a minority (at least 1).
  [[nodiscard]] std::size_t down_max_of(const Cluster::Group& group, std::size_t given) const {
    return given != 0 ? given : std::max<std::size_t>(1, minority_of(group));
  }
  /// Nodes may disagree about who is a member. This function picks one possible member set at random: the current set, a recent set, or a
  /// set that may have resulted from changes whose outcome is unknown. It returns the nodes that are not in that set.
  [[nodiscard]] NodeSet missing_from_some_set(Random& random) const;

  /// Returns the reason why this change is not allowed now, or an empty string if it is allowed.
  [[nodiscard]] std::string_view why_not(Node node, bool adds) const;
  [[nodiscard]] bool empties(Node node) const { return is_out(node) && rules_of(node)->returns_empty; }
  /// Precondition: the node has rules.
  Attempt begin(Node node, bool adds);
  /// Ends an attempt. The node stays in doubt if the command failed, or if a command for the opposite change ran at the same time.
  void end(const Attempt& attempt, bool succeeded);
  /// Call this instead of end() if the command reported that it changed nothing. The node returns to its previous state, unless another
  /// command has left it in doubt.
  void end_refused(const Attempt& attempt);

 private:
  struct State {
    std::size_t turns = 0, returns = 0, adding = 0, removing = 0;  ///< `adding` and `removing` count the running commands
    /// Whether the node was "out" before it became "in doubt". The value is kept only while every command since then has reported that it
    /// changed nothing.
    std::optional<bool> was_out;
  };

  std::vector<Rules> groups_;
  NodeSet leaving_, doubtful_, late_removals_;
  std::vector<NodeSet> left_before_;  ///< the last few values of `leaving_`
  std::array<State, kNodesMax> states_{};
};

}  // namespace clio::run
