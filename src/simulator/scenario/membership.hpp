#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "src/simulator/scenario/cluster.hpp"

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
    std::size_t turn;  ///< State::turns at the start; if that count changes, the opposite command has started in the meantime
    bool is_alone;     ///< false if the opposite command (a remove, if this is an add) was running for the node when this one started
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
  /// Returns the nodes that are at risk of an unexpected removal. A remove command failed for each of them, but its request may still be in
  /// flight, and may take effect even after the node has been added again.
  [[nodiscard]] NodeSet late_removals() const { return late_removals_; }
  [[nodiscard]] bool may_be_out(Node node) const { return !is_in(node) || late_removals_.contains(node); }
  /// Removes the node from late_removals(). Call this once no request from an earlier command can arrive any more.
  void forget_late_removal(Node node) { late_removals_.erase(node); }
  [[nodiscard]] bool is_being_added(Node node) const { return index(node) < kNodesMax && states_[index(node)].adding > 0; }
  /// Returns how many times Clio has erased the node's data before adding the node back to the cluster.
  [[nodiscard]] std::size_t returns_of(Node node) const { return states_[index(node)].returns; }
  /// Returns how many nodes of the group can fail without losing the majority, even when the group has as few members as the rules allow.
  [[nodiscard]] std::size_t minority_of(const Cluster::Group& group) const;
  /// Returns how many nodes of the group may be down at once. `given` is the configured limit; 0 means a minority, but at least 1.
  [[nodiscard]] std::size_t down_max_of(const Cluster::Group& group, std::size_t given) const {
    return given != 0 ? given : std::max<std::size_t>(1, minority_of(group));
  }
  /// Nodes may disagree about who is a member. This picks a random view of the membership that some node might hold, and returns the
  /// non-members in that view. The view is either a recent one, or the current one with each node in doubt randomly counted as in or out.
  [[nodiscard]] NodeSet missing_from_some_set(Random& random) const;

  /// Returns the reason why this change is not allowed now, or an empty string if it is allowed.
  [[nodiscard]] std::string_view why_not(Node node, bool adds) const;
  [[nodiscard]] bool empties(Node node) const { return is_out(node) && rules_of(node)->returns_empty; }
  /// Records that an add or remove command starts. Precondition: rules_of(node) is not null.
  Attempt begin(Node node, bool adds);
  /// Ends an attempt. The node stays in doubt if the command failed, or if a command for the opposite change ran at the same time.
  void end(const Attempt& attempt, bool succeeded);
  /// Call this instead of end() if the command reported that it changed nothing. The node returns to its previous state, unless another
  /// command has left it in doubt.
  void end_refused(const Attempt& attempt);

 private:
  struct State {
    std::size_t turns = 0, returns = 0, adding = 0, removing = 0;  ///< `adding` and `removing` count the running commands
    /// True if the node was "out" before the running command, and false if it was "in". end_refused() restores this state. `nullopt` if
    /// there is no known state to restore.
    std::optional<bool> was_out;
  };

  std::vector<Rules> groups_;
  NodeSet leaving_, doubtful_, late_removals_;
  std::vector<NodeSet> left_before_;  ///< the last few values of `leaving_`, for missing_from_some_set()
  std::array<State, kNodesMax> states_{};
};

}  // namespace clio::run
