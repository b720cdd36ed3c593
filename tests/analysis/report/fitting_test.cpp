#include "src/support/text/fitting.hpp"

#include <gtest/gtest.h>

#include <vector>

#include "src/support/text/words.hpp"

namespace clio {
namespace {

/// "R(k)[100,101,...,199]", with `middle` in place of 150.
std::string read_of_a_long_list(const std::string& middle) {
  std::string text = "R(k)[100";
  for (int element = 101; element < 200; ++element) text += "," + (element == 150 ? middle : std::to_string(element));
  return text + "]";
}

TEST(Fitting, LeavesAloneWhatFits) {
  EXPECT_EQ(clipped("abc", 3), "abc");
  EXPECT_EQ(abridged("abc", 3, {}), "abc");
  EXPECT_EQ(wrapped_within("a b c", 5, "  ", 2), "  a b\n  c");
}

TEST(Fitting, CountsColumnsAndCutsBetweenCharacters) {
  EXPECT_EQ(clipped("日本語です", 6), "日本…");
  for (std::size_t width = 1; width < 12; ++width) EXPECT_LE(columns(abridged("日本語です日本語です", width, {})), width);
}

TEST(Fitting, KeepsWholeNumbersAtBothEnds) { EXPECT_EQ(abridged(read_of_a_long_list("150"), 21, {}), "R(k)[100,…,198,199]"); }

TEST(Fitting, KeepsEachPlaceOfAWord) {
  const std::vector<std::string> words{"120", "5"};
  EXPECT_EQ(abridged(read_of_a_long_list("120"), 16, {}, words), "R(k)[…120…120…]");
}

TEST(Fitting, KeepsWhereTwoTextsDiffer) {
  const std::vector<std::string> both{read_of_a_long_list("150"), read_of_a_long_list("777")};
  EXPECT_NE(abridged(both[0], 20, both).find("150"), std::string::npos);
  EXPECT_NE(abridged(both[1], 20, both).find("777"), std::string::npos);
}

TEST(Fitting, CountsTheItemsThatDoNotFit) {
  const std::vector<std::string> items{"alpha", "beta", "gamma", "epsilon"};
  EXPECT_EQ(listed_within(items, 30), "alpha, beta, gamma and epsilon");
  EXPECT_EQ(listed_within(items, 25), "alpha, beta and 2 more");
  EXPECT_EQ(listed_within(items, 0), "alpha and 3 more");
}

TEST(Fitting, EndsAParagraphWithAnEllipsis) { EXPECT_EQ(wrapped_within("one two three four five six", 10, "", 2), "one two\nthree fou…"); }

}  // namespace
}  // namespace clio
