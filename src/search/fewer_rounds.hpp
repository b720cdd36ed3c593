#pragma once

#include <chrono>
#include <cstddef>

#include "src/search/shrink.hpp"

namespace clio::run {

/// A run that is drawn, and fails.
struct FailingDraw {
  Scenario scenario;
  Trial trial;
  std::size_t tried = 0;  ///< the runs that it took to find it
};

/// Looks for a run that fails in the same way, in the same world, with fewer rounds. No try begins after the deadline. Precondition: the
/// scenario's calls come on demand.
[[nodiscard]] FailingDraw with_fewer_rounds(const Subject& subject, FailingDraw failing, const ShrinkOptions& options,
                                            std::chrono::steady_clock::time_point deadline);

}  // namespace clio::run
