#pragma once

#include <span>

#include "checker/history/history.hpp"

// Builds partial histories that are only passed to an engine. They omit the annotations, because no verdict depends on them, and a
// recording may have as many annotations as operations.
namespace clio {

/// The history's header without its annotations.
[[nodiscard]] Header bare_header(const History& history);

/// Returns a new header for a history of registers. Only the time settings are copied from `history`.
[[nodiscard]] Header timing_of(const History& history);

/// Like sub_history(), but without the annotations.
[[nodiscard]] SubHistory bare_part(const History& history, std::span<const OpId> operations);

}  // namespace clio
