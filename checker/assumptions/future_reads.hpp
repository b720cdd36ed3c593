#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "checker/check_options.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// Detects satisfied verdicts that depend on a read from the future: a read of a write that was called after the read had returned
/// (docs/semantics.md, "Reads from the future"). Lifetime: borrows its arguments.
class FutureReadCheck {
 public:
  FutureReadCheck(const BaseRelations& relations, const CheckOptions& options) : relations_(relations), options_(options) {}

  /// Rechecks a verdict from decide_models() that may rely on a read from the future, and updates it as CheckOptions::future_reads
  /// specifies. Results are cached, so each model is rechecked at most once.
  void settle(Verdict& verdict);

 private:
  /// Returns the verdict that results when reads from the future are forbidden.
  [[nodiscard]] Verdict without_future_reads(const Verdict& verdict);
  [[nodiscard]] Verdict decide(const Model& model, const Limits& limits);

  const BaseRelations& relations_;
  const CheckOptions& options_;
  std::optional<History> in_time_;  // a copy of the history in which reads from the future are forbidden
  std::optional<BaseRelations> relations_in_time_;
  std::vector<Verdict> known_;
  std::chrono::nanoseconds spare_time_ = std::chrono::seconds(1);  // the time left for rechecks; applies only to FutureReads::told
};

}  // namespace clio
