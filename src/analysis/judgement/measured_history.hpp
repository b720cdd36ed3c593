#pragma once

#include <optional>

#include "checker/measures/staleness.hpp"
#include "src/analysis/judgement/asynchrony.hpp"
#include "src/analysis/judgement/statistics.hpp"

namespace clio {

/// Everything that `clio stats` reports about one history.
struct MeasuredHistory {
  Statistics statistics;
  std::optional<Staleness> staleness;
  Atomicity atomicity;  ///< valid only if `staleness` is set
  Asynchrony asynchrony;
  std::optional<History> completed;  ///< a partial log with its assumed writes; all measures but `statistics` then refer to it
};

}  // namespace clio
