#include "src/support/text/masked_line.hpp"

#include <gtest/gtest.h>

namespace clio {
namespace {

TEST(MaskedLines, HideNumbersIdsDatesAndLists) {
  EXPECT_EQ(masked_line("2023/11/14 22:13:20.951844 8e9e05c5 became leader at term 2"), "# became leader at term #");
  EXPECT_EQ(masked_line("voters [1, 2, 3] of deadbeef, hint -1"), "voters [#] of #, hint #");
  EXPECT_EQ(masked_line("Tue Nov 14 22:13:20 May not open b81d22f4-face-49a1-beef-0d6e"), "# May not open #");
  EXPECT_EQ(masked_quotes("KeyError: 'term', not 'a > b' or 'std::bad_alloc'"), "KeyError: #, not 'a > b' or 'std::bad_alloc'");
  EXPECT_EQ(masked_line(""), "");
}

TEST(MaskedLines, HaveOnePatternUnlessTheirWordsDiffer) {
  EXPECT_EQ(pattern_hash("index  7 of n1 is applied"), pattern_hash("index 12 of n2 is applied"));
  EXPECT_NE(pattern_hash("index 7 is applied"), pattern_hash("index 7 is not applied"));
  EXPECT_NE(pattern_hash("索引 7"), pattern_hash("错误 7"));
}

}  // namespace
}  // namespace clio
