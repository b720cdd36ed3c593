// decide_outcomes() against the reference evaluators on random programs, and against the known answers of litmus tests.

#include "checker/outcomes/outcomes.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "adapters/formats/lecture/lecture.hpp"
#include "adapters/formats/lecture/program.hpp"
#include "checker/check.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/oracle/reference_asynchronous.hpp"
#include "tests/oracle/reference_evaluator.hpp"
#include "tests/oracle/reference_transactions.hpp"

namespace clio {
namespace {

lecture::Program program_of(const std::string& text) {
  std::string padded = text + std::string(kPaddingBytes, '\0');
  return lecture::read_program(std::string_view(padded).substr(0, text.size())).value();
}

/// The outcomes with this answer, each as the values of its reads: "1-" if the first returns 1 and the second the initial null.
std::set<std::string> outcomes_with(Answer answer, const std::string& text, const Model& model) {
  const lecture::Program program = program_of(text);
  const OutcomeSpace space(program.history, program.open_reads);
  const OutcomeTable table = decide_outcomes(space, std::vector{&model}).value();
  std::set<std::string> found;
  for (std::size_t outcome = 0; outcome < space.size(); ++outcome) {
    if (table.columns.front().answers[outcome] != answer) continue;
    const ReadAnswers answers = space.answers(outcome);
    std::string values;
    for (std::size_t i = 0; i < answers.size(); ++i) {
      const ValueId value = space.reads()[i].candidates[answers[i]];
      values += value == kNull ? "-" : program.history.value_at(value).to_json();
    }
    found.insert(values);
  }
  return found;
}

using Texts = std::set<std::string>;

TEST(Outcomes, StoreBufferingIsCausalButNotSequential) {
  const std::string program = "A: W(x)1 R(y)\nB: W(y)1 R(x)\n";
  EXPECT_EQ(outcomes_with(Answer::violated, program, kSequential), Texts{"--"});
  EXPECT_EQ(outcomes_with(Answer::satisfied, program, kCausal), (Texts{"--", "-1", "1-", "11"}));
  EXPECT_EQ(outcomes_with(Answer::satisfied, program, kLinearizable), Texts{"11"});
}

TEST(Outcomes, IndependentReadersDisagreeOnlyBelowSequential) {
  const std::string program = "A: W(x)1\nB: W(y)1\nC: R(x) R(y)\nD: R(y) R(x)\n";
  EXPECT_EQ(outcomes_with(Answer::violated, program, kSequential), Texts{"1-1-"});
  EXPECT_EQ(outcomes_with(Answer::satisfied, program, kCausal).size(), 16U);
}

// Tanenbaum and van Steen, Distributed Systems, "Sequential consistency": three processes each set one variable and print the two others.
TEST(Outcomes, ThreePrintingProcessesHaveTheSignaturesOfTheirInterleavings) {
  const std::string program = "# initial: 0\nP1: W(x)1 R(y) R(z)\nP2: W(y)1 R(x) R(z)\nP3: W(z)1 R(x) R(y)\n";
  const Texts allowed = outcomes_with(Answer::satisfied, program, kSequential);
  for (const char* signature : {"001011", "101011", "110101", "111111"}) EXPECT_TRUE(allowed.contains(signature)) << signature;
  for (const char* signature : {"000000", "001001"}) EXPECT_FALSE(allowed.contains(signature)) << signature;

  Texts printed;
  std::string turns = "000111222";
  do {
    std::string variables = "000", signature = "??????";
    std::vector<std::size_t> done(3);
    for (const char turn : turns) {
      const auto process = static_cast<std::size_t>(turn - '0');
      const std::size_t step = done[process]++;
      if (step == 0) variables[process] = '1';
      if (step > 0) signature[2 * process + step - 1] = variables[step - 1 < process ? step - 1 : step];
    }
    printed.insert(signature);
  } while (std::ranges::next_permutation(turns).found);
  EXPECT_EQ(allowed, printed);
}

TEST(Outcomes, WriteSkewIsAllowedBySnapshotIsolation) {
  const std::string program = "A: [R(y) W(x)1]\nB: [R(x) W(y)1]\n";
  EXPECT_EQ(outcomes_with(Answer::satisfied, program, kSerializable), (Texts{"-1", "1-"}));
  EXPECT_EQ(outcomes_with(Answer::satisfied, program, kSnapshotIsolation), (Texts{"--", "-1", "1-"}));
}

TEST(Outcomes, AGivenAnswerStays) { EXPECT_EQ(outcomes_with(Answer::satisfied, "A: W(x)1 W(y)1\nB: R(y)1 R(x)\n", kCausal), Texts{"1"}); }

TEST(Outcomes, CandidatesAreTheInitialValueAndWhatMayHaveBeenWritten) {
  const std::string program = "# initial: 0\nA: W(x)1 W(x)1 W(x)2! C(x)1>3 C(x)9>4:no W(y)5 D(x) W(x)0 W(x)6?\nB: R(x)\n";
  EXPECT_EQ(outcomes_with(Answer::satisfied, program, kSequential), (Texts{"0", "1", "3", "-", "6"}));
  EXPECT_EQ(outcomes_with(Answer::violated, program, kSequential), Texts{});
}

// Each of B and C alone fits some source of A's read, but no source fits both.
TEST(Outcomes, ProcessesAreNotIndependentIfACauseHasTwoSources) {
  const std::string program =
      "P: W(a)1 W(x)1\nQ: W(b)1 W(x)1\nA: R(x)1 W(y)1\n"
      "B: R(y) R(a)\nC: R(y) R(b)\n";
  EXPECT_EQ(outcomes_with(Answer::violated, program, kCausal), Texts{"1-1-"});
}

TEST(Outcomes, AReadThatAWriteFollowsBindsOtherProcesses) {
  const std::string program = "A: W(x)1\nB: R(x) W(y)1\nC: R(y) R(x)\nD: R(x) R(y)\n";
  for (const Model* model : {&kCausal, &kWritesFollowReads}) {
    EXPECT_EQ(outcomes_with(Answer::violated, program, *model), (Texts{"11---", "11--1", "11-1-", "11-11"})) << model->id;
  }
}

TEST(Outcomes, AreUnknownOnceTheTimeIsOver) {
  const lecture::Program program = program_of("A: W(x)1 R(y)\nB: W(y)1 R(x)\n");
  const OutcomeSpace space(program.history, program.open_reads);
  const OutcomeTable table = decide_outcomes(space, std::vector{&kSequential, &kPram}, std::chrono::nanoseconds(0)).value();
  for (const ModelOutcomes& column : table.columns) {
    EXPECT_EQ(column.answers, std::vector(4, Answer::unknown));
    EXPECT_NE(column.why_unknown, "");
  }
}

struct ProgramShape {
  const char* name;
  int programs;
  bool irregular = false;  ///< with repeated values, compare-and-sets, and unknown and failed writes
  bool transactions = false;
  bool final_reads = false;
};

std::ostream& operator<<(std::ostream& out, const ProgramShape& shape) { return out << shape.name; }

/// The text of a random program. An open read's answer is "@", so that answers can be filled in without moving a column.
class RandomProgram {
 public:
  RandomProgram(const ProgramShape& shape, oracle::Dice& dice) : shape_(shape), dice_(dice), keys_(1 + dice.below(2)) {
    const std::size_t processes = 2 + dice.below(2);
    std::vector<std::string> lines(processes);
    for (std::size_t left = shape.transactions ? 4 : 5 + dice.below(3); left > 0; --left) {
      std::string& line = lines[dice.below(processes)];
      const std::string step = shape.transactions ? "[" + operation() + " " + operation() + "]" : operation();
      const bool open = step.contains('@');
      const bool unusual = shape.irregular && !open && !step.contains(':') && dice.chance(25);
      line += std::string(1 + dice.below(6), ' ') + step + (!unusual ? "" : dice.chance(70) ? "?" : "!");
      if (!open && !unusual) line += std::string(dice.below(8), '-');
    }
    for (std::size_t key = 0; shape.final_reads && key < keys_; ++key) {
      std::string& line = lines[dice.below(processes)];
      line += std::string(100, ' ') + "R(" + "xy"[key] + ")@:final";
    }
    text_ = "# initial: 0\n# staleness: 4\n";
    for (std::size_t i = 0; i < processes; ++i) text_ += lines[i].empty() ? "" : "P" + std::to_string(i) + ":" + lines[i] + "\n";
  }

  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  std::string operation() {
    const std::string key = std::string("(") + "xy"[dice_.below(keys_)] + ")";
    const auto some_value = [&] { return std::to_string(dice_.below(3)); };
    if (open_reads_ < 4 && dice_.chance(50)) {
      ++open_reads_;
      return "R" + key + "@";
    }
    if (dice_.chance(8)) return "R" + key + some_value();
    if (!shape_.irregular) return "W" + key + std::to_string(++written_);
    if (dice_.chance(75)) return "W" + key + some_value();
    const std::string expected = some_value(), value = some_value();
    return "C" + key + expected + ">" + value + (dice_.chance(30) ? ":no" : "");
  }

