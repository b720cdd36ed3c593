#include "base/text/digits.hpp"

#include <gtest/gtest.h>

#include <string>

#include "tests/benchmarks/random.hpp"

namespace clio {
namespace {

TEST(Digits, AnIntegerIsWhatTheStandardLibraryTakesForOne) {
  constexpr std::string_view kCharacters = "0123456789012345678901234567890123456789-+./:;x \xb0";
  bench::Random random(7);
  for (int i = 0; i < 100'000; ++i) {
    std::string text;
    for (std::size_t size = random.below(22); text.size() < size;) text += kCharacters[random.below(i % 2 == 0 ? 40 : kCharacters.size())];
    if (random.below(4) == 0) text.insert(0, 1, '-');
    std::int64_t expected = 0, integer = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), expected);
    const bool is_one = error == std::errc() && end == text.data() + text.size() && !text.empty();
    ASSERT_EQ(is_integer(text, integer), is_one) << text;
    if (is_one) {
      ASSERT_EQ(integer, expected) << text;
    }
  }
}

}  // namespace
}  // namespace clio
