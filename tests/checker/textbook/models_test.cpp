// Conflict and view serializability, against a brute force that tries every serial order.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <string>
#include <vector>

#include "adapters/formats/schedule/schedule.hpp"
#include "checker/check.hpp"
#include "checker/textbook/steps.hpp"
#include "checker/validate/schedules.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

using test::op;

History schedule_of(const std::string& text) { return read_schedule(text).value(); }

struct DrawnStep {
  char letter;
  int transaction;
  char key;
  std::size_t place;
};
using DrawnSteps = std::vector<DrawnStep>;

/// Reads and writes, then perhaps an end for each transaction at some later place.
DrawnSteps random_steps(oracle::Dice& dice) {
  const auto transactions = static_cast<int>(dice.between(2, 5));
  const std::size_t keys = 1 + dice.below(3);
  const unsigned writes = dice.chance(50) ? 50 : 80;
  DrawnSteps steps(3 + dice.below(12));
  for (DrawnStep& step : steps) {
    step = {dice.chance(writes) ? 'w' : 'r', static_cast<int>(dice.between(1, transactions)), static_cast<char>('x' + dice.below(keys)), 0};
  }
  const bool with_ends = dice.chance(50);
  for (int transaction = 1; with_ends && transaction <= transactions; ++transaction) {
    const auto last =
        std::ranges::find_if(std::views::reverse(steps), [&](const DrawnStep& step) { return step.transaction == transaction; });
    if (last == steps.rend() || dice.chance(10)) continue;
    steps.insert(last.base() + dice.between(0, steps.end() - last.base()), {dice.chance(20) ? 'a' : 'c', transaction, '\0', 0});
  }
  for (std::size_t i = 0; i < steps.size(); ++i) steps[i].place = i;
  return steps;
}

std::string text_of(const DrawnSteps& steps) {
  std::string text;
  for (const DrawnStep& step : steps) {
    text += step.letter + std::to_string(step.transaction) + (step.key == '\0' ? " " : std::string{'(', step.key, ')', ' '});
  }
  return text;
}

DrawnSteps committed_projection(DrawnSteps steps) {
  const DrawnSteps all = steps;
  const auto has = [&](char letter, int transaction) {
    return std::ranges::any_of(
        all, [&](const DrawnStep& step) { return step.letter == letter && (transaction == 0 || step.transaction == transaction); });
  };
  std::erase_if(steps, [&](const DrawnStep& step) {
    return step.key == '\0' || has('a', step.transaction) || (has('c', 0) && !has('c', step.transaction));
  });
  return steps;
}

bool keeps_conflicts(const DrawnSteps& serial) {
  for (auto a = serial.begin(); a != serial.end(); ++a) {
    for (auto b = a + 1; b != serial.end(); ++b) {
      if (a->key == b->key && (a->letter == 'w' || b->letter == 'w') && a->place > b->place) return false;
    }
  }
  return true;
}

/// What each read returns, and what each key holds in the end.
std::map<std::string, std::size_t> outcome_of(const DrawnSteps& steps) {
  std::map<std::string, std::size_t> outcome;
  for (const DrawnStep& step : steps) {
    std::size_t& held = outcome[std::string(1, step.key)];
    if (step.letter == 'w') held = step.place + 1;
    if (step.letter == 'r') outcome[std::to_string(step.place)] = held;
  }
  return outcome;
}

bool brute_force(const DrawnSteps& all, const Model& model) {
  const DrawnSteps steps = committed_projection(all);
  std::vector<int> ranks{0, 1, 2, 3, 4};
  do {
    DrawnSteps serial = steps;
    std::ranges::stable_sort(serial,
                             [&](const DrawnStep& a, const DrawnStep& b) { return ranks[a.transaction - 1] < ranks[b.transaction - 1]; });
    if (model == kConflictSerializable ? keeps_conflicts(serial) : outcome_of(serial) == outcome_of(steps)) return true;
  } while (std::ranges::next_permutation(ranks).found);
  return false;
}

