#include "checker/support/decimal.hpp"

#include <cerrno>
#include <charconv>
#include <cmath>
#include <cstdlib>

namespace clio {

std::string decimal_text(double number) {
  char text[64];
  return {text, std::to_chars(text, text + sizeof text, number).ptr};
}

#ifdef __cpp_lib_to_chars

std::optional<double> decimal_of(std::string_view text) {
  double number = 0;
  const auto [end, wrong] = std::from_chars(text.data(), text.data() + text.size(), number);
  return wrong == std::errc() && end == text.data() + text.size() && std::isfinite(number) ? std::optional(number) : std::nullopt;
}

#else  // the playground's libc++ 19 cannot parse a double with std::from_chars

std::optional<double> decimal_of(std::string_view text) {
  if (text.empty() || text.front() == '+' || text.find_first_not_of("0123456789+-.eE") != std::string_view::npos) return std::nullopt;
  const std::string ended(text);
  char* end = nullptr;
  errno = 0;
  const double number = std::strtod(ended.c_str(), &end);
  if (number == 0 && errno == ERANGE) return std::nullopt;  // too small for a double
  return end == ended.c_str() + ended.size() && std::isfinite(number) ? std::optional(number) : std::nullopt;
}

#endif

}  // namespace clio
