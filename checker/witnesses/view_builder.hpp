#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "checker/relations/base_relations.hpp"
#include "checker/validate/views.hpp"

namespace clio {

/// Builds the *view* of each process: an order of operations that explains the process's reads. The inputs are `witness.sources` and
/// `witness.agreed`. Views are serial if possible (see ProcessView::serial). For weak-causal, a process gets several views if one order
/// cannot explain all its reads.
/// Each view takes one or more attempts. Returns an empty vector if `attempts_max` attempts in total are not enough.
/// Precondition: the sources satisfy the model. Cost: O(n) for each attempt, and O(n * processes) in the worst case. Throws LimitReached.
[[nodiscard]] std::vector<ProcessView> build_views(const BaseRelations& relations, const Model& model, const ViewWitness& witness,
                                                   std::size_t attempts_max, Budget& budget);

/// For causal and pram: returns a serial view of the process, extended with the writes that the process has not seen. Certificates require
/// these writes. Returns nullopt if the sources in `witness` allow no such view. Cost: O(n log n). Throws LimitReached.
[[nodiscard]] std::optional<std::vector<OpId>> complete_order(const BaseRelations& relations, const Model& model,
                                                              const ViewWitness& witness, ProcessId process, Budget& budget);

}  // namespace clio
