#include <gtest/gtest.h>

#include <string>

#include "checker/check.hpp"
#include "tests/scans/native_text.hpp"

namespace clio {
namespace {

/// A transaction that timed out has tried to set x from 7 to 8, and has written y.
Answer answer_if_read(const std::string& x, const std::string& y) {
  const std::string reads = R"([{"op":"read","key":"x","value":)" + x + R"(},{"op":"read","key":"y","value":)" + y + "}]";
  const History history = test::history_in(
      R"({"process":0,"txn":[{"op":"cas","key":"x","expected":7,"value":8},{"op":"write","key":"y","value":1}],"status":"unknown"})"
      "\n"
      R"({"process":1,"txn":)" +
      reads + "}");
  return check(history, kSerializable).answer;
}

TEST(UnsureCas, LeavesAViolationUnknownIfItMayHaveFailed) { EXPECT_EQ(answer_if_read("null", "1"), Answer::unknown); }

TEST(UnsureCas, ChangesNoOtherVerdict) {
  EXPECT_EQ(answer_if_read("8", "null"), Answer::violated);
  EXPECT_EQ(answer_if_read("9", "1"), Answer::violated);
  EXPECT_EQ(answer_if_read("8", "1"), Answer::satisfied);
  EXPECT_EQ(answer_if_read("null", "null"), Answer::satisfied);
}

}  // namespace
}  // namespace clio
