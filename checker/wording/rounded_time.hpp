#pragma once

#include <string>

#include "checker/history/duration.hpp"

namespace clio {

/// Rounds a duration to three significant digits. If the unit is unknown, the duration is not rounded, because times are then shown exactly
/// as in the file. Precondition: `length` is not negative.
[[nodiscard]] Time rounded_time(Time length, const TimeUnit& unit, Rounding rounding);

/// Formats a duration as "12.9s", which can be passed to a command-line option.
[[nodiscard]] std::string typable_time(Time length, const TimeUnit& unit, Rounding rounding);

/// Formats a duration as "12.8 s". Rounds down, so that a measured lower bound is still a lower bound when displayed.
[[nodiscard]] std::string measured_time(Time length, const TimeUnit& unit);

}  // namespace clio
