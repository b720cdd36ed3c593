#pragma once

#include <string_view>

#include "checker/history/history.hpp"

namespace clio {

/// Tells the header that its reader moved times by up to `furthest` to keep the order of events that share a time. If that falsifies
/// durations, the header gets a note and loses its unit. Precondition: the unit is settled.
void note_moved_times(Time furthest, Header& header);

/// That note. It is empty if durations can be measured.
[[nodiscard]] std::string_view moved_times(const Header& header);

}  // namespace clio
