#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "adapters/input/temporary.hpp"
#include "src/simulator/run/time_scale.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// The code of the warning that a swarm will not test list operations.
inline constexpr const char* kNoLists = "no-lists";

/// Returns a scenario with the same cluster as `like`. Its only faults come at the end, when minorities of the nodes are paused in turn.
[[nodiscard]] Scenario with_only_pauses(Scenario like);

/// Performs calibration: runs a subject to measure what a swarm needs to know about it. The parameter `calm` of the methods is a scenario
/// without random faults, which provides the nodes and the workload. If a calibration run fails (see Site::failure_in), the test fails too.
/// The exception is a run that used more clients or other kinds of fault than the test allows; its failure only causes a warning.
class Survey {
 public:
  /// The result of trying an operation that the subject may not support.
  struct Ability {
    bool has_it = false;
    std::string trouble = {};  ///< describes the server exit or failed assertion that an unsupported operation caused, if any
  };

  /// The subject and the site must outlive this object. `sessions_max` is the largest number of sessions in any run of the swarm.
  Survey(const Subject& subject, const Site& site, const Swarm& swarm, std::size_t sessions_max);

  /// Measures the failover time; see src/simulator/run/time_scale.hpp.
  [[nodiscard]] Failover failover(Scenario calm, bool real_time);
  /// Determines the kind of system, such as a cluster with a leader, from `failover` and the runs so far. Returns one of the codes in
  /// src/simulator/run/coverage.hpp.
  [[nodiscard]] const char* design(const Cluster& cluster, const Failover& failover) const;
  /// Returns the longest duration of a disk sync at which the servers can still commit updates and elect a leader. During the measurement,
  /// packets are delayed by half the sync time. The result is at most a twelfth of the time scale `scale`.
  [[nodiscard]] Time slowest_sync(Scenario calm, Time scale);
  /// Tests whether the subject can append to a list and read at least one element back.
  [[nodiscard]] Ability appends(Scenario calm, Time scale);
  /// Tests whether the subject responds to a compare-and-set, correctly or not.
  [[nodiscard]] Ability cas(Scenario calm);
  /// True if all registers of the workload are initially empty.
  [[nodiscard]] bool starts_empty(Scenario calm);
  /// Returns true if updates stop while some minority of the nodes is paused, even without other faults. This is not a failure, because a
  /// store need not guarantee progress in that situation. Returns `nullopt` if no update succeeded before the pauses.
  [[nodiscard]] std::optional<bool> needs_some_minority(const Scenario& calm);

  /// True if at least one calibration run finished.
  [[nodiscard]] bool has_run() const { return has_run_; }
  /// True if a calibration run finished, but no operation succeeded in any run.
  [[nodiscard]] bool is_unanswered() const { return has_run_ && !has_answer_; }
  /// The first calibration run that failed.
  [[nodiscard]] const std::optional<SurveyFailure>& failure() const { return failure_; }
  /// A warning about the first calibration run that did not finish, or that failed in a way that does not fail the test.
  [[nodiscard]] const std::optional<Warning>& doubt() const { return doubt_; }

 private:
  /// The fractions of the updates that succeed in time, before and after a forced election.
  struct Success {
    double before = 0, after = 0;
  };

  [[nodiscard]] Success success_under(Scenario scenario, Time scale, Time slowest);
  [[nodiscard]] RunRecord run(Scenario& scenario);
  /// Checks a run and records its failure. `is_allowed` is true if the test allows the run's kinds of fault.
  void judge(const Scenario& scenario, const RunRecord& record, bool is_allowed = true);
  /// Adds sessions until each node has one or `sessions_max_` is reached. This is needed because a client may contact only its own node,
  /// which may be a follower.
  void ask_every_node(Scenario& calm) const;
  /// Runs a plan of appends and reads.
  [[nodiscard]] RunRecord run_on_lists(Scenario& calm);
  /// Returns the findings that match no `known` entry.
  [[nodiscard]] std::vector<Finding> news_in(const RunRecord& record) const;
  [[nodiscard]] Ability ability(bool has_it, const Scenario& scenario, const RunRecord& record);

  const Subject& subject_;
  const Site& site_;
  const Faults allowed_;
  const bool has_given_times_;  ///< true if the user specified fault durations, which calibration may exceed
  const std::size_t sessions_max_;
  std::optional<SurveyFailure> failure_;
  std::optional<Warning> doubt_;
  std::optional<TemporaryFolder> folder_;  ///< the directory of the latest run
  const std::unique_ptr<KeptSnapshots> snapshots_ = subject_.snapshots(2);
  NodeSet claimants_, with_peers_;  ///< as in Observed, over all runs; `claimants_` also includes Observed::hubs
  bool has_run_ = false, has_answer_ = false;
  bool serves_early_ = false;  ///< true if the first session's updates succeed from the start, so its node is not a follower
};

}  // namespace clio::run
