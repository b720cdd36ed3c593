#pragma once

#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// The reader of a file format may shift timestamps to preserve the order of events that have equal times; `furthest` is the largest shift.
/// If the shift is large enough to distort durations, this function adds a note to the header and clears the header's time unit.
/// Precondition: the reader has finished setting the time unit.
void note_moved_times(Time furthest, Header& header);

/// Returns the note that note_moved_times() added, or an empty string if it added none, which means that durations are not distorted.
[[nodiscard]] std::string_view moved_times(const Header& header);

}  // namespace clio
