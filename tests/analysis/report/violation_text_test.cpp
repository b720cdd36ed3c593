// The block that tells one violation. Its words are made by hand here, so that these tests are about the layout alone.
#include "src/analysis/report/violation_text.hpp"

#include <gtest/gtest.h>

#include <sstream>

#include "adapters/format.hpp"
#include "checker/check.hpp"
#include "checker/history/parts.hpp"
#include "src/support/text/words.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

constexpr const char* kOverwrittenValueIsRead = "P1: W(x)1 W(x)2\nP2:             R(x)1\n";

/// Shows all operations and blames the last.
Counterexample told_by_hand(const History& history) {
  const std::vector<OpId> all = all_operations(history);
  return {.anomaly = Anomaly::stale_read, .explanation = "It was old.", .operations = all, .blamed = all.back(), .shown = all};
}

Counterexample with_two_edges(const History& history) {
  Counterexample why = told_by_hand(history);
  why.cycle = {{.from = OpId{1}, .to = OpId{2}, .relation = Relation::real_time, .because = "it returned first"},
               {.from = OpId{2}, .to = OpId{1}, .relation = Relation::anti_dependency, .because = "it missed it"}};
  return why;
}

std::string block_of(const History& history, const Counterexample& why, const ViolationForm& form = {}) {
  return violation_text(history, kLinearizable, {}, why, form);
}

void expect_in_block(const std::string& block, const std::string& part) { EXPECT_NE(block.find(part), std::string::npos) << block; }
void expect_not_in_block(const std::string& block, const std::string& part) { EXPECT_EQ(block.find(part), std::string::npos) << block; }

TEST(ViolationText, LocatesOperationsByNumberInAFileOfOneLine) {
  const auto block = [](const std::string& separator) {
    const std::string text = R"([{"client":0,"op":"put","value":1,"start":0,"end":1},)" + separator +
                             R"({"client":0,"op":"get","value":1,"start":2,"end":3},)" + separator +
                             R"({"client":1,"op":"get","value":null,"start":4,"end":5}])";
    const History history = load_bytes("history", text).value().history;
    return block_of(history, *check(history, kLinearizable).counterexample);
  };
  expect_in_block(block(""), "found no value (op 2)");
  expect_in_block(block(""), "operations 0, 2;");
  expect_in_block(block("\n"), "found no value (line 3)");
  expect_in_block(block("\n"), "lines 1, 3;");
}

TEST(ViolationText, CallsAnOverwrittenBlindWriteALostUpdate) {
  const auto explained = [](int bob_begins, const std::string& first_line) {
    const std::string bob = std::to_string(bob_begins), bob_ends = std::to_string(bob_begins + 10);
    const std::string text = first_line + R"(
{"process":"ann","txn":[{"op":"read","key":"x","value":10},{"op":"write","key":"x","value":9}],"call":10,"return":60}
{"process":"bob","txn":[{"op":"write","key":"x","value":7}],"call":)" +
                             bob + R"(,"return":)" + bob_ends + R"(}
{"process":"bob","txn":[{"op":"read","key":"x","value":9}],"call":90,"return":95}
)";
    return check(load_bytes("history", text).value().history, kStrictSerializable).counterexample.value();
  };
  const std::string initial = R"({"clio":1,"initial":10})";
  const std::string written = R"({"process":"al","txn":[{"op":"write","key":"x","value":10}],"call":0,"return":1})";
  for (const std::string& first_line : {initial, written}) {
    const Counterexample why = explained(20, first_line);
    EXPECT_EQ(name_of(why.anomaly), "lost-update");
    expect_in_block(why.explanation, "and then overwrote bob's write of 7 (line 3) without having seen it");
  }
  EXPECT_NE(name_of(explained(70, initial).anomaly), "lost-update") << "ann had committed before bob wrote";
}

TEST(ViolationText, TellsEachThingOnce) {
  const History history = test::history_of(kOverwrittenValueIsRead);
  Counterexample why = with_two_edges(history);
  why.cause = "n1 was behind.";
  why.remarks = {"No other write fits.", "2 timeouts do not help."};
  why.proof = "First this.\nThen that.";
  EXPECT_EQ(violation_text(history, kLinearizable, {&kCache}, why, {}),
            "  linearizable is violated: stale read; also violated: cache\n"
            "    It was old.\n"
            "    cause: n1 was behind.\n"
            "    No other write fits.\n"
            "    2 timeouts do not help.\n"
            "\n"
            "      P1: W(x)1  W(x)2\n"
            "      P2:               R(x)1\n"
            "                        ^^^^^\n"
            "\n"
            "    lines 1, 2; --proof shows each step\n");
}

