#pragma once

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Changes a verdict from violated to unknown if the violation may depend on a compare-and-set in a transaction that timed out.
///
/// The models assume that such a compare-and-set writes whenever its transaction takes effect. But a store may also have committed the
/// other writes while the comparison failed. Cost: one pass over the history. Each such compare-and-set, and each earlier write of its key
/// in the same transaction, adds one pass over the counterexample.
void doubt_unsure_cas(const History& history, Verdict& verdict);

}  // namespace clio
