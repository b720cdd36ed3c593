#pragma once

#include <optional>

#include "checker/measures/staleness.hpp"
#include "src/analysis/judgement/asynchrony.hpp"
#include "src/analysis/judgement/statistics.hpp"

namespace clio {

/// Everything that `clio stats` says of one history.
struct MeasuredHistory {
  Statistics statistics;
  std::optional<Staleness> staleness;
  Atomicity atomicity;  ///< with `staleness`
  Asynchrony asynchrony;
};

}  // namespace clio