TEST(ViolationText, AddsTheProofOrElseTheEdgesAndAllOperations) {
  const History history = test::history_of(kOverwrittenValueIsRead);
  Counterexample why = with_two_edges(history);
  why.shown = {OpId{1}, OpId{2}};
  expect_in_block(block_of(history, why, {.proof = true}), "P1 W(x)2 before P2 R(x)1 [real-time], because it returned first\n");
  why.proof = "First this.\nThen that.";
  const std::string block = block_of(history, why, {.proof = true});
  expect_in_block(block, "      - First this.\n      - Then that.\n");
  expect_in_block(block, "P1 W(x)1  operation 0 (line 1)\n");
  expect_not_in_block(block, "it returned first");
  expect_not_in_block(block, "--proof");
}

TEST(ViolationText, NeverHidesThatTheValidatorDisagrees) {
  const History history = test::history_of(kOverwrittenValueIsRead);
  Counterexample why = told_by_hand(history);
  why.degraded = "not minimal: the time was over";
  expect_not_in_block(block_of(history, why), "not minimal");
  expect_in_block(block_of(history, why, {.proof = true}), "degraded: not minimal");
  why.degraded += "; the validator does not see a violation in these operations (a bug of Clio: please report it)";
  why.disputed = true;
  expect_in_block(block_of(history, why), "The validator disputes this result");
}

TEST(ViolationText, SpellsOutOperationsWithoutKeysAndEmptyAnswers) {
  const History keyless = test::history_of("P1: W()2\nP2:      R()-\n");
  expect_in_block(block_of(keyless, told_by_hand(keyless)), "P1: write 2\n      P2:          read nothing\n");
  const History set = test::history_of("# object: set\nP1: A(1)2 R(1)-\n");
  expect_in_block(block_of(set, told_by_hand(set)), "A(1)2  R(1)[]\n");
}

TEST(ViolationText, NamesTheFilesOfAJoinedHistory) {
  const History history = test::history_of(kOverwrittenValueIsRead);
  const FilePlaces places{.paths = {"a.csv", "b.csv"}, .of_operation = {{0, 2}, {0, 3}, {1, 2}}};
  expect_in_block(block_of(history, told_by_hand(history), {.places = &places}), "\n    a.csv:2, a.csv:3, b.csv:2\n");
}

TEST(ViolationText, DrawsArrowsWhereTheyFitOrWereAskedFor) {
  const History history = test::history_of(kOverwrittenValueIsRead);
  Counterexample why = with_two_edges(history);
  expect_in_block(block_of(history, why, {.arrows = Arrows::if_they_fit}), "▼");
  why.explanation = std::string(95, 'a');
  for (int line = 0; line < 6; ++line) why.explanation += " " + std::string(95, 'a');
  why.cause = why.explanation;
  why.remarks = {std::string(95, 'b'), std::string(95, 'b')};
  expect_not_in_block(block_of(history, why, {.arrows = Arrows::if_they_fit}), "▼");
  expect_in_block(block_of(history, why, {.arrows = Arrows::always}), "▼");
}

/// Each operation has a process of its own and follows the one before. Names, keys and values are `length` wide characters.
History sprawling_history(std::size_t operations, std::size_t length) {
  HistoryBuilder builder;
  builder.set_timed(true);
  std::string name;
  for (std::size_t i = 0; i < length; ++i) name += "語";
  for (std::size_t i = 0; i < operations; ++i) {
    const std::string own = name + std::to_string(i);
    const auto call = static_cast<Time>(2 * i);
    builder.add({.kind = Kind::write,
                 .process = builder.process(Value(own)),
                 .key = builder.key(Value(name)),
                 .value = builder.value(Value(own + name)),
                 .call = call,
                 .response = call + 1});
  }
  return std::move(builder).build().value();
}

void expect_within_limits(const std::string& block) {
  std::istringstream lines(block);
  std::size_t count = 0;
  for (std::string line; std::getline(lines, line); ++count) EXPECT_LE(columns(line), 100U) << block;
  EXPECT_LE(count, kViolationLinesMax) << block;
}

TEST(ViolationText, KeepsItsLimitsWhateverItIsGiven) {
  const std::vector<const Model*> others(catalogue().begin(), catalogue().end());
  for (const std::size_t operations : {3U, 8U, 16U, 300U}) {
    for (const std::size_t length : {1U, 40U, 500U}) {
      const History history = sprawling_history(operations, length);
      Counterexample why = with_two_edges(history);
      for (const bool wordy : {false, true}) {
        if (wordy) {
          why.explanation = std::string(length, '\x01');
          for (std::size_t word = 0; word < length; ++word) why.explanation += " word";
          why.cause = why.explanation;
          why.remarks = {why.explanation, why.explanation};
          why.degraded = "a bug of Clio";
          why.disputed = true;
        }
        for (const Arrows arrows : {Arrows::never, Arrows::if_they_fit}) {
          expect_within_limits(violation_text(history, kLinearizable, others, why, {.arrows = arrows}));
        }
      }
    }
  }
}

}  // namespace
}  // namespace clio
