#pragma once

#include "adapters/format.hpp"

namespace clio {

/// Applies ReadOptions::version_order, ReadOptions::staleness and ReadOptions::settled_after to a history that was read in `format` (null:
/// in several). It is an error if the history has no times of a clock, or if a duration has a unit and the history's unit is unknown.
/// load() and read_text() call this. Cost: nothing without these options, else O(n).
[[nodiscard]] HistoryOrErrors with_asked_durations(History history, const Format* format, const ReadOptions& options);

/// A copy of the history with one more note. Cost: O(n).
[[nodiscard]] History with_reader_note(const History& history, Warning note);

}  // namespace clio
