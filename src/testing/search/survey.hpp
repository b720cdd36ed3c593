#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "adapters/input/temporary.hpp"
#include "src/simulator/run/time_scale.hpp"
#include "src/testing/search/subject.hpp"

namespace clio::run {

/// The code of the remark that a swarm uses no lists.
inline constexpr const char* kNoLists = "no-lists";

/// A run of the cluster of `like` without any fault, at whose end each minority is paused in turn.
[[nodiscard]] Scenario with_only_pauses(Scenario like);

/// Finds out what a swarm must know of a subject. `calm` gives the nodes and the workload, and has no faults that come by themselves.
/// Its runs are judged as the site says, unless they need more than the test allows: other faults, or more clients.
class Survey {
 public:
  /// What came of asking for an operation that the subject need not have.
  struct Ability {
    bool has_it = false;
    std::string trouble = {};  ///< if it lacks it: a sentence on a server that exited or broke an assertion over it
  };

  /// It borrows the subject and the site. No run of the swarm has more than `sessions_max` sessions.
  Survey(const Subject& subject, const Site& site, const Swarm& swarm, std::size_t sessions_max);

  /// As in src/simulator/run/time_scale.hpp.
  [[nodiscard]] Failover failover(Scenario calm, bool real_time);
  /// What that and the runs so far say of the system, as one of the codes in src/simulator/run/coverage.hpp.
  [[nodiscard]] const char* design(const Cluster& cluster, const Failover& failover) const;
  /// The longest syncs under which servers still commit and elect, if packets take half as long. It is at most a twelfth of the scale.
  [[nodiscard]] Time slowest_sync(Scenario calm, Time scale);
  /// Whether the subject appends to a list, and reads something of that back.
  [[nodiscard]] Ability appends(Scenario calm, Time scale);
  /// Whether the subject answers a compare-and-set, rightly or not.
  [[nodiscard]] Ability cas(Scenario calm);
  /// Whether all registers of the workload are empty at first.
  [[nodiscard]] bool starts_empty(Scenario calm);
  /// Whether updates stop while some minority is paused, even without faults. No store has promised that they go on.
  /// Nothing if no update has succeeded before the pauses.
  [[nodiscard]] std::optional<bool> needs_some_minority(const Scenario& calm);

  /// Whether one of its runs has come to its end.
  [[nodiscard]] bool has_run() const { return has_run_; }
  /// Whether it has made runs, and no operation of them has succeeded.
  [[nodiscard]] bool is_unanswered() const { return has_run_ && !has_answer_; }
  /// The first run that has failed.
  [[nodiscard]] const std::optional<SurveyFailure>& failure() const { return failure_; }
  /// About the first run that has failed, or not come to its end, without failing the test.
  [[nodiscard]] const std::optional<Warning>& doubt() const { return doubt_; }

 private:
  /// The fractions of the updates that succeed in time, before and after a forced election.
  struct Success {
    double before = 0, after = 0;
  };

  [[nodiscard]] Success success_under(Scenario scenario, Time scale, Time slowest);
  [[nodiscard]] RunRecord run(Scenario& scenario);
  /// `is_allowed`: the test allows the run's kinds of fault.
  void judge(const Scenario& scenario, const RunRecord& record, bool is_allowed = true);
  /// Lets every node have a session, as far as the test allows, because a client may ask only its own node and that may be a follower.
  void ask_every_node(Scenario& calm) const;
  /// Runs a plan of appends and reads.
  [[nodiscard]] RunRecord run_on_lists(Scenario& calm);
  /// The findings that are not known.
  [[nodiscard]] std::vector<Finding> news_in(const RunRecord& record) const;
  [[nodiscard]] Ability ability(bool has_it, const Scenario& scenario, const RunRecord& record);

  const Subject& subject_;
  const Site& site_;
  const Faults allowed_;
  const bool has_given_times_;  ///< of faults, which those of the survey may exceed
  const std::size_t sessions_max_;
  std::optional<SurveyFailure> failure_;
  std::optional<Warning> doubt_;
  std::optional<TemporaryFolder> folder_;  ///< of the latest run
  const std::unique_ptr<KeptSnapshots> snapshots_ = subject_.snapshots(2);
  NodeSet claimants_, with_peers_;  ///< as in Observed, of all runs; a hub counts as a claimant
  bool has_run_ = false, has_answer_ = false;
  bool serves_early_ = false;  ///< the first session can update at once, so it asks no follower
};

}  // namespace clio::run
