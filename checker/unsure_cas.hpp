#pragma once

#include "checker/history/history.hpp"
#include "checker/verdict.hpp"

namespace clio {

/// Makes a violation unknown if it may depend on a compare-and-set in a transaction that timed out.
///
/// The models let such a compare-and-set write whenever its transaction takes effect. But a store may also have committed the other
/// writes while the comparison failed. Cost: a pass over the history, and one over the counterexample for each such
/// compare-and-set and each write that it may hide.
void doubt_unsure_cas(const History& history, Verdict& verdict);

}  // namespace clio
