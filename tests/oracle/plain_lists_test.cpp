// Lists without transactions whose replicas fork, merge and make mistakes: engine, definition and story against the reference.

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <vector>

#include "checker/check.hpp"
#include "checker/validate/definition.hpp"
#include "checker/validate/validate.hpp"
#include "tests/oracle/agreement.hpp"
#include "tests/oracle/bounds.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/oracle/reference_transactions.hpp"

namespace clio::oracle {
namespace {

constexpr std::array kRowsOfPlainLists{&kCausalConvergent, &kReadYourWrites, &kMonotonicReads, &kMonotonicWrites, &kWritesFollowReads};

/// Each process has a replica, which takes over what another holds before it answers. Step i appends i + 1, and a list is sorted. A wrong
/// read loses an element, or has two swapped.
Plan gossiped_lists(Dice& dice, int steps, unsigned wrong_percent) {
  Plan plan{.object = Object::list};
  std::vector<std::vector<int>> replicas(2 + dice.below(3));
  for (int i = 0; i < steps; ++i) {
    Step step{.process = static_cast<int>(dice.below(replicas.size())), .key = dice.chance(25) ? 1 : 0};
    std::vector<int>& replica = replicas[static_cast<std::size_t>(step.process)];
    if (dice.chance(50)) {
      step.kind = Kind::append;
      step.value = i + 1;
      step.status = dice.chance(15) ? Status::unknown : Status::ok;
      replica.push_back(step.value);
    } else {
      const std::vector<int>& other = replicas[dice.below(replicas.size())];
      std::vector<int> merged;
      std::ranges::set_union(replica, other, std::back_inserter(merged));
      replica = merged;
      std::erase_if(merged, [&](int element) { return plan.steps[static_cast<std::size_t>(element - 1)].key != step.key; });
      if (!merged.empty() && dice.chance(wrong_percent)) {
        std::swap(merged[dice.below(merged.size())], merged.back());
        if (dice.chance(50)) merged.pop_back();
      }
      step.values = merged;
    }
    plan.steps.push_back(step);
  }
  return plan;
}

TEST(PlainLists, AreJudgedAsDefined) {
  Comparisons comparisons({.paths = 1, .evidence = 4});
  Dice dice(seed_of_share(0x115));
  for (std::uint64_t left = random_count(1'500, 30'000); left > 0; --left)
    comparisons.compare(gossiped_lists(dice, static_cast<int>(dice.between(4, 8)), 50));
  EXPECT_EQ(comparisons.disagreements(), 0U) << "of " << comparisons.compared() << " histories";
}

TEST(PlainLists, HaveTheirOrdersValidatedAsDefined) {
  Dice dice(seed_of_share(0x116));
  std::array<int, 2> proofs{};
  for (std::uint64_t left = random_count(2'000, 50'000); left > 0; --left) {
    const Plan plan = gossiped_lists(dice, static_cast<int>(dice.between(4, 8)), 30);
    const History history = history_of(plan);
    std::vector<OpId> order;
    for (std::size_t i = 0; i < history.size(); ++i) order.push_back(id_at<OpId>(i));
    const bool proves = TransactionReference(history).proves(kCausalConvergent, order);
    ASSERT_EQ(validate_witness(history, kCausalConvergent, order).empty(), proves) << show(plan);
    ++proofs[proves ? 1 : 0];
  }
  EXPECT_GT(std::min(proofs[0], proofs[1]), 100);
}

TEST(PlainLists, OfACorrectStoreAreNeverAccused) {
  Dice dice(seed_of_share(0x117));
  for (int round = 0; round < 100; ++round) {
    const Plan plan = gossiped_lists(dice, 200, 0);
    for (const Verdict& verdict : check(history_of(plan), kRowsOfPlainLists)) ASSERT_EQ(verdict.answer, Answer::satisfied) << show(plan);
  }
}

TEST(PlainLists, OfLongerHistoriesAgreeWithTheDefinitionAndHaveAStory) {
  Dice dice(seed_of_share(0x118));
  int violations = 0;
  for (std::uint64_t left = random_count(150, 5'000); left > 0; --left) {
    const Plan plan = gossiped_lists(dice, static_cast<int>(dice.between(15, 60)), 8);
    const History history = history_of(plan);
    for (const Model* model : kRowsOfPlainLists) {
      const Verdict verdict = check(history, *model);
      ASSERT_EQ(verdict.answer == Answer::violated, validate::judge_plain_lists(history, *model, nullptr).is_violation())
          << model->id << '\n'
          << show(plan);
      if (!verdict.counterexample) continue;
      ++violations;
      ASSERT_EQ(verdict.counterexample->degraded, "") << model->id << '\n' << show(plan);
      ASSERT_NE(verdict.counterexample->blamed, kNoOp);
    }
  }
  EXPECT_GT(violations, 100);
}

}  // namespace
}  // namespace clio::oracle
