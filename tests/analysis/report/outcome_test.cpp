#include <gtest/gtest.h>

#include <algorithm>
#include <array>

#include "tests/analysis/report/made_judgement.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

History transactions() {
  HistoryBuilder builder;
  const Operation write{.kind = Kind::write, .process = builder.process(0), .key = builder.key("x"), .value = builder.value(1)};
  builder.add_transaction(std::vector{write, write});
  return std::move(builder).build().value();
}

TEST(Outcomes, AreWorstInThePrecedenceOfTheDesign) {
  const std::vector<ExitStatus> worst_first{ExitStatus::internal, ExitStatus::unusable, ExitStatus::violated, ExitStatus::undecided, ExitStatus::holds};
  for (std::size_t i = 0; i < worst_first.size(); ++i) {
    for (std::size_t j = 0; j < worst_first.size(); ++j) EXPECT_EQ(worse(worst_first[i], worst_first[j]), worst_first[std::min(i, j)]);
  }
  EXPECT_EQ(exit_status(ExitStatus::holds), 0);
  EXPECT_EQ(exit_status(ExitStatus::violated), 1);
  EXPECT_EQ(exit_status(ExitStatus::unusable), 2);
  EXPECT_EQ(exit_status(ExitStatus::undecided), 3);
  EXPECT_EQ(exit_status(ExitStatus::internal), 4);
}

TEST(Outcomes, CountAViolationOnlyWhereTheModelWasAskedFor) {
  Judgement judgement = test::made_judgement();
  EXPECT_EQ(exit_status_of(judgement), ExitStatus::violated);
  judgement.classified = true;
  EXPECT_EQ(exit_status_of(judgement), ExitStatus::undecided) << "classifying, an undecided model still is one";
  judgement.verdicts.pop_back();
  EXPECT_EQ(exit_status_of(judgement), ExitStatus::holds);
}

TEST(Outcomes, TakeAModelThatDoesNotApplyForBadUsage) {
  Judgement judgement = test::made_judgement();
  judgement.verdicts.back().applies = false;
  EXPECT_EQ(exit_status_of(judgement), ExitStatus::unusable);
}

TEST(Outcomes, FailClosedWhereNothingWasJudged) {
  Judgement unreadable;
  unreadable.error = InputError{.line = 3, .message = "broken"};
  EXPECT_EQ(exit_status_of(unreadable), ExitStatus::unusable);
  const Judgement inapplicable = judge("a.jsonl", transactions(), {.models = {model_named("linearizable")}});
  EXPECT_EQ(exit_status_of(inapplicable), ExitStatus::unusable) << "transactions have models of their own";
  EXPECT_EQ(exit_status_of(judge("a.jsonl", transactions(), {})), ExitStatus::holds);
  Judgement broken;
  broken.internal_error = "out of memory";
  EXPECT_EQ(exit_status_of(broken), ExitStatus::internal);
}

TEST(Judging, SaysTheSameOnTwoThreads) {
  HistoryBuilder builder;
  for (int i = 0; i < 120'000; ++i) {  // each written once and read once, but for some reads of what nobody wrote
    const bool read = i % 2 == 1;
    builder.add({.kind = read ? Kind::read : Kind::write, .process = builder.process(i % 16 / 2), .key = builder.key(0), .value = builder.value(i % 40'001 == 0 ? -i : i - (read ? 1 : 0))});
  }
  const History history = std::move(builder).build().value();
  Question question{.models = {model_named("read-committed"), model_named("pram")}, .measure_staleness = true};
  const Judgement one = judge("a.jsonl", history, question);
  question.options.limits.jobs = 2;
  const Judgement two = judge("a.jsonl", history, question);
  EXPECT_FALSE(one.warnings.empty());
  EXPECT_EQ(two.warnings, one.warnings);
  ASSERT_EQ(two.verdicts.size(), one.verdicts.size());
  for (std::size_t i = 0; i < one.verdicts.size(); ++i) EXPECT_EQ(two.verdicts[i].answer, one.verdicts[i].answer) << one.verdicts[i].model->id;
}

TEST(Warnings, SayWhereElleWouldCallAHistorySerializable) {
  const std::array models{&kSerializable};
  const auto says_it = [&](const char* lines) {
    const History history = test::history_of(lines);
    const Judgement judgement = judge("h", history, {.models = {models.begin(), models.end()}});
    EXPECT_EQ(exit_status_of(judgement), ExitStatus::violated);
    return std::any_of(judgement.warnings.begin(), judgement.warnings.end(),
                       [](const Warning& warning) { return warning.text.find("adya-serializable (PL-3) holds") != std::string::npos; });
  };
  EXPECT_TRUE(says_it("P1: [W(x)1] [R(x)- W(y)1]\nP2:                       [R(y)1]"));  // only the order of P1 is broken
  EXPECT_FALSE(says_it("P1: [R(x)- W(y)1]\nP2: [R(y)- W(x)1]"));
}

}  // namespace
}  // namespace clio
