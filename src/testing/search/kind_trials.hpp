#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "src/testing/search/shrink.hpp"

namespace clio::run {

/// Determines which kinds of fault a failing run needs, by replaying the run with every fault of one kind removed. The results do not
/// depend on any time limit. They are meaningless if `options.site.stopped()` becomes true. The subject and the options must outlive this
/// object.
class KindTrials {
 public:
  using Kinds = std::vector<std::string>;

  /// Precondition: `whole` is the result of as_run() for a run that produces `wanted`.
  KindTrials(const Subject& subject, Scenario whole, Finding wanted, const ShrinkOptions& options);

  /// True if these kinds of fault are sufficient and necessary: the run still fails when all other kinds are removed, but not when one of
  /// `kinds` is removed too.
  [[nodiscard]] bool needs_exactly(const Kinds& kinds);
  /// Returns a set of kinds for which needs_exactly() is true.
  [[nodiscard]] Kinds needed();

 private:
  [[nodiscard]] bool fails_with(const Kinds& kinds);

  const Subject& subject_;
  const Scenario whole_;
  const Finding wanted_;
  const ShrinkOptions& options_;
  const Kinds present_;
  std::map<std::size_t, bool> fails_;  ///< cached results, by fingerprint_of() the scenario
  const std::unique_ptr<KeptSnapshots> snapshots_ = subject_.snapshots(1);
};

}  // namespace clio::run
