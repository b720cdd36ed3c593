// Names of operations, as sentences, pictures and reports show them.

#include "checker/wording/describe.hpp"

#include <gtest/gtest.h>

#include "checker/explain/object_story.hpp"
#include "tests/adapters/native_text.hpp"
#include "tests/checker/evidence/random_evidence.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

std::string all_of(const History& history) {
  std::string text;
  for (std::size_t i = 0; i < history.size(); ++i) text += (i == 0 ? "" : "; ") + describe(history, id_at<OpId>(i));
  return text;
}

TEST(Descriptions, AreLectureNotationAfterTheProcess) {
  EXPECT_EQ(all_of(history_of("P1: W(x)a R(x)a R(y)- C(x)a>b C(x)a>c:no D(x) W(x)\"a b\" R(x)-3")),
            "P1 W(x)a; P1 R(x)a; P1 R(y)-; P1 C(x)a>b; P1 C(x)a>c:no; P1 D(x); P1 W(x)\"a b\"; P1 R(x)-3");
}

TEST(Descriptions, MarkWhatIsUnknownOrFailed) {
  EXPECT_EQ(all_of(history_of("P1: W(x)1? \nP2: W(x)2! R(x)!")), "P1 W(x)1?; P2 W(x)2!; P2 R(x)!");
}

TEST(Descriptions, HaveLettersForEveryObject) {
  EXPECT_EQ(all_of(history_of("# object: counter\nP1: R(c)0 A(c)5 R(c)5")), "P1 R(c)0; P1 A(c)5; P1 R(c)5");
  EXPECT_EQ(all_of(history_of("# object: set\nP1: A(s)1 X(s)1 H(s)1:no H(s)2 R(s)[1,b]")), "P1 A(s)1; P1 X(s)1; P1 H(s)1:no; P1 H(s)2; P1 R(s)[1,b]");
  EXPECT_EQ(all_of(history_of("# object: queue\nP1: E(q)1 Q(q)1 Q(q)null")), "P1 E(q)1; P1 Q(q)1; P1 Q(q)null");
  EXPECT_EQ(all_of(history_of("# object: stack\nP1: U(s)1 O(s)1")), "P1 U(s)1; P1 O(s)1");
  EXPECT_EQ(all_of(history_of("# object: list\nP1: A(l)1 R(l)[1]")), "P1 A(l)1; P1 R(l)[1]");
  EXPECT_EQ(all_of(history_of("# object: mutex\nP1: L(m) F(m)")), "P1 L(m); P1 F(m)");
}

TEST(Descriptions, SpellOutProcessesThatAreNumbers) {
  EXPECT_EQ(all_of(history_of("0: W()1 R()1")), "process 0 W()1; process 0 R()1");
}

TEST(ObjectStories, NumberOperationsAsTheirFileDoes) {
  const struct {
    const char* object;
    std::vector<const char*> operations;  // one after the other, from line 2 on; the first is left out of the part
    const char* words;
  } cases[] = {
      {"list", {R"("append","value":9)", R"("append","value":1)", R"("append","value":2)", R"("read","value":[2,1])"}, "read (line 5) shows 2 (line 4) before 1"},
      {"queue", {R"("enqueue","value":9)", R"("enqueue","value":1)", R"("enqueue","value":2)", R"("dequeue","value":2)"}, "dequeued 2 (line 5)"},
      {"counter", {R"("add","value":9)", R"("add","value":1)", R"("read","value":0)"}, "addition of 1 (line 3)"},
      {"mutex", {R"("release")", R"("acquire")", R"("acquire")"}, "(line 4) a second time, while still holding it (line 3)"},
  };
  for (const auto& [object, operations, words] : cases) {
    std::string picture = R"({"clio":1,"object":")" + std::string(object) + "\"}\n";
    for (std::size_t i = 0; i < operations.size(); ++i) {
      const std::string time = std::to_string(i);
      picture += R"({"process":1,"call":)" + time + R"(,"return":)" + time + R"(,"op":)" + operations[i] + "}\n";
    }
    const History history = native(picture);
    std::vector<OpId> later = participants_of(history);
    later.erase(later.begin());
    const SubHistory part = sub_history(history, later);
    const std::vector<OpId> all = participants_of(part.history);
    Budget budget({});
    const std::optional<Story> story = story_of_object(part.history, kLinearizable, all, Words(part.history, all), budget);
    ASSERT_TRUE(story) << picture;
    EXPECT_NE((story->explanation + story->proof).find(words), std::string::npos) << (story->explanation + story->proof);
  }
}

}  // namespace
}  // namespace clio::test
