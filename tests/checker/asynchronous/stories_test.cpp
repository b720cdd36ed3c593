// What the three rows say of their violations, and of histories to which they do not apply.
#include <gtest/gtest.h>

#include <string>

#include "adapters/format.hpp"
#include "checker/check.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

/// "anomaly: explanation | remark", or the reason why there is no verdict.
std::string story(const Model& model, const std::string& text) {
  const Verdict verdict = check(history_of(text), model);
  if (!verdict.counterexample) return verdict.answer == Answer::satisfied ? "satisfied" : verdict.reason;
  EXPECT_TRUE(verdict.counterexample->validated) << verdict.counterexample->degraded;
  EXPECT_NE(verdict.counterexample->blamed, kNoOp);
  std::string told = name_of(*verdict.counterexample) + ": " + verdict.counterexample->explanation;
  for (const std::string& remark : verdict.counterexample->remarks) told += " | " + remark;
  return told;
}

TEST(LostWrite, NamesTheUpdateAndWhoLastSawIt) {
  EXPECT_EQ(story(kEventual, "# object: set\nP1: A(s)1 A(s)2 A(s)3 R(s)[1,2,3] R(s)[1]:final"),
            "lost-write: P1's acknowledged add of 2 is lost: P1's final read misses it. | That update was last seen by P1. | In all, 2 "
            "acknowledged elements are missing: 2 and 3.");
}

TEST(LostWrite, OfARegisterIsAFinalReadOfTheInitialValue) {
  EXPECT_EQ(story(kEventual, "P1: W(x)1 R(x)-:final"),
            "lost-write: P1 found no value in its final read, though it had written 1 and that update was acknowledged. | No read ever "
            "showed that update.");
}

TEST(LostWrite, OfACounterGivesTheRightSum) {
  EXPECT_EQ(story(kEventual, "# object: counter\nP1: A(c)3 A(c)4 A(c)2? R(c)4:final R(c)7:final"),
            "lost-write: P1 read 4 in its final read, but after the 2 acknowledged additions the counter should be at 7. | The 1 addition "
            "with an unknown outcome cannot make up the difference. | P1's final read returned the expected sum.");
}

TEST(LostWrite, OfAQueueCountsTheDequeuesThatTimedOut) {
  EXPECT_EQ(story(kEventual, "# object: queue\nP1: E(q)1 E(q)2 E(q)3 Q(q)? Q(q)2:final"),
            "lost-write: The queue was drained, but 2 acknowledged elements were never dequeued: 1 and 3. P1 had enqueued 1. | Only 1 "
            "dequeue had an unknown outcome, which is too few to explain the loss.");
}

TEST(LostWrite, OfAQueueCountsTheCopiesOfAValue) {
  EXPECT_EQ(story(kEventual, "# object: queue\nP1: E(q)2 E(q)2 Q(q)2:final"),
            "lost-write: The queue was drained, but 1 acknowledged element is missing. P1 had enqueued 2; that value was enqueued twice "
            "but dequeued only once.");
}

TEST(LostWrite, MayHaveBeenSeenByACompareAndSet) {
  const std::string text = story(kEventual, "# initial: 0\nP1: W(x)1 C(x)1>1 R(x)0:final");
  EXPECT_EQ(text.find("No read ever"), std::string::npos) << text;
}

TEST(LostWrite, IsNotOneThatALaterReadShows) {
  const std::string text = story(kEventual, "# object: set\nP1: A(s)1 R(s)[]:final R(s)[1]:final");
  EXPECT_TRUE(text.starts_with("stale-read: P1's final read misses 1, though P1's add was acknowledged. | A later read shows that update"))
      << text;
}

TEST(Divergence, SaysInWhatTheReadsDiffer) {
  EXPECT_EQ(story(kEventual, "P1: W(x)1 W(x)2 R(x)1:final R(x)2:final"), "divergence: The final reads differ: P1 read 1, but P1 read 2.");
  EXPECT_EQ(story(kEventual, "# object: list\nP1: A(l)1 A(l)2 A(l)3 R(l)[1,2,3]:final R(l)[1,3,2]:final"),
            "divergence: The final reads disagree about 2 and 3: P1 has 2 and 3 in this order, but P1 has 3 and 2 in this order.");
  EXPECT_EQ(story(kEventual, "# object: set\nP1: A(s)1 A(s)2? R(s)[1,2]:final R(s)[1]:final"),
            "divergence: The final reads disagree about 2: P1 has 2, but P1 does not have it. | The difference cannot be explained by "
            "an update with an unknown outcome taking effect late.");
}

