#pragma once

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Changes a verdict from violated to unknown if the violation may depend on a compare-and-set in a transaction that timed out.
///
/// The models assume that if such a transaction committed, its compare-and-set succeeded. In a real store, however, the comparison may have
/// failed although the transaction's other writes committed.
/// Cost: one pass over the history. Each timed-out compare-and-set adds O(k) passes over the counterexample, where k is the number of times
/// that its transaction writes its key.
void doubt_unsure_cas(const History& history, Verdict& verdict);

}  // namespace clio
