#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checker/assumptions/alternative.hpp"

namespace clio::versions {

/// Verdict::engine of a verdict that is unknown because of an assumption about versions. A longer search would not decide it.
inline constexpr const char* kDependsOnNoOps = "updates without a version";

/// Returns a view of the history in which AmbiguousReads::late have their versions again.
[[nodiscard]] History with_versions_of_late_reads(const History& history);

/// Decides models without the engines' assumptions about versions. For example, an update may have been a *no-op*: one that changed
/// nothing, and created no version (docs/semantics.md, "Updates that change nothing").
///
/// Each function returns nothing if the verdict does not rely on its assumption. That costs O(n log n). Otherwise it checks the history
/// again. Lifetime: borrows its arguments.
class VersionChecks {
 public:
  VersionChecks(const History& history, const Rechecker& recheck) : history_(history), recheck_(recheck) {}

  [[nodiscard]] std::optional<Alternative> with_restarts(const Verdict& violation);
  [[nodiscard]] std::optional<Alternative> with_own_versions(const Verdict& violation);
  [[nodiscard]] std::optional<Alternative> with_no_ops(const Verdict& violation);
  [[nodiscard]] std::optional<Alternative> with_late_versions(const Verdict& pass);

 private:
  [[nodiscard]] bool is_only_one_with_version(OpId update) const;
  /// Returns those of the operations that may be no-ops, and whose value a versioned read among the operations may have seen.
  [[nodiscard]] std::vector<OpId> possible_no_ops(const std::vector<OpId>& operations);
  [[nodiscard]] std::optional<Verdict> with_optional_no_ops(const Verdict& violation, std::vector<OpId> no_ops);
  [[nodiscard]] Alternative on(const History& relaxed, const Verdict& violation, const std::string& doubt) const;
  [[nodiscard]] Alternative without_read_versions(const Verdict& violation, const std::string& doubt);

  const History& history_;
  const Rechecker& recheck_;
  // These are computed when they are first needed.
  std::vector<bool> shares_version_;  // updates_with_shared_versions()
  std::vector<bool> repeats_value_;   // updates_that_repeat_a_value()
  std::vector<bool> may_restart_;     // keys_that_may_restart()
  std::optional<bool> needs_late_versions_;
};

}  // namespace clio::versions
