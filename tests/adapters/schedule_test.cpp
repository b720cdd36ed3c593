// Schedules as textbooks and slides write them.
#include "adapters/formats/schedule/schedule.hpp"

#include <gtest/gtest.h>

#include <string>

#include "checker/wording/describe.hpp"
#include "tests/adapters/native_text.hpp"

namespace clio {
namespace {

/// The operations as explanations name them, or the first error.
std::string scheduled_operations(const std::string& text) {
  EXPECT_TRUE(recognises_schedule(text)) << text;
  const HistoryOrErrors history = read_schedule(text);
  if (!history) return history.error().front().message;
  std::string all;
  for (std::size_t i = 0; i < history->size(); ++i) all += (i == 0 ? "" : "; ") + describe(*history, id_at<OpId>(i));
  return all;
}

TEST(Schedules, AreTransactionsInTheOrderOfTheirSteps) {
  const std::string expected = R"({"clio":1,"initial":{"x":8}}
{"process":"T1","txn":[{"op":"read","key":"x","value":8}],"call":2,"return":9,"status":"fail"}
{"process":"T2","txn":[{"op":"write","key":"x","value":7}],"call":4,"return":7}
)";
  for (const char* text : {"r1[x=8] w2[x=7] c2 a1", "r1[x=8]w2[x=7]c2a1", "H1: R1(x,8), W2(x, 7); C2 ... A1.",
                           "# initial: x=8\nr_1[x=8]w_2[x=7]\nc_2 a_1 # done"}) {
    EXPECT_TRUE(recognises_schedule(text)) << text;
    EXPECT_EQ(test::written_native(test::history_of(read_schedule, text, {})), expected) << text;
  }
  for (const char* text : {"w1(x,1) r2(x,1)", "P1: W(x)1 R(x)1", "c1,c2\n1,2", "a1"}) EXPECT_FALSE(recognises_schedule(text)) << text;
}

TEST(Schedules, WithoutValuesAreReadInManySpellings) {
  for (const char* text :
       {"r1(A); w2(A); w1(A)", "r1[A]w2[A]w1[A]", "b1r1(A)b2w2(A)c2w1(A)c1", "S = <R1(A), W2(A), W1(A)>", "r₁(A) → w₂(A) → w₁(A)",
        "Schedule S: r_{1}(A) w_2(A) w_1(A) c1 c2", "T1:R(A), T2:W(A), T2:Commit, T1:W(A), T1:Commit",
        "T1: read(A)\nT2: write(A)\nT1: write(A)", "R_T1(A) WT2(A) write1(A) Com1 commit2.", "(a) r1(A) w2(A) w1(A)",
        "3. S: r1(A) w2(A) w1(A)", "$S_1 = r_1(A)\\, w_2(A)\\, w_1(A)$"}) {
    EXPECT_EQ(scheduled_operations(text), "T1 R(A)-; T1 W(A)A1; T2 W(A)A2") << text;
  }
}

TEST(Schedules, TakeValuesBehindTheBracket) {
  for (const char* text : {"r1(a)0 w2(a)5 c1 c2", "r1(a) = 0, w2(a) = 5, c1, c2", "r1(a)->0 w2(a) 5 c1 c2", "r₁[a=0] w₂[a=5] c₁ c₂"}) {
    EXPECT_EQ(scheduled_operations(text), "T1 R(a)-; T2 W(a)5") << text;
  }
}

TEST(Schedules, LetAReadSeeTheLastWriteThatWasNotUndone) {
  EXPECT_EQ(scheduled_operations("w1(x) w1(x) w2(x) r3(x) a2 r3(x)"), "T1 W(x)x1; T1 W(x)x1_2; T2 W(x)x2!; T3 R(x)x2; T3 R(x)x1_2");
  EXPECT_EQ(scheduled_operations("w1(x,5) r2(x) c1 c2"), "T1 W(x)5; T2 R(x)5");
}

TEST(Schedules, CommitEveryTransactionOnlyIfNoneDoes) {
  EXPECT_EQ(scheduled_operations("w1(x) w2(x) a2"), "T1 W(x)x1; T2 W(x)x2!");
  EXPECT_EQ(scheduled_operations("w1(x) w2(x) c2"), "T1 W(x)x1?; T2 W(x)x2");
}

TEST(Schedules, RefuseKeysThatAreVersions) {
  EXPECT_NE(scheduled_operations("w1[s1=3] c1 r2[s1=3] w2[s2=4] c2").find("seem to include a version number"), std::string::npos);
  EXPECT_EQ(scheduled_operations("r1(x2) w1(x1) w2(x2)"), "T1 R(x2)-; T1 W(x1)x1_1; T2 W(x2)x2_2");
}

TEST(Schedules, RefuseWhatWouldBeMisreadWithoutValues) {
  EXPECT_EQ(scheduled_operations("r1(A) w1(A-50)"), "found the key A-50; expected one word, as in w1(A)");
  EXPECT_EQ(scheduled_operations("r1(x₀) w1(x₁)"), "found the key x₀; expected one word, as in w1(A)");
  EXPECT_EQ(scheduled_operations("r1(B) w2(A,B) c1 c2"), "found a step of T2 with two keys; expected a separate step for each key");
  EXPECT_TRUE(scheduled_operations("r1(A)         w1(A)\n      w2(A)").starts_with("found rows with gaps"));
}

TEST(Schedules, TakeAReadAfterAnAbortForTheInitialValue) {
  EXPECT_EQ(scheduled_operations("w1[x=1] a1 r2[x=0] c2"), "T1 W(x)1!; T2 R(x)-");
  EXPECT_EQ(scheduled_operations("w1[x=1] a1 r2[x=1] c2"), "T1 W(x)1!; T2 R(x)1");
  EXPECT_EQ(scheduled_operations("w1[x=1] r2[x=0] a1 c2"), "T1 W(x)1!; T2 R(x)0");
}

TEST(Schedules, LeaveDiagramsToTheLecturesNotation) {
  for (const char* text : {"w1(x)a r2(x)a", "w1(5) r2(5)", "T1: W(x)c1\nT2: R(x)c1", "w1(x)b1 r2(x)b1", "w1(x)1 r2(x)?", "r1(x)- w2(x)1",
                           "T1: W(x)1\nT2: R(x)1", "T1: R(A) W(A)\nT2: R(A)"}) {
    EXPECT_FALSE(recognises_schedule(text)) << text;
  }
}

}  // namespace
}  // namespace clio
