#pragma once

#include "adapters/format.hpp"

namespace clio {

/// Applies the options --version-order, --staleness and --settled-after to a history that has just been read. --staleness and
/// --settled-after each take a duration, such as 500ms. Returns an error if the duration cannot be converted to the history's time unit,
/// for example because that unit is unknown. `format` is the file's format, or null for a mix of formats. Cost: O(n) if an option is set.
/// It first calls with_request_bounds(), because these options depend on the times.
[[nodiscard]] HistoryOrErrors with_asked_durations(History history, const Format* format, const ReadOptions& options);

/// Returns a copy of the history with `note` added to the notes in its Header. Cost: O(n).
[[nodiscard]] History with_reader_note(const History& history, Warning note);

}  // namespace clio
