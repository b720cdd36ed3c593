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

/// Decides which goals of the playground's exercises a run by hand has met. A goal stays met, whatever happens later.
///
///     lost-write      A write was acknowledged. A later read at the primary returns an older state, and no member of the view has the
///     write. decided         Some value is decided. two-values      Two values are decided. two-proposals   Two clients have proposed
///     different values. both-answered   Two such clients have their answers. duel            Two proposers have outbid each other up to
///     round 4, and nothing is decided. adopted         A proposer has sent accept with a value that only other nodes were asked to
///     propose.
class ExerciseGoals {
 public:
  /// Call it after each step of the run.
  void watch(const store::HandRun& run);
  /// In alphabetical order.
  [[nodiscard]] std::vector<std::string> reached() const { return {reached_.begin(), reached_.end()}; }

 private:
  void watch_answer(const store::HandRun& run, const store::Recorded& operation);
  void watch_nodes(const store::Cluster& cluster);
  void watch_accepts(const store::HandRun& run);

  std::set<std::string> reached_;
  std::set<std::int64_t> decided_;
  std::map<store::Node, std::set<std::int64_t>> proposed_at_;
  store::Ballot highest_;
  std::size_t outbids_ = 0;  ///< how often another node has taken over the highest ballot
};

}  // namespace clio
