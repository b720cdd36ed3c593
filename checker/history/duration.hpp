#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"
#include "checker/support/result.hpp"

namespace clio {

/// A length of time as somebody typed it: digits * 10^exponent, in seconds or in the unit of the history's file.
struct Duration {
  std::int64_t digits = 0;
  int exponent = 0;
  bool in_seconds = false;

  friend bool operator==(const Duration&, const Duration&) = default;
};

/// Reads "250", "0.5", "500ms" or "1.5 s"; the units are ns, us, µs, ms, s, m, min and h. The error says what was expected.
[[nodiscard]] Result<Duration, std::string> duration_of(std::string_view text);

enum class Rounding : std::uint8_t { down, up };

/// The duration in steps of a history's time, at most kNever - 1. An error if it has a unit and the history's unit is unknown.
[[nodiscard]] Result<Time, std::string> time_of(const Duration& duration, const TimeUnit& unit, Rounding rounding = Rounding::down);

/// "1.25ms" where the unit is known, else a number as the file writes its times. It is exact, and duration_of() reads it.
[[nodiscard]] std::string duration_text(Time time, const TimeUnit& unit);

}  // namespace clio
