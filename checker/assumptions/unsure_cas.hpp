#pragma once

#include <optional>

#include "checker/assumptions/alternative.hpp"

namespace clio {

/// Returns an unknown verdict if the violation may depend on a compare-and-set in a transaction that timed out. No engine can decide that.
///
/// The models assume that if such a transaction committed, its compare-and-set succeeded. In a real store, however, the comparison may have
/// failed although the transaction's other writes committed.
/// Cost: one pass over the history. Each timed-out compare-and-set adds O(k) passes over the counterexample, where k is the number of times
/// that its transaction writes its key.
[[nodiscard]] std::optional<Alternative> with_failed_cas(const History& history, const Verdict& violation);

}  // namespace clio
