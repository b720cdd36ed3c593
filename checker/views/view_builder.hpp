#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "checker/relations/base_relations.hpp"
#include "checker/validate/views.hpp"

namespace clio {

/// Builds the *view* of each process, an order of operations that explains its reads, from `witness.sources` and `witness.agreed`. If
/// possible, a view is a serial order that includes the process's reads. Otherwise the view orders only the writes; for weak-causal, it
/// explains as many reads as a single order can. The result is empty if `attempts_max` attempts are not enough. Precondition: the sources
/// satisfy the model. Throws LimitReached.
/// Cost: O(n) for each attempt at an order, and O(n * processes) in the worst case.
[[nodiscard]] std::vector<ProcessView> build_views(const BaseRelations& relations, const Model& model, const ViewWitness& witness,
                                                   std::size_t attempts_max, Budget& budget);

/// For causal and pram: returns a serial view of the process, extended with the writes that the process has not seen. Certificates require
/// these writes. Returns nullopt if the sources in `witness` allow no such view. Cost: O(n log n). Throws LimitReached.
[[nodiscard]] std::optional<std::vector<OpId>> complete_order(const BaseRelations& relations, const Model& model,
                                                              const ViewWitness& witness, ProcessId process, Budget& budget);

}  // namespace clio