TEST(ModelsOfSchedules, AgreeWithABruteForceAndSoDoTheirPictures) {
  oracle::Dice dice(84);
  std::map<std::vector<bool>, std::size_t> seen;
  for (int i = 0; i < 1500; ++i) {
    const DrawnSteps steps = random_steps(dice);
    const History history = schedule_of(text_of(steps));
    std::vector<bool> answers;
    for (const Model* model : {&kConflictSerializable, &kViewSerializable}) {
      const Verdict verdict = check(history, *model);
      answers.push_back(brute_force(steps, *model));
      ASSERT_EQ(verdict.answer, answers.back() ? Answer::satisfied : Answer::violated) << model->id << " of " << text_of(steps);
      if (!verdict.counterexample) continue;
      DrawnSteps drawn;
      for (const OpId shown : textbook::in_step_order(history, verdict.counterexample->shown))
        drawn.push_back(steps[textbook::place_of_step(history, shown)]);
      ASSERT_FALSE(brute_force(drawn, *model)) << model->id << ": " << text_of(drawn) << "of " << text_of(steps);
    }
    ++seen[answers];
  }
  EXPECT_GT((seen[{true, true}]), 100U);
  EXPECT_GT((seen[{false, true}]), 20U);
  EXPECT_GT((seen[{false, false}]), 100U);
}

TEST(ModelsOfSchedules, TellTheCycleAndTheFactsThatNoOrderKeeps) {
  const History history = schedule_of("r1(A) w2(A) w1(A)");
  EXPECT_EQ(check(history, kConflictSerializable).counterexample->explanation,
            "T1 → T2 → T1 is a cycle: r1(A) comes before w2(A), and w2(A) comes before w1(A).");
  EXPECT_EQ(check(history, kViewSerializable).counterexample->explanation,
            "In the schedule, r1(A) reads the initial value and w1(A) writes last. No serial order preserves both, because of w2(A).");
}

TEST(ModelsOfSchedules, FindACycleBehindManyWrites) {
  std::string text = "r1(A) ";
  for (int i = 2; i < 40; ++i) text += "w" + std::to_string(i) + "(A) ";
  EXPECT_EQ(check(schedule_of(text + "r1(A)"), kConflictSerializable).answer, Answer::violated);
  EXPECT_EQ(check(schedule_of(text + "r39(A)"), kConflictSerializable).answer, Answer::satisfied);
}

TEST(ModelsOfSchedules, JudgeOnlySchedulesWhoseReadsSeeTheLastWrite) {
  EXPECT_FALSE(check(test::history_of("P1: [W(x)1 R(x)1]"), kConflictSerializable).applies);
  const History of_snapshots = schedule_of("r1[x=50] w1[x=10] r2[x=50] r2[y=50] c2 r1[y=50] w1[y=90] c1");
  EXPECT_NE(check(of_snapshots, kViewSerializable).reason.find("r2(x) does not"), std::string::npos);
  EXPECT_EQ(check(of_snapshots, kSerializable).answer, Answer::satisfied);
  EXPECT_EQ(check(schedule_of("r1[x=0] w1[x=1] r2[x=1] a1 c2"), kConflictSerializable).answer, Answer::satisfied);
}

TEST(EvidenceOfSchedules, IsRefusedIfItIsWrong) {
  const History history = schedule_of("r1(A) w2(A) w1(A) w3(A)");  // T1 has the operations 0 and 1
  EXPECT_TRUE(validate::is_equivalent_order(history, kViewSerializable, std::vector{op(0), op(2), op(3)}));
  EXPECT_FALSE(validate::is_equivalent_order(history, kConflictSerializable, std::vector{op(0), op(2), op(3)}));
  EXPECT_FALSE(validate::is_equivalent_order(history, kViewSerializable, std::vector{op(0), op(3), op(2)}));
  EXPECT_FALSE(validate::is_equivalent_order(history, kViewSerializable, std::vector{op(0), op(3)}));
  const auto edge = [](std::size_t from, std::size_t to) { return Edge{.from = op(from), .to = op(to)}; };
  EXPECT_TRUE(validate::is_cycle_of_conflicts(history, std::vector{edge(0, 2), edge(2, 1)}));
  EXPECT_FALSE(validate::is_cycle_of_conflicts(history, std::vector{edge(0, 2), edge(2, 0)}));
  EXPECT_FALSE(validate::is_cycle_of_conflicts(history, std::vector{edge(0, 2), edge(2, 3)}));
}

}  // namespace
}  // namespace clio
