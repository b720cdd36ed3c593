#include "src/analysis/report/warning_lines.hpp"

#include <gtest/gtest.h>

#include "adapters/format.hpp"
#include "adapters/lint.hpp"
#include "src/support/text/words.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

TEST(WarningLines, OfLintAreWholeSentencesWithTheirAdvice) {
  struct Case {
    const char* picture;
    const char* ending;
  };
  for (const Case& one : {
           Case{"P1: W(x)1!\nP2:        R(x)1", "record it as \"unknown\""},
           Case{"P1: R(x)7", "add --initial 7"},
           Case{"P1: R(x)7 R(y)8", "add --partial start"},
           Case{"P1: W(b)16 W(c)1 R(c)16", "were keys mixed up?"},
           Case{"P1: W(x)41 R(x)\"41\"", "numbers and strings?"},
           Case{"P1: W(x)1 W(x)1 R(x)1", "which can hide violations"},
           Case{"# object: mutex\nP1: L(s)      F(s)\nP2:      L(s)      F(s)", "--object semaphore --initial PERMITS"},
           Case{"P1: W(x)1\nP1:     R(x)1", "is the clock too coarse?"},
           Case{"P1:       R(x)1\nP1: W(x)1", "several clocks?"},
           Case{"P1: W(x)1? R(x)-", "of the same process"},
           Case{"P1: W(x)0        W(x)1\nP2:       R(x)1", "do the clocks differ?"},
           Case{"P1: R(x)-:final W(x)1", "before the final reads"},
           Case{"P1: W(x)1 W(y)1 R(x)1:final", "eventual consistency cannot be confirmed"},
       }) {
    std::string lines;
    for (const LintFinding& finding : lint(test::history_of(one.picture))) {
      const std::string line = warning_line(warning_of(finding));
      EXPECT_LE(columns(line.substr(0, line.size() - 1)), 100U) << line;
      lines += line;
    }
    EXPECT_EQ(lines.find("…"), std::string::npos) << lines;
    EXPECT_NE(lines.find(std::string(one.ending) + "\n"), std::string::npos) << lines;
  }
}

TEST(WarningLines, LoseTheirLastClausesButNotWhatToType) {
  const std::string fact = "the reader found something in this file that is odd";
  const std::string detail = "; this is what follows from that for all the models";
  EXPECT_EQ(warning_line({"odd", fact + " (first: line 7)" + detail}), "  warning: " + fact + "\n");
  const std::string line = warning_line({"odd", fact + detail + "; add --mend it" + detail});
  EXPECT_TRUE(line.ends_with("; add\n    --mend it\n")) << line;
  EXPECT_LE(columns(line.substr(0, line.find('\n'))), 100U) << line;
  EXPECT_EQ(line.find("…"), std::string::npos) << line;
}

TEST(WarningLines, KeepTheOptionsOfACommand) {
  const HistoryOrErrors table =
      read_text(*format_named("csv"), "process,op,value,call,return,colour\n0,write,1,0,1,red\n0,read,1,2,3,blue\n", {});
  ASSERT_TRUE(table);
  const Warning note = table->header().notes.at(0);
  EXPECT_EQ(note.code, "unknown-columns");
  EXPECT_EQ(warning_line(note), "  warning: the column 'colour' was ignored; if that is intended, add --columns ignore=colour\n");
}

TEST(WarningLines, AreLikelyCausesOnlyOfViolationsThatTheyWouldExplain) {
  const History history = test::history_of("P1: W(x)0 W(x)0        W(x)1\nP2:             R(x)1");
  const WarningLines timed = warning_lines(judge("h", history, {.models = {&kLinearizable}}), Palette());
  EXPECT_NE(timed.likely_causes.find("do the clocks differ?"), std::string::npos) << timed.likely_causes;
  EXPECT_TRUE(timed.shortened);
  EXPECT_EQ(warning_lines(judge("h", history, {.models = {&kSequential}}), Palette()).likely_causes, "");
}

TEST(WarningLines, AreLikelyCausesByTheirCodeWhateverTheySay) {
  const History history = test::history_of("P1: [W(x)1 R(x)-]");  // only a slice of transactions can cause a violation
  Judgement judgement = judge("h", history, {.models = {&kSerializable}});
  judgement.warnings = {{"cut-off", "only a slice was checked (key x): a slice can hide violations"}, {"slice", "other words"}};
  EXPECT_EQ(warning_lines(judgement, Palette()).likely_causes, "  warning: other words\n");
}

TEST(WarningLines, AreLeftOutWhereTheyAddNothing) {
  const auto others = [](const char* picture) {
    return warning_lines(judge("h", test::history_of(picture), {.models = {&kSequential}}), Palette()).others;
  };
  EXPECT_NE(others("P1: W(x)1 W(x)1 R(x)1").find("repeats a value"), std::string::npos);
  EXPECT_EQ(others("P1: W(x)1 W(x)1 R(x)3"), "");
}

}  // namespace
}  // namespace clio
