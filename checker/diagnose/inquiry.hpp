#pragma once

#include <cstddef>
#include <optional>

#include "checker/diagnose/contradiction.hpp"
#include "checker/diagnose/core.hpp"
#include "checker/limits.hpp"

namespace clio {

/// Selects which reads to consider: the reads of one process, or a single read. The default is all reads.
struct View {
  std::optional<ProcessId> process = {};
  std::optional<std::size_t> read = {};  ///< the read's Case::Read::number
};

/// Finds a short cycle of transactions that the model forbids, using only the reads that `view` selects. `at` contains the transactions of
/// a core, with one source chosen for each read. The caller must fill in Contradiction::sources and Contradiction::cases. Returns nullopt
/// if there is no such cycle, `at` is too large, or the budget runs out.
[[nodiscard]] std::optional<Contradiction> contradiction_in(const Case& at, const View& view, Budget& budget);

}  // namespace clio
