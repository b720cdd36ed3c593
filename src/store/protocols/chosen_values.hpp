#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <tuple>

#include "src/store/protocols/ballot.hpp"
#include "src/store/run/run.hpp"

namespace clio::store {

/// Detects when a consensus protocol has chosen a value, which happens once a majority of the nodes has accepted the value. No single node
/// can see that, so this class watches all nodes.
class ChosenValues {
 public:
  explicit ChosenValues(const RunConfig& config);

  /// Call this with each Note that a node adds to the run's trace, in order. If the note shows that a majority has now accepted a value,
  /// adds a sentence to `story`.
  void watch(Node node, const Note& note, std::string& story);

 private:
  using Proposal = std::tuple<Key, Token, Ballot>;  ///< the Ballot is a constant unless the approach is Paxos

  const bool consensus_;
  const Approach approach_;
  const std::size_t acceptors_;
  std::map<Proposal, NodeSet> accepted_by_;
  std::map<Key, Value> first_chosen_;
};

}  // namespace clio::store
