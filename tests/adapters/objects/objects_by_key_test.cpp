// Several kinds of objects in one history.
#include <gtest/gtest.h>

#include <sstream>

#include "adapters/format.hpp"
#include "checker/check.hpp"

namespace clio {
namespace {

HistoryOrErrors read_kinds(const std::string& text) {
  const std::string padded = text + std::string(kPaddingBytes, '\0');
  return read_text(*format_named("native"), std::string_view(padded).substr(0, text.size()));
}

const std::string kHeader = "{\"clio\":1,\"object\":{\"*\":\"register\",\"lock:*\":\"mutex\",\"lock:shared:*\":\"semaphore\"}}\n";
const std::string kWrite = "{\"process\":1,\"op\":\"write\",\"key\":\"x\",\"value\":5,\"call\":0,\"return\":1}\n";
const std::string kAcquire = "{\"process\":1,\"op\":\"acquire\",\"key\":\"lock:a\",\"call\":2,\"return\":3}\n";

TEST(ObjectsByKey, AreJudgedEachByItsOwnRules) {
  const HistoryOrErrors right =
      read_kinds(kHeader + kWrite + kAcquire + "{\"process\":2,\"op\":\"read\",\"key\":\"x\",\"value\":5,\"call\":4,\"return\":5}\n");
  ASSERT_TRUE(right) << right.error().front().message;
  EXPECT_EQ(check(*right, kLinearizable).answer, Answer::satisfied);
  EXPECT_EQ(check(*right, kSequential).answer, Answer::satisfied);
  const HistoryOrErrors twice =
      read_kinds(kHeader + kWrite + kAcquire + "{\"process\":2,\"op\":\"acquire\",\"key\":\"lock:a\",\"call\":4,\"return\":5}\n");
  ASSERT_TRUE(twice);
  EXPECT_EQ(check(*twice, kLinearizable).answer, Answer::violated);
}

TEST(ObjectsByKey, AreWrittenAsTheyWereRead) {
  const std::string text = kHeader + kWrite + kAcquire;
  const HistoryOrErrors history = read_kinds(text);
  ASSERT_TRUE(history);
  std::ostringstream out;
  EXPECT_TRUE(format_named("native")->write(*history, out, {}).empty());
  EXPECT_EQ(out.str(), text);
}

TEST(ObjectsByKey, CannotBeChosenWhereThereIsOneForAllKeys) {
  const HistoryOrErrors history = read_kinds("{\"clio\":1,\"object\":{\"*\":\"bank\"}}\n");
  ASSERT_FALSE(history);
  EXPECT_NE(history.error().front().message.find("bank has one state for all keys"), std::string::npos) << history.error().front().message;
}

}  // namespace
}  // namespace clio
