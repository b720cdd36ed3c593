// Where a text is nested too deeply for a tree. tests/apps/cli/limits_test.cpp gives such texts to the commands.
#include "base/json/shallow_json.hpp"

#include <gtest/gtest.h>

#include <string>

namespace clio {
namespace {

TEST(ShallowJson, EndsAtTheFirstBracketBeyondTheLimit) {
  const std::string deepest = std::string(kJsonTreeDepthMax, '[') + std::string(kJsonTreeDepthMax, ']');
  EXPECT_EQ(first_too_deep(deepest + deepest), std::nullopt);
  EXPECT_EQ(first_too_deep("{\"a\":" + deepest + "}"), 4 + kJsonTreeDepthMax);
}

TEST(ShallowJson, CountsNoBracketsInStrings) {
  const std::string brackets(2 * kJsonTreeDepthMax, '[');
  EXPECT_EQ(first_too_deep(R"(["\")" + brackets + "\"]"), std::nullopt);
  EXPECT_NE(first_too_deep(R"(["\\",)" + brackets), std::nullopt);
}

}  // namespace
}  // namespace clio
