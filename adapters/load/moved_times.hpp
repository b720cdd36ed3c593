#pragma once

#include <optional>
#include <string_view>

#include "adapters/events/pairing.hpp"
#include "checker/history/history.hpp"

namespace clio {

/// Stores the shifts in the header, for recorded_time().
void keep_shifts(const events::OrderedTimes& times, Header& header);

/// Returns the file's own value of one of the history's times, or nullopt if the file has none or it is not known.
[[nodiscard]] std::optional<Time> recorded_time(const Header& header, Time time);

/// Adds a warning to the header and clears its time unit if the timestamps were shifted too far for durations to be reliable. Readers shift
/// equal timestamps apart to keep events in order (events::OrderedTimes), and `furthest` is the largest shift. Precondition: the reader has
/// finished setting the time unit.
void note_moved_times(Time furthest, Header& header);

/// Returns the text of the note that note_moved_times() added, or an empty string if it added none.
[[nodiscard]] std::string_view moved_times(const Header& header);

}  // namespace clio
