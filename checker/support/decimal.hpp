#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace clio {

/// The shortest text that reads back as the same number: 0.1, 1e+300. Precondition: `number` is finite.
[[nodiscard]] std::string decimal_text(double number);

/// Parses the whole text as a finite number: digits with an optional minus sign, decimal point and exponent. Returns nullopt otherwise.
[[nodiscard]] std::optional<double> decimal_of(std::string_view text);

}  // namespace clio
