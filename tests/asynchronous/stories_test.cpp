// What the three rows say of their violations, and of histories to which they do not apply.
#include <gtest/gtest.h>

#include <string>

#include "checker/check.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

/// "anomaly: explanation", or the reason why there is no verdict.
std::string story(const Model& model, const std::string& text) {
  const Verdict verdict = check(history_of(text), model);
  if (!verdict.counterexample) return verdict.answer == Answer::satisfied ? "satisfied" : verdict.reason;
  EXPECT_TRUE(verdict.counterexample->validated) << verdict.counterexample->degraded;
  return name_of(*verdict.counterexample) + ": " + verdict.counterexample->explanation;
}

TEST(LostWrite, NamesTheUpdateAndWhoLastSawIt) {
  EXPECT_EQ(story(kEventual, "# object: set\nP1: A(s)1 A(s)2 A(s)3 R(s)[1,2,3] R(s)[1]:final"), "@");
}

TEST(LostWrite, OfARegisterIsAFinalReadOfTheInitialValue) { EXPECT_EQ(story(kEventual, "P1: W(x)1 R(x)-:final"), "@"); }

TEST(LostWrite, OfACounterGivesTheRightSum) {
  EXPECT_EQ(story(kEventual, "# object: counter\nP1: A(c)3 A(c)4 A(c)2? R(c)4:final R(c)7:final"), "@");
}

TEST(LostWrite, OfAQueueCountsTheDequeuesThatTimedOut) {
  EXPECT_EQ(story(kEventual, "# object: queue\nP1: E(q)1 E(q)2 E(q)3 D(q)? D(q)2:final"), "@");
}

TEST(Divergence, SaysInWhatTheReadsDiffer) {
  EXPECT_EQ(story(kEventual, "P1: W(x)1 W(x)2 R(x)1:final R(x)2:final"), "@");
  EXPECT_EQ(story(kEventual, "# object: list\nP1: A(l)1 A(l)2 A(l)3 R(l)[1,2,3]:final R(l)[1,3,2]:final"), "@");
  EXPECT_EQ(story(kEventual, "# object: set\nP1: A(s)1 A(s)2? R(s)[1,2]:final R(s)[1]:final"), "@");
}

TEST(ReadFromNowhere, SaysWhatBecameOfTheWrite) {
  EXPECT_EQ(story(kEventual, "P1: R(x)7 W(x)1 R(x)1:final"), "@");
  EXPECT_EQ(story(kEventual, "P1: R(x)1 W(x)1 R(x)1:final"), "@");
  EXPECT_EQ(story(kEventual, "P1: W(x)1! R(x)1:final"), "@");
  EXPECT_EQ(story(kEventual, "# object: set\nP1: A(s)1 R(s)[1,1]:final"), "@");
  EXPECT_EQ(story(kEventual, "# object: counter\nP1: A(c)3 R(c)6:final"), "@");
}

TEST(TooStale, GivesTheBoundThatTheReadNeeds) {
  const std::string text = story(kBoundedStaleness, "# staleness: 3\nP1: W(x)1 W(x)2           R(x)1");
  EXPECT_TRUE(text.starts_with("stale-read: The read by P1 (op 2) is at least 12 stale, and the bound is 3. Even with")) << text;
  EXPECT_TRUE(story(kBoundedStaleness, "# staleness: 3\nP1: W(x)1 R(x)2").starts_with("thin-air-read: No bound on staleness"));
}

TEST(Eventual, NeverPassesWithoutAFinalReadOfEveryWrittenKey) {
  EXPECT_TRUE(story(kEventual, "P1: W(x)1 R(x)1").starts_with("the history has no final read"));
  EXPECT_TRUE(story(kEventual, "P1: R(x)-:final W(x)1").starts_with("no read is final"));
  EXPECT_EQ(story(kEventual, "P1: W(x)1 R(x):final?"), "none of the final reads was answered");
  const History partly = history_of("P1: W(x)1 W(y)1 R(x)1:final");
  EXPECT_EQ(check(partly, kEventual).reason, "key y was written, but has no final read; the other keys show no violation");
  EXPECT_EQ(classify(partly).size(), operation_models().size());
  EXPECT_EQ(classify(history_of("P1: W(x)1 W(y)1 R(x)-:final")).back().answer, Answer::violated);
}

}  // namespace
}  // namespace clio::test
