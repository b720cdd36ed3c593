// Which story is told of a register where values repeat, and which operation is blamed.

#include <gtest/gtest.h>

#include <initializer_list>
#include <string>
#include <vector>

#include "checker/check.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

Counterexample likeliest_story_of(const char* notation, const Model& model = kLinearizable) {
  const Verdict verdict = check(history_of(notation), model);
  EXPECT_TRUE(verdict.counterexample && verdict.counterexample->validated) << notation;
  return verdict.counterexample.value_or(Counterexample{});
}

std::vector<OpId> numbered(std::initializer_list<std::size_t> numbers) {
  std::vector<OpId> operations;
  for (const std::size_t number : numbers) operations.push_back(op(number));
  return operations;
}

TEST(LikeliestStory, IsAStaleReadIfTheValueWasWrittenBeforeAndAgainLater) {
  const Counterexample told = likeliest_story_of(
      "P1: W(x)6 W(x)5 W(x)6 W(x)7       W(x)6\n"
      "P2:                         R(x)6");
  EXPECT_EQ(told.anomaly, Anomaly::stale_read);
  EXPECT_EQ(told.blamed, op(5));
  EXPECT_EQ(told.shown, numbered({2, 3, 5}));
  EXPECT_EQ(told.remarks, std::vector<std::string>{"The 2 other writes of 6 do not explain the result any better."});
}

TEST(LikeliestStory, HasACounterexampleThatShowsTheStaleReadThoughALaterWriteWouldBeShorter) {
  const Counterexample told = likeliest_story_of(
      "P1: W(x)1 C(x)1>6 W(x)7       W(x)6\n"
      "P2:                     R(x)6");
  EXPECT_EQ(told.anomaly, Anomaly::stale_read);
  EXPECT_EQ(told.operations, numbered({0, 1, 2, 4}));
  EXPECT_EQ(told.shown, numbered({1, 2, 4}));
  EXPECT_TRUE(told.minimal);
}

TEST(LikeliestStory, IsAFutureReadOnlyIfNothingEarlierWroteTheValue) {
  const Counterexample told = likeliest_story_of(
      "P1: W(x)7       W(x)6 W(x)6\n"
      "P2:       R(x)6");
  EXPECT_EQ(told.anomaly, Anomaly::future_read);
  EXPECT_EQ(told.blamed, op(3));
}

TEST(LikeliestStory, CountsATimedOutWriteThatDoesNotHelpAndBlamesTheReadThatNeedsIt) {
  const Counterexample told = likeliest_story_of(
      "P1:        W(x)1 W(x)2\n"
      "P2:                    R(x)1 R(x)2\n"
      "P3: W(x)1?");
  EXPECT_EQ(told.anomaly, Anomaly::stale_read);
  EXPECT_EQ(told.blamed, op(2));
  EXPECT_EQ(told.shown, numbered({0, 1, 2}));
  ASSERT_FALSE(told.remarks.empty());
  EXPECT_EQ(told.remarks.back(), "The counterexample also has 1 operation with an unknown outcome, which cannot explain the violation.");
}

TEST(LikeliestStory, IsADirtyReadIfTheLatestWriteOfTheValueHasJustFailed) {
  const Counterexample dirty = likeliest_story_of(
      "P1: W(x)1 W(x)2 W(x)1!\n"
      "P2:                    R(x)1");
  EXPECT_EQ(dirty.anomaly, Anomaly::aborted_read);
  EXPECT_EQ(dirty.shown, numbered({2, 3}));

  const Counterexample stale = likeliest_story_of(
      "P1: W(x)1 W(x)1! W(x)2\n"
      "P2:                    R(x)1");
  EXPECT_EQ(stale.anomaly, Anomaly::stale_read);
}

TEST(LikeliestStory, IsALostWriteIfNoSingleWrongAnswerExplainsTheReads) {
  const Counterexample lost = likeliest_story_of(
      "P1: W(x)1 W(x)2\n"
      "P2:             R(x)1\n"
      "P3:                   R(x)1");
  EXPECT_EQ(lost.anomaly, Anomaly::lost_write);
  EXPECT_EQ(lost.blamed, op(1));
  EXPECT_EQ(lost.shown, numbered({0, 1, 2, 3}));

  const Counterexample seen_later = likeliest_story_of(
      "P1: W(x)1 W(x)2\n"
      "P2:             R(x)1\n"
      "P3:                   R(x)1 R(x)2");
  EXPECT_EQ(seen_later.anomaly, Anomaly::stale_read);
}

TEST(LikeliestStory, IsOfTheFirstViolationInTimeOnAnyKey) {
  const Counterexample told = likeliest_story_of(
      "P1: W(x)1 W(y)1 W(y)2             W(x)2\n"
      "P2:                   R(y)1 R(y)2       R(x)1 R(y)1");
  EXPECT_EQ(told.blamed, op(4));
  EXPECT_EQ(told.operations, numbered({1, 2, 4}));
}

TEST(LikeliestStory, IsNamedAfterASessionGuaranteeOnlyIfThatIsViolated) {
  const char* const later_delete = "P1: W(x)1 R(x)- W(y)1\nP2:                   R(y)1 D(x)";
  ASSERT_EQ(check(history_of(later_delete), kReadYourWrites).answer, Answer::satisfied);
  EXPECT_EQ(likeliest_story_of(later_delete, kSequential).anomaly, Anomaly::stale_read);
  EXPECT_EQ(likeliest_story_of("P1: W(x)1 W(x)1 W(x)2 R(x)1", kSequential).anomaly, Anomaly::read_your_writes_violation);
}

TEST(LikeliestStory, ShowsOneSourceOfEachReadWithoutRealTimeToo) {
  const Counterexample told = likeliest_story_of(
      "P1: W(x)1 W(x)1 W(x)1 W(x)1 W(x)2\n"
      "P2:                               R(x)2 R(x)1",
      kSequential);
  EXPECT_EQ(told.operations.size(), 7U);
  EXPECT_EQ(told.shown, numbered({3, 4, 5, 6}));
  EXPECT_EQ(told.blamed, op(6));
}

}  // namespace
}  // namespace clio::test
