#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "checker/check.hpp"

namespace clio {

/// Determines whether a model holds only because a read returns a write that was called after the read had returned (docs/semantics.md,
/// "Reads from the future"). Lifetime: borrows its arguments.
class FutureReadCheck {
 public:
  FutureReadCheck(const BaseRelations& relations, const CheckOptions& options) : relations_(relations), options_(options) {}

  /// Applies CheckOptions::future_reads to a verdict from decide_models(). Results are cached, so each model is rechecked at most once.
  void settle(Verdict& verdict);

 private:
  /// Returns the verdict that results when reads from the future are forbidden.
  [[nodiscard]] Verdict without_future_reads(const Verdict& verdict);
  [[nodiscard]] Verdict decide(const Model& model, const Limits& limits);

  const BaseRelations& relations_;
  const CheckOptions& options_;
  std::optional<History> in_time_;  // the history with Header::reads_in_time
  std::optional<BaseRelations> relations_in_time_;
  std::vector<Verdict> known_;
  std::chrono::nanoseconds spare_time_ = std::chrono::seconds(1);  // the time left for rechecks under FutureReads::told
};

}  // namespace clio
