#pragma once

#include "checker/engines/along_times.hpp"
#include "checker/engines/engine.hpp"

namespace clio {

/// Like decide_linearizable(), but answers unknown after a number of steps that is linear in the history. A brief attempt suffices for
/// the polynomial methods and for a search that seldom backtracks. The answer does not depend on the threads.
[[nodiscard]] Finding attempt_linearizable(const BaseRelations& relations, Budget& budget, Effort effort);

}  // namespace clio
