#pragma once

#include <string>

#include "checker/history/duration.hpp"

namespace clio {

/// A length of time with three significant digits. It stays as it is if the unit is unknown, because the file's numbers are then shown
/// as they stand. Precondition: it is not negative.
[[nodiscard]] Time rounded_time(Time length, const TimeUnit& unit, Rounding rounding);

/// "12.9s", which an option takes as it stands.
[[nodiscard]] std::string typable_time(Time length, const TimeUnit& unit, Rounding rounding);

/// "12.8 s". It is rounded down, because most measured times are lower bounds.
[[nodiscard]] std::string measured_time(Time length, const TimeUnit& unit);

}  // namespace clio
