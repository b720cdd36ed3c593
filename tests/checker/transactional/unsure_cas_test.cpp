#include <gtest/gtest.h>

#include <string>

#include "checker/check.hpp"
#include "tests/checker/scans/native_text.hpp"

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

/// x holds 1. A transaction that timed out has made `update`, and has then tried to set x from 1 to 2. Later comes `read`.
Answer answer_after(const std::string& update, const std::string& read) {
  const std::string text = R"({"process":0,"txn":[{"op":"write","key":"x","value":1}]}
{"process":1,"txn":[)" + update +
                           R"(,{"op":"cas","key":"x","expected":1,"value":2}],"status":"unknown"}
{"process":0,"txn":[)" + read +
                           "]}";
  return check(test::history_in(text), kSerializable).answer;
}

TEST(UnsureCas, HidesNoEarlierWriteOfItsTransaction) {
  const std::string erase = R"({"op":"delete","key":"x"})", write = R"({"op":"write","key":"x","value":5})";
  EXPECT_EQ(answer_after(erase, R"({"op":"read","key":"x","value":null})"), Answer::unknown);
  EXPECT_EQ(answer_after(erase, R"({"op":"scan","value":[]})"), Answer::unknown);
  EXPECT_EQ(answer_after(write, R"({"op":"read","key":"x","value":5})"), Answer::unknown);
  EXPECT_EQ(answer_after(write, R"({"op":"cas","key":"x","expected":5,"value":6,"success":true})"), Answer::unknown);
  EXPECT_EQ(answer_after(write, R"({"op":"read","key":"x","value":9})"), Answer::violated);
}

}  // namespace
}  // namespace clio
