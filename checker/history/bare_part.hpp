#pragma once

#include <span>

#include "checker/history/history.hpp"

// Helpers for building the sub-histories that are passed to engines. A *bare* header or history omits the annotations (records of faults
// and other test events), which affect no verdict and can be as numerous as the operations.
namespace clio {

[[nodiscard]] Header bare_header(const History& history);

/// Returns a new header for a history of registers. Only the time settings are copied from `history`.
[[nodiscard]] Header timing_of(const History& history);

/// Like sub_history(), but without the annotations.
[[nodiscard]] SubHistory bare_part(const History& history, std::span<const OpId> operations);

}  // namespace clio
