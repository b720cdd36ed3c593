// Durations are decimal numbers throughout, so a bound that Clio prints is the same bound when it is typed again.
// Tested by tests/checker/history/duration_test.cpp.

#include "checker/history/duration.hpp"

#include <algorithm>
#include <array>

namespace clio {
namespace {

struct NamedUnit {
  std::string_view name;
  int exponent;
  std::int64_t factor = 1;
};

// duration_text() uses the first four.
constexpr std::array<NamedUnit, 8> kNamedUnits{
    {{"s", 0}, {"ms", -3}, {"us", -6}, {"ns", -9}, {"µs", -6}, {"m", 1, 6}, {"min", 1, 6}, {"h", 2, 36}}};

/// number * 10^exponent, without needless zeros.
std::string shifted_text(Time number, int exponent) {
  std::string text = std::to_string(number);
  if (number == 0) return text;
  if (exponent >= 0) return text.append(static_cast<std::size_t>(exponent), '0');
  const auto places = static_cast<std::size_t>(-exponent);
  if (text.size() <= places) text.insert(0, places + 1 - text.size(), '0');
  text.insert(text.size() - places, ".");
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text;
}

}  // namespace

Result<Duration, std::string> duration_of(std::string_view text) {
  const auto wrong = [&](const char* expected) { return Unexpected("found \"" + std::string(text) + "\"; expected " + expected); };
  const std::string_view number = text.substr(0, text.find_first_not_of("0123456789."));
  std::string_view name = text.substr(number.size());
  if (name.size() > 1 && name.front() == ' ') name.remove_prefix(1);
  const auto unit = std::ranges::find_if(kNamedUnits, [&](const NamedUnit& known) { return known.name == name; });
  if (number.empty() || number == "." || number.find('.') != number.rfind('.') || (!name.empty() && unit == kNamedUnits.end())) {
    return wrong("a duration such as 500ms or 1.5s (ns, us, ms, s, min, h), or a number in the unit of the history's times");
  }
  const std::int64_t factor = name.empty() ? 1 : unit->factor;
  Duration duration{.exponent = name.empty() ? 0 : unit->exponent, .in_seconds = !name.empty()};
  for (std::size_t i = 0; i < number.size(); ++i) {
    if (number[i] == '.') continue;
    const std::int64_t digit = (number[i] - '0') * factor;
    if (duration.digits > (kNever - digit) / 10 || duration.exponent < -40) return wrong("a duration with fewer digits");
    duration.digits = duration.digits * 10 + digit;
    if (i > number.find('.')) --duration.exponent;
  }
  return duration;
}

Result<Time, std::string> time_of(const Duration& duration, const TimeUnit& unit, Rounding rounding) {
  if (duration.in_seconds && !unit.exponent) {
    return Unexpected(
        std::string("the history does not specify its time unit; write the duration as a plain number in the unit of the history's times"));
  }
  int shift = duration.exponent + (duration.in_seconds ? -*unit.exponent : unit.decimals);
  Time time = duration.digits;
  for (; shift > 0; --shift) time = time > kNever / 10 ? kNever : time * 10;
  for (; shift < 0; ++shift) time = time / 10 + (rounding == Rounding::up && time % 10 != 0 ? 1 : 0);
  return std::min(time, kNever - 1);
}

std::string duration_text(Time time, const TimeUnit& unit) {
  if (!unit.exponent || time == 0) return shifted_text(time, -unit.decimals);
  const int magnitude = static_cast<int>(std::to_string(time).size()) - 1 + *unit.exponent;
  const NamedUnit& named =
      *std::find_if(kNamedUnits.begin(), kNamedUnits.begin() + 3, [&](const NamedUnit& known) { return known.exponent <= magnitude; });
  return shifted_text(time, *unit.exponent - named.exponent) + std::string(named.name);
}

}  // namespace clio
