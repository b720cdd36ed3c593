#pragma once

#include "checker/engines/along_times.hpp"
#include "checker/engines/engine.hpp"

namespace clio {

/// Like decide_linearizable(), but gives up and returns unknown after a number of steps that is linear in the history's size. Effort::brief
/// is enough for the polynomial methods and for a search that rarely backtracks. The result does not depend on the number of threads.
[[nodiscard]] Finding attempt_linearizable(const BaseRelations& relations, Budget& budget, Effort effort);

}  // namespace clio
