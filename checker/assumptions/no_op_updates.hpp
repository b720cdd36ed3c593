#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checker/budget/shared_time.hpp"
#include "checker/check_options.hpp"

namespace clio::versions {

/// Verdict::engine of a verdict that NoOpCheck has made unknown. A longer search would not decide it.
inline constexpr const char* kDependsOnNoOps = "updates without a version";

/// Returns a view of the history in which AmbiguousReads::late have their versions again.
[[nodiscard]] History with_versions_of_late_reads(const History& history);

/// Detects verdicts that depend on whether an update was a *no-op*: one that changed nothing, and created no version
/// (docs/semantics.md, "Updates that change nothing"), or on versions that may have restarted. Lifetime: borrows its arguments.
class NoOpCheck {
 public:
  NoOpCheck(const History& history, const CheckOptions& options, Recheck check)
      : history_(history), options_(options), check_(std::move(check)) {}

  /// Replaces such a verdict with a violation that does not depend on no-ops, or else with unknown.
  /// Cost: O(n log n), unless the counterexample has a possible no-op or the history has late reads. Then the history is checked again.
  void settle(Verdict& verdict);

 private:
  void settle_violation(Verdict& violation);
  void settle_pass(Verdict& pass);
  [[nodiscard]] const Verdict* known_for(const Model& model) const;
  [[nodiscard]] CheckOptions options_of_recheck() const;
  [[nodiscard]] bool is_only_one_with_version(OpId update) const;
  /// Returns those of the operations that may be no-ops, and whose value a versioned read among the operations may have seen.
  [[nodiscard]] std::vector<OpId> possible_no_ops(const std::vector<OpId>& operations) const;
  [[nodiscard]] std::optional<Verdict> with_optional_no_ops(const Verdict& violation, std::vector<OpId> no_ops) const;
  /// Returns the verdict on `relaxed` if it is a violation, and otherwise unknown.
  [[nodiscard]] Verdict recheck(const Verdict& violation, const History& relaxed, const std::string& doubt) const;
  /// Returns nothing if the violation stands as it is.
  [[nodiscard]] std::optional<Verdict> reconsidered(const Verdict& violation) const;

  const History& history_;
  const CheckOptions& options_;
  Recheck check_;
  // These are computed for the first violation.
  std::vector<bool> shares_version_;  // updates_with_shared_versions()
  std::vector<bool> repeats_value_;   // updates_that_repeat_a_value()
  std::vector<bool> may_restart_;     // keys_that_may_restart()
  std::optional<bool> needs_late_versions_;
  std::optional<SharedTime> shared_;  // of all rechecks after the first certain violation
  std::vector<Verdict> rechecked_;
};

}  // namespace clio::versions
