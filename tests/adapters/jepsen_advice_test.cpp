// What the reader of Jepsen's histories says where a file may mean something else than it seems to.
#include <gtest/gtest.h>

#include "adapters/format.hpp"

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
  EXPECT_TRUE(history.error().front().message.ends_with("add --object promise")) << history.error().front().message;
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
    return !history->header().notes.empty() && history->header().notes.back().ends_with("--read-nil unknown");
  };
  const std::string write = advised_operation("write", "1", "1"), read = advised_operation("read", "nil", "nil");
  EXPECT_TRUE(mentions(write + read));
  EXPECT_FALSE(mentions(read + write));
  EXPECT_FALSE(mentions(write + advised_operation("delete", "nil", "nil") + read));
  EXPECT_FALSE(mentions(write + read, {.read_nil = ReadOptions::ReadNil::initial}));
}

}  // namespace
}  // namespace clio