TEST(ReadFromNowhere, SaysWhatBecameOfTheWrite) {
  EXPECT_EQ(story(kEventual, "P1: R(x)7 W(x)1 R(x)1:final"), "thin-air-read: P1 read 7, but nobody had written it.");
  EXPECT_EQ(story(kEventual, "P1: R(x)1 W(x)1 R(x)1:final"), "future-read: P1 read 1, but P1 wrote it only later.");
  EXPECT_EQ(story(kEventual, "P1: W(x)1! R(x)1:final"), "aborted-read: P1 read 1 in its final read, but P1's write of it failed.");
  EXPECT_EQ(story(kEventual, "# object: set\nP1: A(s)1 R(s)[1,1]:final"),
            "duplicate-elements: P1's final read shows 1 twice, but a set can contain it only once.");
  EXPECT_EQ(story(kEventual, "# object: counter\nP1: A(c)3 R(c)6:final"),
            "thin-air-read: P1 read 6 in its final read, but the additions before that read cannot bring the counter above 3.");
}

TEST(LostDelete, IsNotToldAsAWriteOfNull) {
  const std::string text = story(kEventual, "# initial: 0\nP1: D(x) R(x)0:final");
  EXPECT_TRUE(text.starts_with("lost-write: P1 read 0 in its final read, though it had deleted the key and")) << text;
}

TEST(VanishedElement, IsToldWithoutTransactions) {
  const std::string text = story(kMonotonicReads, "# object: set\nP1: A(s)1\nP2:       R(s)[1] R(s)[]");
  EXPECT_TRUE(text.starts_with("non-monotonic-read: P2 did not find 1 after it had found")) << text;
}

TEST(TooStale, GivesTheBoundThatTheReadNeeds) {
  EXPECT_EQ(story(kBoundedStaleness, "# staleness: 3\nP1: W(x)1 W(x)2           R(x)1"),
            "stale-read: P1 read 1, though it had written 2. The read is stale by at least 12, and the bound is 3.");
  EXPECT_TRUE(
      story(kBoundedStaleness, "# staleness: 3\nP1: W(x)1 R(x)2").ends_with(" | This would be a violation with any staleness bound."));
}

TEST(TooStale, GivesTheSumThatACounterMustHaveReached) {
  const std::string text = story(kBoundedStaleness, "# object: counter\n# staleness: 3\nP1: A(c)2 A(c)2           R(c)2");
  EXPECT_TRUE(text.starts_with("stale-read: P1 read 2, but the counter must have been at 4 after it had added 2.")) << text;
}

TEST(TooStale, NamesTheElementThatAReadMisses) {
  EXPECT_EQ(story(kBoundedStaleness, "# object: set\n# staleness: 3\nP1: A(s)1 A(s)2           R(s)[1]"),
            "stale-read: P1 did not find 2, though P1 itself had added it before. The read is stale by at least 12, and the bound is 3.");
}

TEST(TooStale, GivesMoreDigitsCloseToTheBound) {
  const auto explanation = [](const std::string& bound) {
    const std::string text = R"({"clio":1,"object":"list","time_unit":"ms","staleness":")" + bound + R"("}
{"process":0,"op":"append","key":"x","value":1,"call":0,"return":5}
{"process":1,"op":"read","key":"x","value":[],"call":12405,"return":12406}
)";
    return check(load_bytes("stale.jsonl", text).value().history, kBoundedStaleness).counterexample.value().explanation;
  };
  EXPECT_TRUE(explanation("12.2s").ends_with(" The read is stale by at least 12.4 s, and the bound is 12.2s.")) << explanation("12.2s");
  EXPECT_TRUE(explanation("1s").ends_with(" The staleness bound is 1s.")) << explanation("1s");
}

TEST(Eventual, NeverPassesWithoutAFinalReadOfEveryWrittenKey) {
  EXPECT_TRUE(story(kEventual, "P1: W(x)1 R(x)1").starts_with("the history has no final read"));
  EXPECT_TRUE(story(kEventual, "P1: R(x)-:final W(x)1").starts_with("the reads marked final came too early"));
  EXPECT_EQ(story(kEventual, "P1: W(x)1 R(x):final?"), "none of the final reads returned a result");
  const History partly = history_of("P1: W(x)1 W(y)1 R(x)1:final");
  EXPECT_EQ(check(partly, kEventual).reason, "key y was written, but has no final read; the other keys show no violation");
  EXPECT_EQ(classify(partly).size(), operation_models().size());
  EXPECT_EQ(classify(history_of("P1: W(x)1 W(y)1 R(x)-:final")).back().answer, Answer::violated);
}

}  // namespace
}  // namespace clio::test
