// Verdicts that were worked out by hand from the papers. The checker and the reference both have to give them, so a definition that is
// wrong in both does not pass.

#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "checker/check.hpp"
#include "tests/oracle/reference_asynchronous.hpp"
#include "tests/oracle/reference_transactions.hpp"
#include "tests/support/histories.hpp"

namespace clio::oracle {
namespace {

using test::history_of;

/// Returns the story if the model is violated.
std::string expect_verdict(const std::string& text, const Model& model, bool holds) {
  SCOPED_TRACE(std::string(model.id) + " on\n" + text);
  const History history = history_of(text);
  EXPECT_EQ(model.change == Change::none ? satisfied_by_definition(history, model) : asynchronous_verdict(history, model), holds);
  const Verdict verdict = check(history, model);
  EXPECT_EQ(verdict.answer, holds ? Answer::satisfied : Answer::violated) << verdict.reason;
  if (!verdict.counterexample) return {};
  EXPECT_FALSE(verdict.counterexample->disputed) << verdict.counterexample->degraded;
  EXPECT_TRUE(verdict.counterexample->validated || history.has_scans()) << verdict.counterexample->degraded;
  return verdict.counterexample->explanation;
}

/// `holding` has the abbreviations of those of causal-convergent and the session guarantees that hold.
void expect_causal_verdicts(const std::string& text, std::string_view holding) {
  for (const Model* model : {&kCausalConvergent, &kReadYourWrites, &kMonotonicReads, &kMonotonicWrites, &kWritesFollowReads})
    expect_verdict(text, *model, holding.contains(model->abbreviation));
}

TEST(Definitions, NoReadSeesALaterWriteOfItsOwnProcess) {
  for (const char* text : {"P1: R(x)1 W(x)1", "P1: C(x)1>2 W(x)1", "P1: [R(x)1] [W(x)1]", "# object: set\nP1: R(s)[1] A(s)1",
                           "# object: list\nP1: R(l)[1] A(l)1", "# object: list\nP1: [R(l)[1,2]] [A(l)1]\nP2: [A(l)2]"}) {
    expect_causal_verdicts(text, "");
  }
  expect_causal_verdicts("P1: W(x)3 R(x)- D(x)", "MR MW WFR");
  expect_causal_verdicts("P1: W(x)1 W(x)0 R(x)1 W(x)1", "MR MW WFR");
  expect_causal_verdicts("# object: set\nP1: A(s)1 R(s)[] X(s)1", "MR MW WFR");
}

TEST(Definitions, SessionGuaranteesAllowACycleThroughTwoProcesses) {
  const std::string text = "P1: R(x)1 W(y)1\nP2: R(y)1 W(x)1";
  expect_verdict(text, kPram, true);
  expect_causal_verdicts(text, "RYW MR MW WFR");
}

TEST(Definitions, RealTimeModelsKeepTheOrderOfAProcessOnOneKey) {
  for (const Model* model : {&kLinearizable, &kRegular}) {
    expect_verdict("P1: W(x)1\nP1:     R(x)-", *model, false);
    expect_verdict("P1: W(x)1\nP2:     R(x)-", *model, true);
    expect_verdict("# object: counter\nP1: A(c)1\nP1:     R(c)0", *model, false);
  }
  expect_verdict("P1: W(x)1\nP1:     R(y)-\nP2: W(y)1\nP2:     R(x)-", kRegular, true);
}

TEST(Definitions, LinearizableKeepsTheOrderOfAProcessAcrossKeys) {
  expect_verdict("P1: W(x)1\nP1:     R(y)-\nP2: W(y)1\nP2:     R(x)-", kLinearizable, false);
  expect_verdict("P1: W(x)1\nP1:     R(y)-\nP2: W(y)1\nP2:     R(x)1", kLinearizable, true);
}

TEST(Definitions, TwoProcessesThatTouchAtOneInstantMayTakeTurnsEitherWay) {
  expect_verdict("P1: W(x)1\nP1:     R(x)1\nP2: W(x)2\nP2:     R(x)2", kLinearizable, true);
  expect_verdict("P1: W(x)1\nP1:     R(x)2\nP2: W(x)2\nP2:     R(x)1", kLinearizable, false);
}

TEST(Definitions, AReadHasSeenEveryAppenderOfItsList) {
  const std::string text = "# object: list\nP1: [A(m)7] [A(l)1]\nP2: [A(l)2]\nP3: [R(l)[1,2]] [R(m)[]]";
  EXPECT_NE(expect_verdict(text, kCausalConvergent, false).find("did not find 7"), std::string::npos);
  expect_verdict(text, kReadAtomic, true);
  expect_causal_verdicts("# object: list\nP1: A(m)7 A(l)1\nP2: A(l)2\nP3: R(l)[1,2] R(m)[]", "RYW MR WFR");
}

TEST(Definitions, TwoSitesMayShowTheirOwnAppendFirst) {
  const std::string sites = "# object: list\nP1: A(l)1 R(l)[1] R(l)[1,2]\nP2: A(l)2 R(l)[2] ";
  expect_causal_verdicts(sites + "R(l)[1,2]", "CCv RYW MR MW WFR");
  expect_causal_verdicts(sites + "R(l)[2,1]", "RYW MR MW WFR");
  expect_causal_verdicts(sites + "R(l)[1]", "MW WFR");
  expect_verdict(sites + "R(l)[1,2]", kReadAtomic, false);
}

TEST(Definitions, TwoGuaranteesOrderTheAppends) {
  expect_causal_verdicts("# object: list\nP1: A(l)1 A(l)2\nP2: R(l)[2,1]", "RYW MR WFR");
  expect_causal_verdicts("# object: list\nP1: A(l)1\nP2: R(l)[1] A(l)2\nP3: R(l)[2,1]", "RYW MR MW");
}

TEST(Definitions, EventualJudgesWhatACasHasFound) {
  EXPECT_NE(expect_verdict("P1: C(x)7>8 R(x)8:final", kEventual, false).find("found 7"), std::string::npos);
  expect_verdict("P1: C(x)7>8 W(x)7 R(x)7:final", kEventual, false);
  expect_verdict("P1: C(x)null>8:no W(x)7 R(x)7:final", kEventual, false);
  expect_verdict("P1: W(x)7 W(x)6 C(x)7>8 R(x)8:final", kEventual, true);
}

}  // namespace
}  // namespace clio::oracle
