#include "checker/support/result.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <string>

namespace clio::test {
namespace {

using Parsed = Result<std::unique_ptr<int>, std::string>;

TEST(Results, AreStandardExpectedValues) {
  const Parsed parsed = std::make_unique<int>(7);
  const std::expected<std::unique_ptr<int>, std::string>& standard = parsed;
  EXPECT_EQ(**standard, 7);
  EXPECT_EQ(*parsed.value(), 7);
  EXPECT_EQ(Parsed(std::unexpected("no number")).error(), "no number");
}

TEST(ResultsDeathTest, FailAnAssertionOnWrongAccess) {
  const Parsed failed = Unexpected("no number"), parsed = std::make_unique<int>(7);
  EXPECT_DEATH((void)*failed, "internal error");
  EXPECT_DEATH((void)failed->get(), "internal error");
  EXPECT_DEATH((void)failed.value(), "internal error");
  EXPECT_DEATH((void)parsed.error(), "internal error");
}

}  // namespace
}  // namespace clio::test
