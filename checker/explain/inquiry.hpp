#pragma once

#include <cstddef>
#include <optional>

#include "checker/explain/contradiction.hpp"
#include "checker/explain/core.hpp"
#include "checker/limits.hpp"

namespace clio {

/// Selects which reads to consider: the reads of one process, or a single read. The default is all reads.
struct View {
  std::optional<ProcessId> process = {};
  std::optional<std::size_t> read = {};  ///< the read's Case::Read::number
};

/// Finds a short contradiction in `at`, using only the reads that `view` selects. A Case is a violating set of transactions, with one
/// possible source assigned to each read. The caller must fill in the contradiction's sources and its number of cases. Returns nullopt if
/// there is no contradiction, the case is too large, or the budget runs out.
[[nodiscard]] std::optional<Contradiction> contradiction_in(const Case& at, const View& view, Budget& budget);

}  // namespace clio
