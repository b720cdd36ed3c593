// The order of a report's parts, and the model that headlines a violation.

#include "src/analysis/report/text.hpp"

#include <gtest/gtest.h>

#include "src/analysis/judgement/violations.hpp"
#include "tests/analysis/report/made_judgement.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

std::string report_on(const std::string& picture, const std::vector<const Model*>& models = {}) {
  const History history = test::history_of(picture);
  return judgement_text(judge("h", history, {.models = models}), {.palette = Palette(false)});
}

/// The headline of each violation that is told.
std::string headlines_of(const std::string& picture, const std::vector<const Model*>& models = {}) {
  const History history = test::history_of(picture);
  const Judgement judgement = judge("h", history, {.models = models});
  std::string ids;
  for (const TellingViolation& violation : telling_violations(judgement))
    ids += (ids.empty() ? "" : " ") + std::string(violation.headline->id);
  return ids;
}

TEST(TextReport, NamesNoAnomalyAfterASessionGuaranteeThatHolds) {
  const std::string text = report_on("P1: W(x)1\nP2:       R(x)1 W(x)2 R(x)1");
  EXPECT_NE(text.find("✓ read-your-writes"), std::string::npos) << text;
  EXPECT_NE(text.find("is violated: stale read"), std::string::npos) << text;
  EXPECT_EQ(text.find("read-your-writes violation"), std::string::npos) << text;
}

TEST(VerdictsAlone, NameNoAnomalyAndNoOperations) {
  Judgement judgement = test::made_judgement();
  judgement.verdicts.resize(1);
  judgement.verdicts.front().counterexample->explanation.clear();
  const std::string text = judgement_text(judgement, {.palette = Palette(false)});
  EXPECT_TRUE(text.ends_with("✗ sequential  violated   1.50 ms\n")) << text;
}

TEST(TextReport, GivesTheAnswerThenViolationsThenWarningsThenTheTable) {
  const std::string text = report_on("P1: W(x)1 W(x)1\nP2:             R(x)-");
  EXPECT_TRUE(text.starts_with("h\n  ✓ holds: sequential and 9 weaker models\n  ✗ violated: linearizable\n")) << text;
  EXPECT_LT(text.find("linearizable is violated"), text.find("warning: ")) << text;
  EXPECT_LT(text.find("warning: "), text.find("✓ pram")) << text;
  EXPECT_NE(text.find("✓ pram"), std::string::npos) << text;
}

TEST(TextReport, PutsALikelyCauseBeforeTheViolation) {
  const std::string text = report_on("P1: R(x)7", {&kLinearizable});
  EXPECT_LT(text.find("--initial 7"), text.find("linearizable is violated")) << text;
}

TEST(TextReport, HasNoTableWhereAllModelsAgree) {
  EXPECT_EQ(report_on("P1: W(x)1 R(x)1"),
            "h\n  ✓ all 11 models hold: linearizable and 10 weaker models\n  2 operations, 1 process, 1 key\n");
}

TEST(TextReport, SaysTheVerdictOnOneModelOnce) {
  const std::string text = report_on("P1: W(x)1\nP2:       R(x)-", {&kLinearizable});
  EXPECT_NE(text.find("linearizable is violated"), std::string::npos) << text;
  EXPECT_EQ(text.find("violated"), text.rfind("violated")) << text;
}

TEST(Headlines, NameAModelThatPeopleKnow) {
  EXPECT_EQ(headlines_of("# object: text\nP1: A(k)a R(k)-"), "linearizable");
  EXPECT_EQ(headlines_of("# untimed\n# object: text\nP1: A(k)a R(k)-"), "sequential");
  EXPECT_EQ(headlines_of("P1: W(x)1 R(y)-\nP2: W(y)1 R(x)-"), "sequential");
  EXPECT_EQ(headlines_of("P1: [R(y)- W(x)1]\nP2: [R(x)- W(y)2]"), "serializable");
  EXPECT_EQ(headlines_of("P1: [W(x)1 W(y)1]\nP2: [R(x)1 R(y)-]"), "snapshot-isolation");
}

TEST(Headlines, TellALostWriteOnceAndByItsName) {
  for (const char* picture : {"P1: W(x)1 R(x)- R(x)-", "# object: set\nP1: A(s)1 R(s)[] A(s)2\nP2:                     R(s)[2] R(s)[2]"}) {
    const std::string text = report_on(picture);
    EXPECT_EQ(headlines_of(picture), "linearizable") << text;
    EXPECT_NE(text.find("linearizable is violated: lost write; also violated: "), std::string::npos) << text;
  }
}

TEST(Headlines, TellAnotherFaultOnlyIfItViolatesAnotherModel) {
  const std::string stale = "P1: W(x)1\nP2:       R(x)-\n";
  EXPECT_EQ(headlines_of(stale + "P3:             W(y)1\nP4:                   R(y)-"), "linearizable");
  EXPECT_EQ(headlines_of(stale + "P3:             W(y)1 R(y)-"), "linearizable sequential");
}

TEST(Headlines, NameOnlyModelsThatWereAskedForAndTellAnAnomalyOnce) {
  EXPECT_EQ(headlines_of("P1: W(x)1 R(x)-", {&kCache}), "cache");
  EXPECT_EQ(headlines_of("P1: W(x)1 R(x)-", {&kCache, &kSequential}), "sequential");
}

}  // namespace
}  // namespace clio
