#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <vector>

#include "src/testing/search/shrink_budget.hpp"

namespace clio::run {

/// The state of shrinking: the smallest scenario that is known to fail, what its run showed, and which others did not fail. The passes
/// (passes.hpp) propose candidates to it. It borrows the subject, the options and the budget.
class Shrinker {
 public:
  Shrinker(const Subject& subject, const Scenario& scenario, Trial failing, const ShrinkOptions& options, ShrinkBudget& budget);

  [[nodiscard]] const Subject& subject() const { return subject_; }
  [[nodiscard]] const Scenario& best() const { return best_; }
  /// The run of best().
  [[nodiscard]] const RunRecord& record() const { return failing_.record; }
  /// Its calls are in ascending order. A finding that names none but has a time gets the last call before that.
  [[nodiscard]] const Finding& finding() const { return failing_.finding; }

  /// Runs the candidate, and makes it best() if it fails. It runs none that is best(), or is known not to fail, or comes late().
  bool try_out(const Scenario& candidate);
  /// The same for a changed copy of best().
  bool try_change(const std::function<void(Scenario&)>& change);
  /// Runs best() itself.
  [[nodiscard]] bool fails_again();
  /// Whether a run of this scenario was judged, and did not fail.
  [[nodiscard]] bool is_known_to_pass(const Scenario& scenario) const;
  /// As in Shrunk.
  [[nodiscard]] const std::string& why_slow() const { return why_slow_; }

  /// Whether no further try may begin.
  [[nodiscard]] bool late() const { return budget_.is_used_up(); }

 private:
  [[nodiscard]] Trial::Outcome run(const Scenario& candidate);
  void adopt(Scenario scenario, Trial failing);

  const Subject& subject_;
  const ShrinkOptions& options_;
  ShrinkBudget& budget_;
  const Finding wanted_;
  std::optional<Invoked> kept_call_;  ///< of Finding::Keeps::its_call
  Scenario best_;
  Trial failing_;
  std::map<std::size_t, Trial::Outcome> refuted_;  ///< by fingerprint
  std::string why_slow_;
};

}  // namespace clio::run
