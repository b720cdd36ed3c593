// A server's output becomes lines, and its log stays within its bound.
#include "src/runtime/server_log.hpp"

#include <gtest/gtest.h>

#include <vector>

#include "adapters/json/configuration_text.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

TEST(ServerLogs, JoinPiecesAndHandOverValidText) {
  const test::TemporaryFolder folder;
  std::vector<std::string> lines;
  ServerLog log(folder / "log", [&](const std::string& line) { lines.push_back(line); });
  log.take("o");
  log.take("ne\r\n\nbad \xff\nunfinished");
  EXPECT_EQ(log.last_lines(), "\n  one\n  bad ?\n  unfinished");
  log.mark("crashed");
  EXPECT_EQ(lines, (std::vector<std::string>{"one", "bad ?", "unfinished"}));
  log.begin_life();
  EXPECT_EQ(log.last_lines(), "");
}

TEST(ServerLogs, QuoteLinesWithoutTheirColours) {
  ServerLog log;
  log.take("\x1b[1;31mpanic: \x1b[0mno leader\n\x1b[0m\n\x1b[2mpassword\x1b[0m=hunter2\n\x1b[33munfinished");
  EXPECT_EQ(log.last_lines(), "\n  panic: no leader\n  password=***\n  unfinished");
  EXPECT_EQ(log.crash_reason().value().text(), "panic: no leader");
}

TEST(ServerLogs, HidePasswordsButNoFencingTokens) {
  const test::TemporaryFolder folder;
  ServerLog log(folder / "log");
  log.take("can't use Password=hunter2 now\n{\"secret\":\"sesame\",\"n\":1}\nto db://me:swordfish@localhost\ntoken: 1234\n");
  EXPECT_EQ(*configuration_text(folder / "log"),
            "can't use Password=*** now\n{\"secret\":\"***\",\"n\":1}\nto db://me:***@localhost\ntoken: 1234\n");
  log.begin_life();
  log.take("no line end after password=hunter2");
  EXPECT_EQ(log.last_lines(), "\n  no line end after password=***");
}

TEST(ServerLogs, KeepTheBeginningAndTheEndOfAFlood) {
  const test::TemporaryFolder folder;
  ServerLog log(folder / "log");
  const std::string line = std::string(1023, 'x') + "\n";
  for (std::size_t i = 0; i < ServerLog::kBytesMax / line.size() + 100; ++i) log.take(line);
  log.take("last words\n");
  log.mark("crashed");
  const std::string text = *configuration_text(folder / "log");
  EXPECT_LT(text.size(), ServerLog::kBytesMax + 20 * line.size());
  EXPECT_NE(text.find("clio: the log is full; 91 lines are left out\n", ServerLog::kBytesMax), std::string::npos);
  EXPECT_TRUE(text.ends_with("last words\nclio: crashed\n"));
}

}  // namespace
}  // namespace clio
