// What the reader of Jepsen's histories says where a file may mean something else than it seems to.
#include <gtest/gtest.h>

#include "adapters/format.hpp"
#include "adapters/objects/shipped.hpp"

namespace clio {
namespace {

std::string advised_operation(const std::string& function, const std::string& asked, const std::string& answered) {
  return "{:type :invoke, :process 0, :f :" + function + ", :value " + asked + "}\n{:type :ok, :process 0, :f :" + function + ", :value " +
         answered + "}\n";
}

HistoryOrErrors read_advised(const std::string& events, const ReadOptions& options = {}) {
  const std::string text = events + std::string(kPaddingBytes, '\0');
  return read_text(*format_named("jepsen-edn"), std::string_view(text).substr(0, events.size()), options);
}

TEST(JepsenAdvice, NamesTheShippedObjectThatHasTheOperations) {
  const HistoryOrErrors history = read_advised(advised_operation("resolve", "17", "17"));
  ASSERT_FALSE(history);
  EXPECT_TRUE(history.error().front().message.ends_with("pass --object promise")) << history.error().front().message;
}

testing::AssertionResult advises(const std::string& events, const std::string& option, const ReadOptions& options = {}) {
  const HistoryOrErrors history = read_advised(events, options);
  const std::string said = history ? "accepted" : history.error().front().message;
  return testing::AssertionResult(said.contains(option)) << events << said;
}

TEST(JepsenAdvice, PointsToAnObjectOfOnesOwn) {
  const std::string append = advised_operation("append", "1", "1");
  for (const std::string& events :
       {append + advised_operation("read", "nil", "{:at 0}"), append + advised_operation("read", "nil", "\"a\""),
        advised_operation("append", "7", "0"), advised_operation("reserve", "1", "1"), advised_operation("read", "nil", "{:text \"a\"}"),
        advised_operation("enqueue", "1", "1") + advised_operation("read", "nil", "1")}) {
    EXPECT_TRUE(advises(events, "--object FILE.lua"));
    EXPECT_FALSE(advises(events, "bank"));
  }
}

TEST(JepsenAdvice, OffersToSkipAnOperationThatDoesNotTouchTheData) {
  const std::string compact = advised_operation("compact", "nil", "nil");
  const std::string keyed = advised_operation("write", "[1 2]", "[1 2]") + advised_operation("cas", "[1 2 3]", "[1 2 3]");
  for (const std::string& data : {advised_operation("write", "1", "1"), keyed, advised_operation("txn", "[[:w 1 1]]", "[[:w 1 1]]")}) {
    EXPECT_TRUE(advises(data + compact, "ignore=compact"));
    const HistoryOrErrors history = read_advised(compact + data + compact, {.columns = {{"ignore", "compact"}}});
    ASSERT_TRUE(history) << data;
    EXPECT_EQ(history->size(), read_advised(data)->size());
    EXPECT_EQ(history->header().notes.at(0).text, "skipped 2 'compact' operations, as --columns specifies");
  }
  EXPECT_FALSE(advises(compact, "ignore=")) << "nothing would be left";
  EXPECT_EQ(read_advised(keyed, {.columns = {{"ignore", "write"}}})->size(), 2U);
}

TEST(JepsenAdvice, OperationsAreSkippedInLogsInJsonAndForAnObject) {
  const ReadOptions skipping{.columns = {{"ignore", "compact"}}};
  EXPECT_EQ(load_bytes("a.log", "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n0\t:invoke\t:compact\tnil\n", skipping).value().history.size(),
            1U);
  const std::string json = R"({"type":"ok","process":0,"f":"write","value":1} {"type":"ok","process":0,"f":"compact"})",
                    padded = json + std::string(kPaddingBytes, '\0');
  EXPECT_EQ(read_text(*format_named("jepsen-json"), std::string_view(padded).substr(0, json.size()), skipping).value().size(), 1U);
  const std::string events = advised_operation("acquire", "nil", "1") + advised_operation("compact", "nil", "nil");
  EXPECT_TRUE(advises(events, "ignore=compact", {.object = shipped_object("lease")}));
  EXPECT_EQ(read_advised(events, {.columns = skipping.columns, .object = shipped_object("lease")}).value().size(), 1U);
}

TEST(JepsenAdvice, AsksWhetherWritesAddWhereReadsAnswerVectors) {
  const std::string events = advised_operation("write", "1", "1") + advised_operation("read", "nil", "[1]");
  const HistoryOrErrors history = read_advised(events);
  ASSERT_FALSE(history);
  EXPECT_NE(history.error().front().message.find("--columns add=write"), std::string::npos);
  EXPECT_EQ(read_advised(events, {.columns = {{"add", "write"}}})->object(), Object::set);
  EXPECT_EQ(read_advised(events, {.columns = {{"write", "write"}}})->object(), Object::register_);
  EXPECT_EQ(read_advised(advised_operation("write", "[1]", "[1]") + events)->object(), Object::register_);
}

TEST(JepsenAdvice, AsksHowAnObjectBeginsThatIsOnlyRead) {
  for (const auto& [answer, option] : {std::pair{"[]", "--initial '[]'"}, {"0", "--initial 0"}}) {
    const std::string read = advised_operation("read", "nil", answer);
    const HistoryOrErrors history = read_advised(read);
    ASSERT_FALSE(history);
    EXPECT_TRUE(history.error().front().message.ends_with(option)) << history.error().front().message;
    EXPECT_TRUE(read_advised(read, {.initial = Value()}));
    EXPECT_TRUE(read_advised(advised_operation("write", answer, answer) + read));
  }
  EXPECT_TRUE(read_advised(advised_operation("read", "nil", "#{}") + advised_operation("read", "nil", "[]")));
  EXPECT_TRUE(read_advised(advised_operation("read", "nil", "1")));
}

TEST(JepsenAdvice, MentionsKnossosWhereNilIsReadAfterAWrite) {
  const auto mentions = [](const std::string& events, const ReadOptions& options = {}) {
    const HistoryOrErrors history = read_advised(events, options);
    return !history->header().notes.empty() && history->header().notes.back().text.ends_with("--read-nil unknown");
  };
  const std::string write = advised_operation("write", "1", "1"), read = advised_operation("read", "nil", "nil");
  EXPECT_TRUE(mentions(write + read));
  EXPECT_FALSE(mentions(read + write));
  EXPECT_FALSE(mentions(write + advised_operation("delete", "nil", "nil") + read));
  EXPECT_FALSE(mentions(write + read, {.read_nil = ReadOptions::ReadNil::initial}));
}

}  // namespace
}  // namespace clio
