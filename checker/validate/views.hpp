#pragma once

#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// An order that explains reads of one process. It holds the writes that the process has seen; all others may follow at its end.
struct ProcessView {
  ProcessId process{};
  /// True: `order` also holds all ok operations of the process in session order, and each read returns the last write of its key before it.
  /// False: it holds only writes, and each read returns a write that is no older than those which the model makes it see.
  bool serial = true;
  std::vector<OpId> order;
  std::vector<OpId> reads;  ///< the ok reads and compare-and-sets that it explains, in session order
};

/// The witness of a model in which each process or each read has its own order. For registers without transactions.
struct ViewWitness {
  std::vector<OpId> sources;       ///< by operation: the write that it read; kNoOp for the initial value, and for what reads nothing
  std::vector<OpId> agreed;        ///< causal-convergent only: the order of the writes that everyone agrees on
  std::vector<ProcessView> views;  ///< one for each process with an ok operation; weak-causal may have one for each stretch of its reads
};

namespace validate {

/// What is wrong with the witness, or nothing. Of `agreed` it checks only that the views keep it; check_witness() checks the rest.
/// Cost: O(n log n), and O(n) for each view. Throws LimitReached once `budget` is spent, unless that is null.
[[nodiscard]] std::string wrong_views(const History& history, const Model& model, const ViewWitness& witness, Budget* budget = nullptr);

}  // namespace validate
}  // namespace clio
