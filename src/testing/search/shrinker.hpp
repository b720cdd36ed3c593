#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <vector>

#include "src/testing/search/shrink_budget.hpp"

namespace clio::run {

/// The state of shrinking: the smallest scenario known to fail, the record of its run, and the scenarios that did not fail. The passes
/// (passes.hpp) submit candidates through try_out(). The subject, the options and the budget must outlive this object.
class Shrinker {
 public:
  Shrinker(const Subject& subject, const Scenario& scenario, Trial failing, const ShrinkOptions& options, ShrinkBudget& budget);

  [[nodiscard]] const Subject& subject() const { return subject_; }
  [[nodiscard]] const Scenario& best() const { return best_; }
  [[nodiscard]] const Trial& trial() const { return failing_; }
  [[nodiscard]] const RunRecord& record() const { return failing_.record; }
  /// Returns the finding in the run of best(). Its operations (`calls`) are sorted. If the finding has a time but names no operations,
  /// `calls` is set to the last operation that began by that time.
  [[nodiscard]] const Finding& finding() const { return failing_.finding; }
  /// See Trial::explained.
  [[nodiscard]] const std::vector<std::size_t>& explained() const { return failing_.explained; }

  /// Runs the candidate. If it reproduces the failure, it becomes best() and this function returns true. Returns false without running the
  /// candidate if it equals best(), if it has already been tried without failing, or if late() is true.
  bool try_out(const Scenario& candidate);
  /// Calls try_out() with a modified copy of best().
  bool try_change(const std::function<void(Scenario&)>& change);
  /// Runs best() again, and returns true if it still fails.
  [[nodiscard]] bool fails_again();
  /// True if a run of this scenario was checked and passed.
  [[nodiscard]] bool is_known_to_pass(const Scenario& scenario) const;
  [[nodiscard]] bool has_tried(const Scenario& scenario) const;
  /// Returns the successful planned operations of a scenario that was tried and did not fail: when each ended, by its place in the plan.
  [[nodiscard]] std::map<std::size_t, Time> ends_in(const Scenario& scenario) const;
  /// Returns why the attempts could not resume from snapshots. Usually empty.
  [[nodiscard]] const std::string& why_slow() const { return why_slow_; }

  /// True if the budget allows no further attempt.
  [[nodiscard]] bool late() const { return budget_.is_used_up(); }

 private:
  struct Attempt {
    Trial::Outcome outcome = Trial::Outcome::unknown;
    std::map<std::size_t, Time> ends = {};  ///< see ends_in()
  };

  [[nodiscard]] Attempt run(const Scenario& candidate);
  void adopt(Scenario scenario, Trial failing);

  const Subject& subject_;
  const ShrinkOptions& options_;
  ShrinkBudget& budget_;
  const Finding wanted_;
  std::optional<Invoked> kept_call_;  ///< the operation that the finding is about, if shrinking must preserve it (Finding::Keeps)
  Scenario best_;
  Trial failing_;
  std::map<std::size_t, Attempt> refuted_;  ///< the scenarios that did not fail, by fingerprint
  std::string why_slow_;
};

}  // namespace clio::run
