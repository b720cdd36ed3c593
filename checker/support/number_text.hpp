#pragma once

#include <charconv>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

#include "checker/support/decimal.hpp"

namespace clio {

/// The shortest text that reads back as the same integer or finite double.
template <class T>
[[nodiscard]] std::string number_as_text(T number) {
  if constexpr (std::is_floating_point_v<T>) {
    return decimal_text(number);
  } else {
    return std::to_string(number);
  }
}

/// Parses the whole text as an integer or a finite double. Returns false if parsing fails.
template <class T>
[[nodiscard]] bool read_number_text(std::string_view text, T& number) {
  if constexpr (std::is_floating_point_v<T>) {
    const std::optional<double> read = decimal_of(text);
    number = read.value_or(number);
    return read.has_value();
  } else {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc{} && end == text.data() + text.size();
  }
}

}  // namespace clio
