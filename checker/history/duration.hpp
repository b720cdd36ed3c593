#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "checker/history/history.hpp"
#include "checker/support/result.hpp"

namespace clio {

/// A duration as the user typed it: digits * 10^exponent, in seconds or in the time unit of the history file.
struct Duration {
  std::int64_t digits = 0;
  int exponent = 0;
  bool in_seconds = false;

  friend bool operator==(const Duration&, const Duration&) = default;
};

/// Parses "250", "0.5", "500ms" or "1.5 s". The units are ns, us, µs, ms, s, m, min and h. The error says what was expected.
[[nodiscard]] Result<Duration, std::string> duration_of(std::string_view text);

enum class Rounding : std::uint8_t { down, up };

/// Converts the duration to a history's time unit, capped at kNever - 1. Fails if the duration has a unit but the history's unit is
/// unknown.
[[nodiscard]] Result<Time, std::string> time_of(const Duration& duration, const TimeUnit& unit, Rounding rounding = Rounding::down);

/// Formats a time as "1.25ms" if the unit is known, and otherwise as a plain number, as in the file. duration_of() parses the text back
/// without loss.
[[nodiscard]] std::string duration_text(Time time, const TimeUnit& unit);

}  // namespace clio
