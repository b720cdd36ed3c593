#pragma once

#include <vector>

#include "checker/check.hpp"

namespace clio::versions {

/// Verdict::engine of a verdict that NoOpCheck has made unknown. A longer search would not decide it.
inline constexpr const char* kDependsOnNoOps = "updates without a version";

/// Detects violations that hold only if some update created a version, although the update may have been a *no-op*: one that changed
/// nothing (docs/semantics.md, "Updates that change nothing"). Lifetime: borrows its arguments.
class NoOpCheck {
 public:
  NoOpCheck(const History& history, const CheckOptions& options) : history_(history), options_(options) {}

  /// If the verdict is such a violation, replaces it with another violation of the model, or else with unknown.
  /// Cost: O(n log n), unless the counterexample has a possible no-op. Then the history is checked again, at most twice for each repeated
  /// value on the counterexample's keys.
  void settle(Verdict& verdict);

 private:
  /// Returns those of the operations that may be no-ops, and whose value a versioned read among the operations may have seen.
  [[nodiscard]] std::vector<OpId> possible_no_ops(const std::vector<OpId>& operations) const;
  [[nodiscard]] Verdict recheck(const Verdict& violation, const std::vector<OpId>& no_ops) const;

  const History& history_;
  const CheckOptions& options_;
  std::vector<bool> shares_version_;  // updates_with_shared_versions(), once it is needed
  std::vector<Verdict> settled_;
};

}  // namespace clio::versions
