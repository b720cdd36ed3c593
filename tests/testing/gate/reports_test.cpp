// The text report, word by word for a result that has one of everything, and its promises one by one.

#include <gtest/gtest.h>

#include "src/testing/gate/reports/report_words.hpp"
#include "src/support/text/words.hpp"
#include "tests/testing/gate/made_result.hpp"

namespace clio::gate {
namespace {

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

GateResult passing() {
  GateResult result = test::made_result();
  result.interrupted = false;
  result.cases = {test::made_case(), result.cases[2]};
  result.runs = 104;
  return result;
}

TEST(TextReport, TellsOneOfEverything) { test::expect_golden("report.txt", text_report(test::made_result())); }

TEST(TextReport, TellsAGateThatPasses) { test::expect_golden("passing.txt", text_report(passing())); }

TEST(TextReport, TellsWhatABaseHasToSay) {
  GateResult result = passing();
  result.weakenings = {"quorum / mixed / all: linearizable before, sequential now (seeds 17, 203 and 4 more)"};
  result.changes = {"causal / mixed / all: is new, with nothing to compare it with"};
  const std::string text = text_report(result);
  EXPECT_TRUE(has(text, "weaker than the base:\n  - quorum / mixed / all: linearizable before, sequential now (seeds 17, 203 and 4 more)\n")) << text;
  EXPECT_TRUE(has(text, "changed against the base:\n  - causal / mixed / all: is new")) << text;
  EXPECT_TRUE(has(text, "✗ FAILED: 1 regression against the base (2 cases, 104 runs)\n")) << text;
}

TEST(TextReport, TellsWhatWasViolatedThePictureTheLinesAndTheCommand) {
  const std::string text = text_report(test::made_result(), 200);
  EXPECT_TRUE(has(text, "seed 17: violated\n    linearizable is violated: stale read\n")) << text;
  EXPECT_TRUE(has(text,
                  "\n      P1: W(k0)1\n      P2:           R(k0)-\n\n"
                  "    key k0, lines 4 and 7 of clio-gate/runs/async/17/history.jsonl\n"
                  "    shrunk from 200 operations and 5 faults to 2 operations and 1 fault; the run's report.html shows each event\n"
                  "    replay: clio record --protocol async-primary-backup --seed 17 --ops 2 -o history.jsonl\n"))
      << text;
}

TEST(TextReport, KeepsCommandsInOneLineThatCanBeCopied) {
  GateResult result = test::made_result();
  result.cases[1].failures[0].command = std::string(300, 'x') + " y";
  EXPECT_TRUE(has(text_report(result, 60), "    replay: " + std::string(300, 'x') + " y\n"));
}

TEST(TextReport, GivesATerminalNothingThatCommandsIt) {
  GateResult result = test::made_result();
  for (CaseResult& one : result.cases) one.name = test::kHostile;
  Failure& failure = result.cases[1].failures[0];
  failure.what = failure.folder = failure.anomaly = failure.key = failure.explanation = failure.core = failure.cause = failure.command = failure.shrinking = test::kHostile;
  failure.recorded_cause = failure.meanwhile = test::kHostile;
  failure.remarks = {test::kHostile};
  failure.title = failure.picture = test::kHostile;
  failure.chain = {test::kHostile};
  result.name = result.configuration = result.program = result.interruption = test::kHostile;
  result.weakenings = result.changes = result.cases[0].complaints = {test::kHostile};
  const std::string text = text_report(result);
  EXPECT_FALSE(has(text, "\x1b"));
  EXPECT_TRUE(has(text, "\\u001b[31m"));
}

TEST(TextReport, BreaksParagraphsAtTheWidth) {
  for (const std::size_t width : {90u, 100u, 140u}) {
    const std::string text = text_report(test::made_result(), width);
    for (std::size_t begin = 0; begin < text.size();) {
      const std::size_t end = text.find('\n', begin);
      const std::string line = text.substr(begin, end - begin);
      if (!line.starts_with("    replay: ")) {
        EXPECT_LE(columns(line), width) << line;
      }
      begin = end + 1;
    }
  }
}

TEST(TextReport, ColoursOnlyWhereItIsAskedTo) {
  EXPECT_FALSE(has(text_report(test::made_result()), "\033"));
  EXPECT_TRUE(has(text_report(test::made_result(), 100, Palette(true)), "\033[31m"));
}

TEST(Conclusion, NeverPassesWhereSomethingWasNotJudged) {
  EXPECT_EQ(conclusion(passing()), "passed: 2 cases, 104 runs");
  EXPECT_EQ(conclusion(GateResult{}), "FAILED: there was nothing to check (0 cases, 0 runs)");
  GateResult result = passing();
  result.interrupted = true;
  result.interruption = "SIGTERM";
  EXPECT_EQ(conclusion(result), "interrupted by SIGTERM after 104 runs; nothing has failed so far");
  EXPECT_EQ(conclusion(test::made_result()), "FAILED: 3 of 8 cases failed and 3 cases inconclusive (507 runs); interrupted by SIGINT");
}

TEST(Words, TellShrinkingAndWhyItMayNotBeTheSmallest) {
  Failure failure;
  EXPECT_EQ(shrinking_text(failure), "");
  failure.shrinking = "the limit of 30 s was reached";
  EXPECT_EQ(shrinking_text(failure), "a smaller run may exist: the limit of 30 s was reached");
  failure.operations_before = 200, failure.operations_after = 3, failure.faults_before = 1;
  EXPECT_EQ(shrinking_text(failure), "shrunk from 200 operations and 1 fault to 3 operations and 0 faults; a smaller run may exist: the limit of 30 s was reached");
}

TEST(Words, GiveTheSimulatorsCauseLast) {
  Failure failure = test::made_violation();
  EXPECT_EQ(cause_paragraphs(failure).back(), "simulator: " + failure.cause);
  failure.cause.clear();
  EXPECT_EQ(cause_paragraphs(failure), (std::vector<std::string>{"cause: " + failure.recorded_cause, "meanwhile: " + failure.meanwhile}));
}

TEST(Words, ListAtMostTwentyOperations) {
  Failure failure = test::made_violation();
  failure.operations.clear();
  failure.lines.clear();
  for (std::uint64_t i = 0; i < 30; ++i) failure.operations.push_back(i);
  EXPECT_TRUE(has(violation_text({}, failure), "18, 19 and 10 more of runs/async/17/history.jsonl"));
}

TEST(Headline, NamesOnlyTheModelOfThePicture) {
  Failure failure{.what = "eventual is violated, and so are linearizable and causal", .model = &kEventual};
  failure.title = "eventual is violated: lost write";
  failure.explanation = "Process 3 found no value.";
  EXPECT_EQ(headline_text(failure), "eventual is violated: lost write");
  failure.what += "; n0 exited";
  failure.further = "n0 exited";
  EXPECT_EQ(headline_text(failure), "eventual is violated: lost write; n0 exited");
}

}  // namespace
}  // namespace clio::gate
