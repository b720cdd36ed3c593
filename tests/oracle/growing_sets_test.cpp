// The method for sets that only grow: against the reference evaluator on short histories, against the general engine on longer ones, and
// its counterexamples on long ones.

#include <gtest/gtest.h>

#include <array>
#include <map>
#include <set>
#include <vector>

#include "checker/check.hpp"
#include "checker/engines/engine.hpp"
#include "checker/validate/validate.hpp"
#include "tests/oracle/agreement.hpp"
#include "tests/oracle/bounds.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/oracle/reference_transactions.hpp"

namespace clio::oracle {
namespace {

constexpr std::array kGrowingRows{&kSerializable,   &kCausalConvergent, &kReadYourWrites,
                                  &kMonotonicReads, &kMonotonicWrites,  &kWritesFollowReads};

struct Gossip {
  int steps;
  unsigned wrong_percent;  ///< of the reads: one element is flipped, which may be added only later
  std::size_t keys = 2;
};

/// Each process has a replica, which takes over what others hold before it answers. Step i adds element i + 1, if it adds.
Plan gossiped_sets(Dice& dice, Gossip gossip) {
  Plan plan{.object = Object::set};
  std::vector<std::set<int>> replicas(2 + dice.below(3));
  std::vector<int> added;
  for (int i = 0; i < gossip.steps; ++i) {
    Step step{.process = static_cast<int>(dice.below(replicas.size())), .key = static_cast<int>(dice.below(gossip.keys))};
    if (dice.chance(50)) {
      step.kind = Kind::add;
      step.value = i + 1;
      step.status = dice.chance(15) ? Status::unknown : Status::ok;
      added.push_back(step.value);
    }
    plan.steps.push_back(step);
  }
  for (Step& step : plan.steps) {
    std::set<int>& replica = replicas[static_cast<std::size_t>(step.process)];
    if (step.kind == Kind::add) {
      if (step.status == Status::ok || dice.chance(50)) replica.insert(step.value);
      continue;
    }
    const std::set<int> other = replicas[dice.below(replicas.size())];
    replica.insert(other.begin(), other.end());
    std::set<int> seen = replica;
    const int chosen = added.empty() ? 1 : added[dice.below(added.size())];
    if (dice.chance(gossip.wrong_percent) && seen.erase(chosen) == 0) seen.insert(chosen);
    const auto key_of = [&](int element) { return plan.steps[static_cast<std::size_t>(element - 1)].key; };
    if (dice.chance(25)) {
      step = {.kind = Kind::contains, .success = seen.contains(chosen), .process = step.process, .key = key_of(chosen), .value = chosen};
      continue;
    }
    for (const int element : seen) {
      if (key_of(element) == step.key) step.values.push_back(element);
    }
  }
  return plan;
}

TEST(GrowingSets, AreJudgedAsDefined) {
  Comparisons comparisons({.paths = 1, .evidence = 10});
  Dice dice(seed_of_share(0x5E7));
  for (std::uint64_t left = random_count(1'000, 30'000); left > 0; --left) {
    comparisons.compare(gossiped_sets(dice, {.steps = static_cast<int>(dice.between(4, 7)), .wrong_percent = 40}));
  }
  EXPECT_EQ(comparisons.disagreements(), 0U) << "of " << comparisons.compared() << " histories";
}

TEST(GrowingSets, HaveTheirCausalOrdersValidatedAsDefined) {
  Dice dice(seed_of_share(0x5EA));
  std::array<int, 2> proofs{};
  for (std::uint64_t left = random_count(3'000, 100'000); left > 0; --left) {
    const Plan plan = gossiped_sets(dice, {.steps = static_cast<int>(dice.between(4, 8)), .wrong_percent = 30});
    const History history = history_of(plan);
    std::vector<OpId> order;  // that of the file, without some unknown adds
    for (std::size_t i = 0; i < history.size(); ++i) {
      if (history.status(id_at<OpId>(i)) == Status::ok || dice.chance(80)) order.push_back(id_at<OpId>(i));
    }
    const bool proves = TransactionReference(history).proves(kCausalConvergent, order);
    ASSERT_EQ(validate_witness(history, kCausalConvergent, order).empty(), proves) << show(plan);
    ++proofs[proves ? 1 : 0];
  }
  EXPECT_GT(std::min(proofs[0], proofs[1]), 200);
}

TEST(GrowingSets, AreJudgedAsByTheGeneralEngine) {
  Dice dice(seed_of_share(0x5E8));
  std::map<std::string_view, std::array<int, 2>> answers;
  for (std::uint64_t left = random_count(1'000, 30'000); left > 0; --left) {
    const Plan plan = gossiped_sets(dice, {.steps = static_cast<int>(dice.between(8, 30)), .wrong_percent = 15});
    const History history = history_of(plan);
    const BaseRelations relations(history);
    TransactionalEngine engine(relations);
    for (const Model* model : kGrowingRows) {
      Budget budget{Limits{}};
      const Finding finding = engine.decide(*model, budget, Path::fast);
      ASSERT_EQ(finding.answer, engine.decide(*model, budget, Path::complete).answer) << model->id << "\n" << show(plan);
      if (finding.engine == "growing sets") ++answers[model->id][finding.answer == Answer::satisfied ? 1 : 0];
      if (finding.answer == Answer::violated) {
        ASSERT_NE(validate_counterexample(history, *model, finding.core, 20'000), Confirmation::refuted) << model->id << "\n" << show(plan);
      } else if (model->agreed_by == Agreement::everyone) {
        ASSERT_EQ(validate_witness(history, *model, finding.witness), "") << model->id << "\n" << show(plan);
      }
    }
  }
  for (const Model* model : kGrowingRows) EXPECT_GT(std::min(answers[model->id][0], answers[model->id][1]), 20) << model->id;
}

TEST(GrowingSets, HaveCounterexamplesOfTheFewOperationsThatMatter) {
  Dice dice(0x5E9);
  Plan plan = gossiped_sets(dice, {.steps = 600, .wrong_percent = 0, .keys = 1});
  ASSERT_EQ(check(history_of(plan), kCausalConvergent).answer, Answer::satisfied);
  Step lost{.process = 0};  // a last read that has all but one early add of its own
  bool dropped = false;
  for (const Step& step : plan.steps) {
    if (step.kind != Kind::add) continue;
    const bool drops = !dropped && step.process == 0 && step.status == Status::ok && step.value > 200;
    dropped = dropped || drops;
    if (!drops) lost.values.push_back(step.value);
  }
  plan.steps.push_back(lost);
  const std::vector<Verdict> verdicts = classify(history_of(plan));
  ASSERT_EQ(verdicts.size(), 7U);
  for (const Verdict& verdict : verdicts) {
    ASSERT_EQ(verdict.answer, Answer::violated) << verdict.model->id;
    const Counterexample found = verdict.counterexample.value_or(Counterexample{});
    EXPECT_EQ(found.degraded, "") << verdict.model->id;
    EXPECT_TRUE(found.validated) << verdict.model->id;
    if (verdict.model->agreed_by == Agreement::everyone) continue;
    EXPECT_LE(found.operations.size(), 4U) << found.explanation;
    EXPECT_TRUE(found.proof.ends_with("Irrelevant elements are omitted from the reads here.")) << found.proof;
  }
}

TEST(SetsThatShrink, AreClassifiedWithoutALongSearchForCausalModels) {
  Dice dice(0x5EB);
  Plan plan{.object = Object::set};
  plan.steps = {{.kind = Kind::add, .process = 5, .key = 1, .value = 1}, {.process = 5, .key = 1}};  // refutes all that is stronger
  std::vector<std::set<int>> versions(10);
  for (int i = 0; i < 150; ++i) {
    std::set<int> next = versions.back();
    const int element = static_cast<int>(dice.between(1, 20));
    const bool removes = next.erase(element) != 0;
    if (!removes) next.insert(element);
    plan.steps.push_back({.kind = removes ? Kind::remove : Kind::add, .process = static_cast<int>(dice.below(5)), .value = element});
    versions.push_back(next);
    const std::set<int>& old = versions[versions.size() - 1 - dice.below(10)];
    plan.steps.push_back({.process = static_cast<int>(dice.below(5)), .values = {old.begin(), old.end()}});
  }
  const std::vector<Verdict> verdicts = classify(history_of(plan), {.explain = false});
  EXPECT_LT(verdicts.size(), 7U);
  for (const Verdict& verdict : verdicts) EXPECT_NE(verdict.answer, Answer::unknown) << verdict.model->id;
}

}  // namespace
}  // namespace clio::oracle
