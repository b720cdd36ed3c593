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

/// What Clio knows of who is a member (docs/changes.md). A node is in, out or in doubt. All are in at first.
class Membership {
 public:
  /// Of all nodes, or of one role.
  struct Rules {
    NodeSet nodes;
    std::size_t least = 2;
    bool returns_empty = false;
    int refused_status = 0;  ///< with which a command says that it has changed nothing; 0 if there is none
  };
  /// One run of a command.
  struct Attempt {
    Node node;
    bool adds;
    std::size_t turn;  ///< how often the direction of the node's changes had turned
    bool is_alone;     ///< no command for the other direction was running
  };

  Membership() = default;
  explicit Membership(std::vector<Rules> groups) : groups_(std::move(groups)) {}

  /// Those that can be removed and added.
  [[nodiscard]] NodeSet nodes() const;
  /// Null if the node is always a member.
  [[nodiscard]] const Rules* rules_of(Node node) const;
  /// The nodes whose last change was a removal, settled or not.
  [[nodiscard]] NodeSet leaving() const { return leaving_; }
  [[nodiscard]] NodeSet doubtful() const { return doubtful_; }
  [[nodiscard]] bool is_in(Node node) const { return !leaving_.with(doubtful_).contains(node); }
  [[nodiscard]] bool is_out(Node node) const { return leaving_.without(doubtful_).contains(node); }
  /// The nodes whose failed removal may have left a request behind, which can take effect even after a later addition.
  [[nodiscard]] NodeSet late_removals() const { return late_removals_; }
  [[nodiscard]] bool may_be_out(Node node) const { return !is_in(node) || late_removals_.contains(node); }
  /// No request of an earlier command can come any more.
  void forget_late_removal(Node node) { late_removals_.erase(node); }
  [[nodiscard]] bool is_being_added(Node node) const { return index(node) < kNodesMax && states_[index(node)].adding > 0; }
  /// How often it has been emptied to be added.
  [[nodiscard]] std::size_t returns_of(Node node) const { return states_[index(node)].returns; }
  /// The most nodes of the group that leave a majority, whoever its members are.
  [[nodiscard]] std::size_t minority_of(const Cluster::Group& group) const;
  /// How many nodes of the group may be down at a time: as many as are `given`, or else a minority, but at least one.
  [[nodiscard]] std::size_t down_max_of(const Cluster::Group& group, std::size_t given) const {
    return given != 0 ? given : std::max<std::size_t>(1, minority_of(group));
  }
  /// Those who are missing from the newest set of members, from a recent one, or from one that is possible.
  [[nodiscard]] NodeSet missing_from_some_set(Random& random) const;

  /// Empty if the change may begin now.
  [[nodiscard]] std::string_view why_not(Node node, bool adds) const;
  [[nodiscard]] bool empties(Node node) const { return is_out(node) && rules_of(node)->returns_empty; }
  /// Precondition: the node has rules.
  Attempt begin(Node node, bool adds);
  /// Only a success settles a change, and only if no command for the other direction has run beside it.
  void end(const Attempt& attempt, bool succeeded);
  /// In place of end(), if the command has changed nothing. The doubt that other commands have left stays.
  void end_refused(const Attempt& attempt);

 private:
  struct State {
    std::size_t turns = 0, returns = 0, adding = 0, removing = 0;  ///< the last two count running commands
    std::optional<bool> was_out;  ///< before the present doubt, as long as all commands since then were refused
  };

  std::vector<Rules> groups_;
  NodeSet leaving_, doubtful_, late_removals_;
  std::vector<NodeSet> left_before_;  ///< the last few values of `leaving_`
  std::array<State, kNodesMax> states_{};
};

}  // namespace clio::run
