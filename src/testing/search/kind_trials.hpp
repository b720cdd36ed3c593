#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "src/testing/search/shrink.hpp"

namespace clio::run {

/// Finds out which kinds of fault a failing run needs, by replays that leave out whole kinds. No limit of time changes its answers, but
/// they mean nothing once the site says stop. It borrows the subject and the options.
class KindTrials {
 public:
  using Kinds = std::vector<std::string>;

  /// Precondition: `whole` is as_run() of a run that shows `wanted`.
  KindTrials(const Subject& subject, Scenario whole, Finding wanted, const ShrinkOptions& options);

  /// Whether the run fails with these kinds alone, and not if any of them is left out too.
  [[nodiscard]] bool needs_exactly(const Kinds& kinds);
  /// Kinds of which that is true.
  [[nodiscard]] Kinds needed();

 private:
  [[nodiscard]] bool fails_with(const Kinds& kinds);

  const Subject& subject_;
  const Scenario whole_;
  const Finding wanted_;
  const ShrinkOptions& options_;
  const Kinds present_;
  std::map<std::size_t, bool> fails_;  ///< by a scenario's fingerprint
  const std::unique_ptr<KeptSnapshots> snapshots_ = subject_.snapshots(1);
};

}  // namespace clio::run
