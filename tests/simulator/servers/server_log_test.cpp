// A server's output becomes lines, and its log stays within its bound.
#include "src/simulator/runtime/server_log.hpp"

#include <gtest/gtest.h>

#include <vector>

#include "base/json/configuration_text.hpp"
#include "src/simulator/runtime/log_secrets.hpp"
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
  EXPECT_EQ(log.last_words().report().value().text(), "panic: no leader");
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

TEST(ServerLogs, HideTokensAndKeepTheRestOfTheLine) {
  for (const std::string hidden :
       {"token=***", "joining with auth_token=*** as n1", R"({"access_token":"***","n":1})", R"(body="{\"idToken\": \"***\"}")",
        "X-Auth-Token: ***\r", "X-Auth-Token: Bearer ***", "map[X-Vault-Token:[***]]", "{Token:*** Term:3}", "GET /?token=***&k=1",
        "can't run kv --join-token *** -v", "got token: ***", "token=17,TOKEN = '***'", R"(token: Some("***"))", "DB_PASS=***"}) {
    for (const char* value : {"madeUpValue", "a1.b-2_c/3+token==", "123456789012345678901"})
      EXPECT_EQ(log_line_without_passwords(std::string(hidden).replace(hidden.find("***"), 3, value)), hidden) << value;
  }
  EXPECT_EQ(log_line_without_passwords("api_token=123456 token=sesame password=abc"), "api_token=*** token=*** password=***");
}

TEST(ServerLogs, KeepTheTokensOfLocksAndParsers) {
  for (const char* line : {"fencing token: 17", "fencing_token=n1-17", R"({"token":17,"next_token":null})", "stale lock_token=3.17, not 4",
                           "unexpected token: ]", "unexpected token: '['", "unexpected token: EOF", "bad auth token: signature is wrong",
                           "in kv::Token::parse_v2", "Assertion `token == last' failed", "tokens=a1 token.go:12 token a1",
                           "token=", "token", "token=\x1b[1m17\x1b[0m"})
    EXPECT_EQ(log_line_without_passwords(line), line);
}

TEST(ServerLogs, HideColouredSecretsInTheirFileToo) {
  const test::TemporaryFolder folder;
  ServerLog log(folder / "log");
  log.take("\x1b[3mtoken\x1b[0m\x1b[2m=\x1b[0mmadeUp\n\x1b[2mpassword\x1b[0m=hunter2\n\x1b[32mready\x1b[0m\n");
  EXPECT_EQ(*configuration_text(folder / "log"), "token=***\npassword=***\n\x1b[32mready\x1b[0m\n");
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
