#include "checker/wording/phrases.hpp"

#include <array>
#include <cmath>
#include <format>

namespace clio {

std::string how_often(std::size_t count) { return count == 1 ? "once" : count == 2 ? "twice" : how_many(count, "time"); }

std::string how_many(std::size_t count, const std::string& noun) { return std::to_string(count) + " " + noun + (count == 1 ? "" : "s"); }

std::string rounded_duration(Time begin, Time end, int exponent) {
  static constexpr std::array<const char*, 4> kUnits{"ns", "us", "ms", "s"};
  double length = static_cast<double>(WideSum{end} - begin) * std::pow(10.0, exponent + 9);
  std::size_t unit = 0;
  for (; length >= 999.5 && unit + 1 < kUnits.size(); ++unit) length /= 1000;
  const bool whole = length >= 9.95 || std::llround(length * 10) % 10 == 0;
  return std::format("{:.{}f} {}", length, whole ? 0 : 1, kUnits[unit]);
}

}  // namespace clio
