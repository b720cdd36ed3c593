// What a student is told about a typed diagram or schedule.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "src/analysis/report/text.hpp"

namespace clio {
namespace {

/// The report, or the refusal.
std::string answer_to(const std::string& text, const std::vector<const Model*>& models = {}) {
  const Judgement judgement = judge("h", load_bytes("h", text), {.models = models, .refuses_untested = true});
  return judgement.error ? judgement.error->message : judgement_text(judgement, {.palette = Palette(false)});
}

testing::AssertionResult says(const std::string& answer, const std::string& words) {
  return answer.contains(words) ? testing::AssertionSuccess() : testing::AssertionFailure() << answer;
}

TEST(TypedDiagram, BeginsWithYesOrNo) {
  const std::string answer = answer_to("P1: W(x)1 R(y)-\nP2: W(y)1 R(x)-");
  EXPECT_TRUE(answer.starts_with("h\n  ✗ linearizable  no\n  ✗ sequential    no\n  ✓ causal        yes\n")) << answer;
  EXPECT_TRUE(says(answer, "✓ pram"));
  EXPECT_TRUE(says(answer_to("# untimed\nP1: W(x)1 R(x)1"), "linearizable  not checked: the history has no times\n"));
}

TEST(TypedDiagram, GetsNoAdviceForRecordings) {
  for (const char* text : {"P1: W(x)1 W(y)2\nP2: R(y)2 R(x)0", "P1: R(x)1 R(y)2", "# object: list\nP1: R(x)[7]", "P1: W(x)1! R(x)1",
                           "P1: W(x)1\nP1:     R(x)-", "P1: R(x)1\nP2:       W(x)1"}) {
    const std::string answer = answer_to(text);
    for (const char* word : {"clock", "store", "this run", "record", "--initial"}) EXPECT_FALSE(says(answer, word)) << answer;
  }
}

TEST(TypedDiagram, NamesRowsThatStartAtTheLeftWhereThatMatters) {
  const std::string words = "all rows start at the same time", one_a_line = "all rows are concurrent";
  EXPECT_TRUE(says(answer_to("P1: W(x)1 W(y)2\nP2: R(y)2 R(x)1"), words));
  EXPECT_TRUE(says(answer_to("Alice: W(x)1 W(y)2\nBob: R(y)2 R(x)1"), words));
  EXPECT_TRUE(says(answer_to("P1: W(x)1\nP2: R(x)-"), one_a_line));
  EXPECT_FALSE(says(answer_to("P1: W(x)1\nP2:       R(x)-"), one_a_line));
  EXPECT_FALSE(says(answer_to("P1: W(x)1\nP2:       R(x)-"), words));
  EXPECT_FALSE(says(answer_to("P1: W(x)1 R(y)-\nP2: W(y)1 R(x)-"), words));
  EXPECT_FALSE(says(answer_to("P1: W(x)1 W(y)2\nP2: R(y)2 R(x)1", {&kCausal}), words));
}

TEST(TypedDiagram, NamesSlipsOfCapitals) {
  const std::string of_key = answer_to("P1: W(x)1\nP2:       R(X)1");
  EXPECT_TRUE(says(of_key, "x and X differ only in letter case"));
  EXPECT_FALSE(says(of_key, "--initial"));
  EXPECT_TRUE(says(answer_to("P1: W(x)a\nP2:       R(x)A"), "a and A differ only in letter case"));
}

TEST(TypedDiagram, IsReadAsCoursesWriteIt) {
  EXPECT_TRUE(says(answer_to("| Process | Operations (left to right) |\n|--|--|\n| P1 | W(x)a W(x)b |\n| P2 | R(x)b R(x)a |\n"),
                   "sequential    no"));
  EXPECT_TRUE(says(answer_to("P1 W(x)1; P2 R(x)1 W(y)2; P3 R(y)2 R(x)0"), "causal        no"));
  EXPECT_TRUE(says(answer_to("s Enq(a) P\ns Ok() P\ns Enq(b) R\ns Ok() R\ns Deq() P\ns Ok(b) P\n"), "linearizable  no"));
  EXPECT_TRUE(says(answer_to("p Write(1) A\np Read() B\np Ok(1) B\np Ok() A\n"), "linearizable  yes"));
}

TEST(TypedDiagram, IsRefusedWithTheRightSpelling) {
  EXPECT_TRUE(says(answer_to("|-Wx4-|\n         |-Wx5-|\n                  |-Rx4-|\n"), "expected a process name and a colon"));
  EXPECT_TRUE(says(answer_to("| A | reads x = 2 | reads x = 1 |\n| B | W(x)1 | W(x)2 |\n"), "expected an operation"));
  EXPECT_TRUE(says(answer_to("P1     P2\nW(x)1  R(x)1\n"), "a separate line for each process"));
  for (const char* text : {"T1: R(A)      W(A)\nT2:      W(A)\n", "| T1 | T2 |\n| R(A) | |\n| | W(A) |\n", "l1(A); r1(A); w1(A); u1(A)"})
    EXPECT_TRUE(says(answer_to(text), "one sequence of steps"));
  EXPECT_TRUE(says(answer_to("r1(X) w1(X) r2(X) w2(Y"), "column 23"));
}

TEST(TypedSchedule, BeginsWithTheTextbooksModelsAndDrawsItsSteps) {
  const std::string answer = answer_to("r1(A) w2(A) w1(A) w3(A)");
  EXPECT_TRUE(answer.starts_with("h\n  ✗ conflict-serializable  no\n  ✓ view-serializable      yes, in the order T1, T2, T3\n")) << answer;
  EXPECT_TRUE(says(answer, "conflict-serializable is violated: cycle in the precedence graph\n"));
  EXPECT_TRUE(says(answer, "T1: R(A)-          W(A)A1\n"));
}

TEST(TypedSchedule, NamesWhatItHadToAssume) {
  EXPECT_TRUE(says(answer_to("r1(X) w2(X) c2 w1(X)"), "T1 never commits"));
  EXPECT_TRUE(says(answer_to("R1(X,0) R2(X,0) W1(X,1) W2(X,2)"), "transaction numbers, pass\n    --format schedule"));
  EXPECT_TRUE(says(answer_to("r1(X); r2(X); w1(X, 5); w2(X, 8)"), "conflict-serializable  no"));
}

TEST(TypedSchedule, NeedsNoReads) { EXPECT_TRUE(says(answer_to("w1(A) w2(A)", {&kConflictSerializable}), "satisfied")); }

TEST(TypedSchedule, SaysWhereSerializableDiffers) {
  EXPECT_TRUE(says(answer_to("r1[k=4] w2[k=9] c2 w1[k=5] c1", {&kSerializable}), "not view-serializable"));
  EXPECT_TRUE(says(answer_to("r1(A) w2(A) w1(A) w3(A)", {&kSerializable}), "not conflict-serializable"));
  EXPECT_TRUE(says(answer_to("w1(A) r2(A) a1 c2", {&kSerializable}), "view-serializable holds"));
  EXPECT_FALSE(says(answer_to("r1(A) r2(A) w1(A) w2(A)", {&kSerializable}), "view-serializable"));
}

}  // namespace
}  // namespace clio
