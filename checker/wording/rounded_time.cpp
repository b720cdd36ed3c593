// Tested by tests/checker/history/rounded_time_test.cpp.
#include "checker/wording/rounded_time.hpp"

namespace clio {

Time rounded_time(Time length, const TimeUnit& unit, Rounding rounding) {
  if (!unit.exponent) return length;
  Time step = 1;
  while (length / step >= 1000) step *= 10;
  const Time lower = length / step * step;
  if (rounding == Rounding::down || lower == length) return lower;
  return lower < kNever - step ? lower + step : length;
}

std::string typable_time(Time length, const TimeUnit& unit, Rounding rounding) {
  return duration_text(rounded_time(length, unit, rounding), unit);
}

std::string measured_time(Time length, const TimeUnit& unit) {
  std::string text = typable_time(length, unit, Rounding::down);
  if (const std::size_t letter = text.find_first_not_of("0123456789."); letter != std::string::npos) text.insert(letter, " ");
  return text;
}

}  // namespace clio
