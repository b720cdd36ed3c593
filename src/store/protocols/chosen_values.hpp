#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <tuple>

#include "src/store/protocols/ballot.hpp"
#include "src/store/run/run.hpp"

namespace clio::store {

/// Finds the moment in which a value is chosen. No node of Paxos knows it then, so this watches all acceptors.
class ChosenValues {
 public:
  explicit ChosenValues(const RunConfig& config);

  /// Takes the notes of a run in their order. If this one completes a majority, a sentence about that is added to `story`.
  void watch(Node node, const Note& note, std::string& story);

 private:
  using Proposal = std::tuple<Key, Token, Ballot>;  ///< the bad approaches have the same ballot in all notes

  const bool consensus_;
  const Approach approach_;
  const std::size_t acceptors_;
  std::map<Proposal, NodeSet> accepted_by_;
  std::map<Key, Value> first_chosen_;
};

}  // namespace clio::store
