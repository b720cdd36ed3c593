#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <vector>

#include "checker/check_options.hpp"
#include "checker/relations/base_relations.hpp"

namespace clio {

/// An operation that a model cannot explain.
struct AnomalousOperation {
  OpId op = kNoOp;
  /// Sorted operations that include `op` and violate the model on their own. The other reads among them are those that `op` conflicts
  /// with. The updates need not be minimal.
  std::vector<OpId> counterexample;
};

/// The anomalous reads of a history under one model (docs/anomalies.md).
///
/// The ok reads are taken in the order of their responses. A read is *anomalous* if the model cannot explain it together with all updates
/// and the earlier reads that are not anomalous.
struct AnomalyList {
  enum class Extent : std::uint8_t {
    exact,           ///< all anomalous reads
    first_reads,     ///< the anomalous reads among the first `decided_reads`; a limit stopped the list there
    disjoint,        ///< operations with disjoint counterexamples, because the definition does not apply
    first_disjoint,  ///< likewise, until a limit stopped the list
  };
  const Model* model = nullptr;
  Extent extent = Extent::exact;
  std::vector<AnomalousOperation> operations;  ///< in the order of their responses
  std::size_t reads = 0;                       ///< the ok reads of the history
  std::size_t decided_reads = 0;

  [[nodiscard]] bool is_stopped() const { return extent == Extent::first_reads || extent == Extent::first_disjoint; }
  [[nodiscard]] bool is_of_reads() const { return extent == Extent::exact || extent == Extent::first_reads; }
};

/// Lists the anomalous reads for a violated verdict. Never guesses: the list stops at the first read that cannot be decided.
///
/// `options.limits.time` limits the whole list. So does `operations_max`, which is the total size of the checks that it may make, and
/// which does not depend on the machine. Cost: a few checks of the whole history, and one of a window for each anomalous read.
[[nodiscard]] AnomalyList list_anomalies(const BaseRelations& relations, const Verdict& violated, const CheckOptions& options = {},
                                         std::uint64_t operations_max = std::numeric_limits<std::uint64_t>::max());

/// Minimises and explains the counterexample of each operation. An entry is empty if a limit of `options` prevented that.
[[nodiscard]] std::vector<std::optional<Counterexample>> explain_anomalies(const BaseRelations& relations, const Model& model,
                                                                           std::span<const AnomalousOperation> operations,
                                                                           const CheckOptions& options);

/// Returns only the name of each anomaly in the list, which costs much less.
[[nodiscard]] std::vector<std::optional<Anomaly>> anomaly_names(const BaseRelations& relations, const AnomalyList& list,
                                                                const CheckOptions& options);

}  // namespace clio
