#pragma once

#include <cstddef>
#include <string>

#include "checker/history/ids.hpp"

namespace clio {

/// Capitalises a leading "process ", so that a name like "process 7" can start a sentence.
[[nodiscard]] inline std::string with_capital(std::string text) {
  if (text.starts_with("process ")) text.front() = 'P';
  return text;
}

/// "once", "twice", "3 times".
[[nodiscard]] std::string how_often(std::size_t count);

/// Returns "1 write" or "3 writes". `noun` must form its plural with "s".
[[nodiscard]] std::string how_many(std::size_t count, const std::string& noun);

/// Formats the time from `begin` to a later `end`, rounded for display: "1.7 ms", "340 us", "12 s". `begin` and `end` are in units of
/// 10^exponent seconds.
[[nodiscard]] std::string rounded_duration(Time begin, Time end, int exponent);

__extension__ using WideSum = __int128;  ///< wide enough for the sum of a counter's additions

[[nodiscard]] inline std::string sum_text(WideSum sum) {
  std::string digits;
  for (WideSum rest = sum < 0 ? -sum : sum; digits.empty() || rest > 0; rest /= 10) digits.insert(0, 1, static_cast<char>('0' + rest % 10));
  return sum < 0 ? "-" + digits : digits;
}

}  // namespace clio
