#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "base/files/temporary.hpp"
#include "src/simulator/scenario/time_scale.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// The warning code that Clio reports when a swarm cannot test list operations.
inline constexpr const char* kNoLists = "no-lists";

/// Returns a scenario that pauses each minority of the nodes in turn, to test whether updates still succeed. It uses the cluster of `like`,
/// and has no other faults.
[[nodiscard]] Scenario with_only_pauses(Scenario like);

/// Performs calibration: runs a subject to measure what a swarm needs to know about it. Most methods take `calm`, a scenario without random
/// faults that provides the nodes and the workload.
///
/// A failure in a calibration run (Site::failure_in) normally fails the user's test. But calibration may use faults or extra clients that
/// the user did not configure, and a failure in such a run causes only a warning.
class Survey {
 public:
  /// The result of trying an operation that the subject may not support.
  struct Ability {
    bool has_it = false;
    std::string trouble = {};  ///< if `has_it` is false, describes any server exit or failed assertion during the attempt
  };

  /// The subject and the site must outlive this object. `sessions_max` is the largest number of sessions in any run of the swarm.
  Survey(const Subject& subject, const Site& site, const Swarm& swarm, std::size_t sessions_max);

  /// Measures the failover time; see src/simulator/scenario/time_scale.hpp.
  [[nodiscard]] Failover failover(Scenario calm, bool real_time);
  /// Determines the kind of system, such as a cluster with a leader, from `failover` and the runs so far. Returns kWithLeader,
  /// kWithoutLeader, kPeersTalk or kNodesApart (src/simulator/run/coverage.hpp).
  [[nodiscard]] const char* design(const Cluster& cluster, const Failover& failover) const;
  /// Measures how slow a disk sync can be before the servers stop committing updates or electing a leader. The search starts at a twelfth
  /// of the time scale `scale` and works downwards, because an election needs several syncs and network round trips in a row. During the
  /// measurement, packets are delayed by half the sync time.
  [[nodiscard]] Time slowest_sync(Scenario calm, Time scale);
  /// Measures how long a write takes to become visible at another node. `episodes` says whether the requests name their nodes.
  [[nodiscard]] Time spread(Scenario calm, Swarm::Episodes episodes);
  /// Tests whether the subject can append to a list and read at least one element back.
  [[nodiscard]] Ability appends(Scenario calm, Time scale);
  /// Tests whether the subject responds to a compare-and-set, correctly or not.
  [[nodiscard]] Ability cas(Scenario calm);
  /// True if all registers of the workload are initially empty.
  [[nodiscard]] bool starts_empty(Scenario calm);
  /// Tests whether pausing a minority of the nodes is enough to stop all updates. That is not a failure, because a store need not tolerate
  /// such a pause. Returns `nullopt` if no update succeeded even before the pauses.
  [[nodiscard]] std::optional<bool> needs_some_minority(const Scenario& calm);

  /// True if at least one calibration run finished.
  [[nodiscard]] bool has_run() const { return has_run_; }
  /// True if a calibration run finished, but no operation succeeded in any run.
  [[nodiscard]] bool is_unanswered() const { return has_run_ && !has_answer_; }
  /// The first calibration run that failed.
  [[nodiscard]] const std::optional<SurveyFailure>& failure() const { return failure_; }
  /// A warning about the first calibration run that did not finish, or that failed with faults or clients that the user did not configure.
  [[nodiscard]] const std::optional<Warning>& doubt() const { return doubt_; }

 private:
  /// The fraction of updates that succeeded in each of two time windows: one before a forced election, and one after it.
  struct Success {
    double before = 0, after = 0;
  };

  [[nodiscard]] Success success_under(Scenario scenario, Time scale, Time slowest);
  [[nodiscard]] RunRecord run(Scenario& scenario);
  /// Checks a calibration run. A failure normally sets failure(). It sets doubt() instead if the run used faults or clients that the user
  /// did not configure. Pass false for `is_allowed` if the user did not enable the kinds of fault in the run.
  void judge(const Scenario& scenario, const RunRecord& record, bool is_allowed = true);
  /// Adds sessions until each node has one or `sessions_max_` is reached. This is needed because a client may contact only its own node,
  /// which may be a follower.
  void ask_every_node(Scenario& calm) const;
  [[nodiscard]] RunRecord run_on_lists(Scenario& calm);
  /// Returns the findings that match no `known` entry.
  [[nodiscard]] std::vector<Finding> news_in(const RunRecord& record) const;
  [[nodiscard]] Ability ability(bool has_it, const Scenario& scenario, const RunRecord& record);

  const Subject& subject_;
  const Site& site_;
  const Faults allowed_;
  const bool has_given_times_;  ///< true if the user set fault durations; calibration does not respect them
  const std::size_t sessions_max_;
  std::optional<SurveyFailure> failure_;
  std::optional<Warning> doubt_;
  std::optional<TemporaryFolder> folder_;  ///< the directory of the latest run
  const std::unique_ptr<KeptSnapshots> snapshots_ = subject_.snapshots(2);
  NodeSet claimants_, with_peers_;  ///< over all runs: the nodes that seemed to be leaders; the nodes that heard from a peer
  bool has_run_ = false, has_answer_ = false;
  bool serves_early_ = false;  ///< true if an update of session 0 succeeded early in a run, which shows that its node accepts updates
};

}  // namespace clio::run
