// What the validator has refuted is no verdict, and what it has not checked says so.
#include <gtest/gtest.h>

#include "checker/check.hpp"
#include "checker/explain/explain.hpp"
#include "checker/schedule/schedule.hpp"
#include "checker/views/process_views.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

TEST(RefutedEvidenceDeathTest, ACounterexampleIsAnInternalErrorWithOrWithoutAnExplanation) {
  const History history = history_of("P1: W(x)1 R(x)1");
  const std::vector core{op(0), op(1)};
  const char* const message = "internal error: the claim that the validator accepts the counterexample of sequential";
  EXPECT_DEATH((void)explain(history, kSequential, core, decide_by_schedule, {}), message);
  EXPECT_DEATH((void)unexplained_core(history, kSequential, core, {}), message);
}

TEST(RefutedEvidenceDeathTest, WrongSourcesOfCausalAreAnInternalError) {
  const History history = history_of("P1: W(x)1 W(x)2\nP2: R(x)1");
  const std::vector sources{kNoOp, kNoOp, op(1)};
  EXPECT_DEATH((void)validate_by_views(BaseRelations(history), kCausal, sources, {}, kViewStepsMax),
               "internal error: the claim that the per-process orders are valid");
}

TEST(SatisfiedWithoutOneOrder, IsValidatedOrMarked) {
  const std::string divergent = "P1: W(x)1 R(x)2\nP2: W(x)2 R(x)1\n";
  EXPECT_EQ(check(history_of(divergent), kCausal).unchecked, "");
  std::string crowd = divergent;
  for (int process = 3; process < 600; ++process) crowd += "P" + std::to_string(process) + ": R(x)1\n";
  const std::vector<Verdict> verdicts = check(history_of(crowd), std::array{&kCausal, &kPram});
  for (const Verdict& verdict : verdicts)
    EXPECT_EQ(verdict.unchecked, "history too large; --witness raises the limit") << verdict.model->id;
  EXPECT_EQ(check(history_of(crowd), kCausal, {.witness = true}).unchecked, "");
  EXPECT_NE(check(history_of("P1: [W(x)1 W(y)1] [R(x)1]"), kReadYourWrites).unchecked, "");
}

TEST(FailedCas, IsNoSourceIfItsExpectedValueCameOnlyLater) {
  const History history = history_of("P1: W(x)7 W(x)9 C(x)5>7!       W(x)5\nP2:                      R(x)7");
  EXPECT_NE(check(history, kLinearizable).counterexample.value().anomaly, Anomaly::aborted_read);
}

TEST(ADrainThatBrokeOff, ShowsNoLoss) {
  const Verdict verdict = check(history_of("# object: queue\nP1: E(q)1 E(q)2 Q(q)1:final Q(q):final!"), kEventual);
  EXPECT_FALSE(verdict.applies);
  EXPECT_TRUE(verdict.reason.starts_with("the drain stopped")) << verdict.reason;
}

}  // namespace
}  // namespace clio::test