  const ProgramShape& shape_;
  oracle::Dice& dice_;
  std::size_t keys_, open_reads_ = 0, written_ = 0;
  std::string text_;
};

/// Reads the text with these answers, so that the reference sees nothing that OutcomeSpace has built.
History with_answers(std::string text, const std::vector<std::string>& answers) {
  for (const std::string& answer : answers) text.replace(text.find('@'), 1, answer);
  return program_of(text).history;
}

std::optional<bool> by_reference(const History& history, const Model& model) {
  if (model.change != Change::none) return oracle::asynchronous_verdict(history, model);
  if (judged_over_transactions(model, history.transactional())) return oracle::TransactionReference(history).satisfies(model);
  return oracle::Reference(history).satisfies(model);
}

bool matches(const ReadAnswers& answers, const ReadAnswers& pattern) {
  return std::equal(answers.begin(), answers.end(), pattern.begin(), [](auto a, auto p) { return p == kAnyAnswer || a == p; });
}

void expect_minimal_and_explained(const OutcomeSpace& space, const ForbiddenPattern& pattern) {
  SCOPED_TRACE(std::string(pattern.model->id) + " on\n" + draw_lecture(space.completed(pattern.answers)));
  EXPECT_EQ(by_reference(space.completed(pattern.answers), *pattern.model), false);
  for (std::size_t i = 0; i < pattern.answers.size(); ++i) {
    ReadAnswers fewer = pattern.answers;
    if (std::exchange(fewer[i], kAnyAnswer) == kAnyAnswer) continue;
    EXPECT_NE(by_reference(space.completed(fewer), *pattern.model), false) << "read " << i << " is not needed";
  }
  EXPECT_NE(explain_pattern(space, pattern).value_or(Counterexample{}).explanation, "");
}

class RandomPrograms : public testing::TestWithParam<ProgramShape> {};

TEST_P(RandomPrograms, HaveTheOutcomesThatTheReferenceAllows) {
  oracle::Dice dice(40);
  std::map<std::string_view, std::set<Answer>> seen;
  for (int round = 0; round < GetParam().programs && !HasFailure(); ++round) {
    const std::string text = RandomProgram(GetParam(), dice).text();
    SCOPED_TRACE(text);
    std::vector<OpId> open_reads;
    const auto open_count = static_cast<std::size_t>(std::count(text.begin(), text.end(), '@'));
    const History history = with_answers(text, std::vector<std::string>(open_count, "9"));
    for (std::size_t i = 0; i < history.size(); ++i) {
      if (history.value_at(history.value(id_at<OpId>(i))) == Value(9)) open_reads.push_back(id_at<OpId>(i));
    }
    const OutcomeSpace space(history, open_reads);
    std::vector<const Model*> models(catalogue().begin(), catalogue().end());
    std::erase_if(models, [&](const Model* model) { return !not_applicable(history, *model).empty(); });
    const OutcomeTable together = decide_outcomes(space, models).value();
    std::vector<OutcomeTable> alone;
    for (const Model* model : models) alone.push_back(decide_outcomes(space, std::vector{model}).value());

    for (std::size_t outcome = 0; outcome < space.size(); ++outcome) {
      const ReadAnswers answers = space.answers(outcome);
      std::vector<std::string> values;
      for (std::size_t i = 0; i < answers.size(); ++i)
        values.push_back(history.value_at(space.reads()[i].candidates[answers[i]]).to_json());
      const History filled = with_answers(text, values);
      for (std::size_t m = 0; m < models.size(); ++m) {
        const Answer expected = by_reference(filled, *models[m]).value() ? Answer::satisfied : Answer::violated;
        seen[models[m]->id].insert(expected);
        ASSERT_EQ(alone[m].columns.front().answers[outcome], expected) << models[m]->id << " alone on\n" << draw_lecture(filled);
        ASSERT_EQ(together.columns[m].answers[outcome], expected) << models[m]->id << " on\n" << draw_lecture(filled);
        if (expected == Answer::violated) {
          ASSERT_TRUE(matches(answers, together.patterns.at(together.columns[m].reasons[outcome]).answers));
        }
      }
    }
    for (const ForbiddenPattern& pattern : together.patterns) expect_minimal_and_explained(space, pattern);
  }
  const std::size_t left_out = GetParam().final_reads ? 3 : 4;  // kafka, the two models of schedules, and perhaps eventual
  EXPECT_EQ(seen.size(), GetParam().transactions ? transaction_models().size() + 1 : catalogue().size() - left_out);
  if (GetParam().final_reads) std::erase_if(seen, [](const auto& entry) { return entry.first != kEventual.id; });
  for (const auto& [model, answers] : seen) EXPECT_EQ(answers.size(), 2U) << model << " always gave the same answer";
}

INSTANTIATE_TEST_SUITE_P(
    Outcomes, RandomPrograms,
    testing::Values(ProgramShape{.name = "Plain", .programs = 60}, ProgramShape{.name = "Irregular", .programs = 100, .irregular = true},
                    ProgramShape{.name = "FinalReads", .programs = 6, .final_reads = true},
                    ProgramShape{.name = "Transactions", .programs = 40, .transactions = true},
                    ProgramShape{.name = "IrregularTransactions", .programs = 40, .irregular = true, .transactions = true}),
    [](const auto& shape) { return std::string(shape.param.name); });

}  // namespace
}  // namespace clio
