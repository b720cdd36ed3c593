#pragma once

#include "adapters/format.hpp"

namespace clio {

/// Applies the ReadOptions fields `version_order`, `staleness` and `settled_after` to a history. `format` is the format that the history
/// was read from, or null if it combines several formats. Returns an error if a duration option is set but the history has no clock times,
/// or if the duration has a unit but the history's time unit is unknown. load() and read_text() call this. Cost: O(n) if one of the options
/// is set.
[[nodiscard]] HistoryOrErrors with_asked_durations(History history, const Format* format, const ReadOptions& options);

/// Returns a copy of the history with `note` added to the notes in its Header. Cost: O(n).
[[nodiscard]] History with_reader_note(const History& history, Warning note);

}  // namespace clio
