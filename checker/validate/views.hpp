#pragma once

#include <string>
#include <vector>

#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/models/catalogue.hpp"

namespace clio {

/// An order that explains the reads of one process. It contains the writes that the process has seen; all other writes may follow it.
struct ProcessView {
  ProcessId process{};
  /// If true, `order` includes the process's ok operations in session order, and each read returns the last preceding write of its key.
  /// If false, `order` contains only writes. The model determines which writes a read must see, and none of those may come later in `order`
  /// than the read's source.
  bool serial = true;
  std::vector<OpId> order;
  std::vector<OpId> reads;  ///< the ok reads and compare-and-sets that `order` explains, in session order
};

/// The witness of a model in which each process or each read has its own order. For registers without transactions.
struct ViewWitness {
  std::vector<OpId> sources;       ///< by operation: the write that it observed; kNoOp for the initial value and for non-reads
  std::vector<OpId> agreed;        ///< causal-convergent only: the order of the writes that all processes agree on
  std::vector<ProcessView> views;  ///< one per process with an ok operation; weak-causal may need several per process
};

namespace validate {

/// Validates the witness. Returns a description of the error, or an empty string. It checks that the views respect `witness.agreed`, but
/// leaves the validation of `agreed` itself to check_witness(). Cost: O(n log n), plus O(n) per view.
/// Throws LimitReached if `budget` is not null and reaches a limit.
[[nodiscard]] std::string wrong_views(const History& history, const Model& model, const ViewWitness& witness, Budget* budget = nullptr);

}  // namespace validate
}  // namespace clio
