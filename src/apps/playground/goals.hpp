#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "src/store/hand/hand_run.hpp"
#include "src/store/protocols/ballot.hpp"

namespace clio {

/// Tracks which goals of the playground's exercises a step-by-step run has reached. A goal stays reached, whatever happens later.
///
/// - lost-write: a write was acknowledged, a later read at the primary returns an older state, and no replica in the current view has the
///   write.
/// - decided: the consensus protocol has decided some value.
/// - two-values: two values are decided.
/// - two-proposals: two clients have proposed different values.
/// - both-answered: two clients that proposed different values have received their responses.
/// - duel: two Paxos proposers have outbid each other's ballots up to round 4, and nothing is decided.
/// - adopted: a proposer has adopted another node's value, that is, it sent an accept message with a value that no client proposed to it.
class ExerciseGoals {
 public:
  /// Records the goals that the run has now reached. Call this after each step.
  void watch(const store::HandRun& run);
  /// Returns the names of the goals reached so far, in alphabetical order.
  [[nodiscard]] std::vector<std::string> reached() const { return {reached_.begin(), reached_.end()}; }

 private:
  void watch_answer(const store::HandRun& run, const store::Recorded& operation);
  void watch_nodes(const store::Cluster& cluster);
  void watch_accepts(const store::HandRun& run);

  std::set<std::string> reached_;
  std::set<std::int64_t> decided_;
  std::map<store::Node, std::set<std::int64_t>> proposed_at_;
  store::Ballot highest_;
  std::size_t outbids_ = 0;  ///< how often the highest ballot has passed from one node to another
};

}  // namespace clio
