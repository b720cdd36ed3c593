#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "src/testing/search/shrink.hpp"

namespace clio::run {

/// Determines which kinds of fault a failing run needs, by replaying the run with every fault of one kind removed. The time limit for
/// shrinking does not apply. If `options.site.stopped()` becomes true, replays are skipped and the results are meaningless. The subject and
/// the options must outlive this object.
class KindTrials {
 public:
  using Kinds = std::vector<std::string>;

  /// Precondition: `whole` lists its operations and faults explicitly (see as_run()), and its run produces the finding `wanted`.
  KindTrials(const Subject& subject, Scenario whole, Finding wanted, const ShrinkOptions& options);

  /// True if these kinds of fault are sufficient and necessary: the run still fails when all other kinds are removed, but not when one of
  /// `kinds` is removed too. Faults that only delay progress, such as pauses, are kept if `kinds` is not empty and lists no such fault.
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
  std::map<std::size_t, bool> fails_;  ///< whether each scenario tried so far failed, by its fingerprint_of()
  const std::unique_ptr<KeptSnapshots> snapshots_ = subject_.snapshots(1);
};

}  // namespace clio::run
