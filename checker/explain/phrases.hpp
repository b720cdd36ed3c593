#pragma once

#include <string>

namespace clio {

/// Names like "process 7" may start a sentence.
[[nodiscard]] inline std::string with_capital(std::string text) {
  if (text.starts_with("process ")) text.front() = 'P';
  return text;
}

__extension__ using WideSum = __int128;  ///< of a counter's additions

[[nodiscard]] inline std::string sum_text(WideSum sum) {
  std::string digits;
  for (WideSum rest = sum < 0 ? -sum : sum; digits.empty() || rest > 0; rest /= 10) digits.insert(0, 1, static_cast<char>('0' + rest % 10));
  return sum < 0 ? "-" + digits : digits;
}

}  // namespace clio
