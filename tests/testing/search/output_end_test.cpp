// The end of a command's output: short, whole lines, harmless.

#include "src/testing/search/output_end.hpp"

#include <gtest/gtest.h>

#include "tests/support/temporary_folder.hpp"

namespace clio::run {
namespace {

std::string end_of(const std::string& text) {
  const clio::test::TemporaryFolder folder;
  return output_end(folder.write("output.txt", text));
}

TEST(OutputEnd, IsWhatWasSaid) {
  EXPECT_EQ(end_of("connection refused"), "connection refused\n");
  EXPECT_EQ(end_of("a\n\n  b\n\n \n"), "a\n\n  b\n");
  EXPECT_EQ(end_of(""), "");
  EXPECT_EQ(end_of("\n \r\n"), "");
  EXPECT_EQ(output_end("/nowhere/output.txt"), "");
  EXPECT_EQ(output_end("/dev/zero"), "");
}

TEST(OutputEnd, HasTheLastLinesOnly) {
  std::string text, last;
  for (int i = 1; i <= 100; ++i) {
    text += "line " + std::to_string(i) + "\n";
    if (i > 80) last += "line " + std::to_string(i) + "\n";
  }
  EXPECT_EQ(end_of(text), last);
}

TEST(OutputEnd, BeginsWithAWholeLineWhereItCan) {
  EXPECT_EQ(end_of(std::string(kOutputBytesMax, 'x') + "\nthe end\n"), "the end\n");
  EXPECT_EQ(end_of(std::string(2 * kOutputBytesMax, 'x')), std::string(kOutputBytesMax, 'x') + "\n");
}

TEST(OutputEnd, GivesATerminalNothingThatCommandsIt) {
  EXPECT_EQ(end_of("\x1b[31mred\x1b[0m\a\n"), "red\\u0007\n");
  EXPECT_EQ(end_of("10 %\r50 %\r100 %\r\nfailed\r\n"), "100 %\nfailed\n");
}

}  // namespace
}  // namespace clio::run
