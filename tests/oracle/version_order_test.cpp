// The engines and the validator against the reference, on histories with complete, partial and wrong versions.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checker/assumptions/no_op_updates.hpp"
#include "checker/check.hpp"
#include "checker/dispatch/decide_models.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/models/judged_as.hpp"
#include "tests/oracle/random_versions.hpp"
#include "tests/oracle/reference_transactions.hpp"

namespace clio::oracle {
namespace {

/// A timed-out compare-and-set in a transaction may leave a violation in doubt. So may an update that changes nothing, because the
/// reference assumes that each update creates a version.
void expect_answer(const Verdict& verdict, bool holds, const History& history) {
  if (verdict.answer == Answer::unknown && history.transactional() && !holds) return;
  if (verdict.engine == versions::kDependsOnNoOps && !holds) return;
  EXPECT_EQ(verdict.answer, holds ? Answer::satisfied : Answer::violated)
      << verdict.model->id << " by " << verdict.engine << verdict.reason;
  if (!verdict.counterexample) return;
  EXPECT_FALSE(verdict.counterexample->disputed) << verdict.model->id << ": " << verdict.counterexample->degraded;
  for (const char* unwanted : {"explaining failed", "abandoned"})
    EXPECT_EQ(verdict.counterexample->degraded.find(unwanted), std::string::npos) << verdict.counterexample->degraded;
}

/// What check() must say: only a linearizable history may ignore the versions of its late reads.
bool holds_with_late_reads(const History& history, const Model& model) {
  if (!satisfied_by_definition(history, model)) return false;
  if (!history.timed() || satisfied_by_definition(history, history.transactional() ? kStrictSerializable : kLinearizable)) return true;
  return satisfied_by_definition(versions::with_versions_of_late_reads(history), model);
}

TEST(VersionOrder, EnginesAgreeWithTheReference) {
  std::map<bool, int> changed_by_versions;
  int violations = 0, doubted = 0;
  for_random_plans(1'500, [&](const Plan& plan) {
    const History history = declared(plan);
    const std::vector<const Model*> models = models_for(history);
    const std::vector<Verdict> together = decide_models(BaseRelations(history), models, {.explain = false}, 0);
    std::vector<bool> holds;
    for (std::size_t m = 0; m < models.size(); ++m) {
      holds.push_back(satisfied_by_definition(history, *models[m]));
      expect_answer(together[m], holds[m], history);
      const Verdict alone = check(history, *models[m]);
      expect_answer(alone, holds_with_late_reads(history, *models[m]), history);
      violations += holds[m] ? 0 : 1;
      doubted += alone.engine == versions::kDependsOnNoOps ? 1 : 0;
      expect_answer(decide_models(BaseRelations(history), std::span(&models[m], 1), {}, 0).front(), holds[m], history);
      ++changed_by_versions[!holds[m] && check(history_of(plan), *models[m], {.explain = false}).answer == Answer::satisfied];
    }
    const bool gaps = BaseRelations(history).gaps();
    for (std::size_t a = 0; a < models.size(); ++a) {
      for (std::size_t b = 0; b < models.size(); ++b) {
        const bool same_cas = models[a]->unknown_cas == models[b]->unknown_cas || models[b]->unknown_cas == UnknownCas::wrote;
        if (same_cas && holds[a] && implies_on(history, *models[a], *models[b], gaps)) {
          EXPECT_TRUE(holds[b]) << models[a]->id << " should imply " << models[b]->id;
        }
      }
    }
  });
  EXPECT_GT(changed_by_versions[true], changed_by_versions[false] / 20);
  RecordProperty("doubted", std::to_string(doubted) + " of " + std::to_string(violations));
  EXPECT_LT(25 * doubted, violations);  // random versions often look like a counter that restarts, which is never a violation
}

TEST(VersionOrder, ForbiddenReadsFromTheFutureAgreeWithTheReference) {
  for_random_plans(500, [](const Plan& plan) {
    if (!plan.timed) return;
    const History history = declared(plan), in_time = with_reads_in_time(declared(plan));
    for (const Model* model : models_for(history))
      expect_answer(check(history, *model, {.future_reads = FutureReads::forbidden}), holds_with_late_reads(in_time, *model), history);
  });
}

/// Gives each of the chosen operations a process of its own.
template <class Chosen>
Plan freed(Plan plan, Chosen chosen) {
  int process = 10;
  for (Step& step : plan.steps) step.process = chosen(step) ? process++ : step.process;
  return plan;
}

bool is_plain_read(const Step& step) { return step.kind == Kind::read; }

/// Checks each key separately. `changed` has the operations of `original` in the same order. Their versions stay as ambiguous as they were
/// there.
bool is_linearizable(const Plan& changed, const History& original) {
  const History history = declared(changed);
  OpId next{};
  const auto retell = [&](Operation& row, HistoryBuilder& builder) {
    row.has_ambiguous_version = original.has_ambiguous_version(std::exchange(next, id_at<OpId>(index(next) + 1)));
    row.value = builder.value(history.value_at(row.value));
    row.expected = builder.value(history.value_at(row.expected));
  };
  Model on_each_key = kLinearizable;
  on_each_key.id = "linearizable on each key";
  return satisfied_by_definition(retold(history, all_operations(history), history.header(), retell).history, on_each_key);
}

bool is_regular(const Plan& plan) {
  for (std::size_t kept = 0; kept < plan.steps.size(); ++kept) {
    Plan alone = plan;
    for (std::size_t i = 0; i < plan.steps.size(); ++i) {
      if (i != kept && is_plain_read(plan.steps[i]) && plan.steps[i].status == Status::ok) alone.steps[i].status = Status::fail;
    }
    if (!is_linearizable(alone, declared(plan))) return false;
  }
  return true;
}

TEST(VersionOrder, RegularAndBoundedStalenessAgreeWithTheReference) {
  for_random_plans(3'000, [](const Plan& plan) {
    const History history = declared(plan);
    if (!plan.timed || history.transactional()) return;
    expect_answer(check(history, kRegular), is_regular(plan), history);
    constexpr Time kBound = 3;
    Plan lagging = freed(plan, is_plain_read);
    for (Step& step : lagging.steps) step.call -= is_plain_read(step) ? kBound : 0;
    expect_answer(check(with_staleness(declared(plan), kBound), kBoundedStaleness), is_linearizable(lagging, history), history);
  });
}

TEST(VersionOrder, TheHighestVersionWinsUnderEventual) {
  std::map<Answer, int> answers;
  for_random_plans(3'000, [&](Plan plan) {
    const auto is_cas = [](const Step& step) { return step.kind == Kind::cas; };
    if (declared(plan).transactional() || std::ranges::any_of(plan.steps, is_cas)) return;
    // All reads become final, and concurrent like all updates. Then eventual asks no more than linearizable.
    plan = freed(plan, [](const Step&) { return true; });
    plan.timed = true, plan.uncertainty = 0;
    std::vector<OpId> finals;
    for (Step& step : plan.steps) {
      step.call = is_plain_read(step) ? 2 : 0, step.response = step.call + 1;
      if (is_plain_read(step) && step.status == Status::ok)
        finals.push_back(id_at<OpId>(static_cast<std::size_t>(&step - plan.steps.data())));
    }
    const History history = with_final_marks(declared(plan), finals);
    const Verdict verdict = check(history, kEventual);
    if (verdict.applies) expect_answer(verdict, is_linearizable(plan, history), history), ++answers[verdict.answer];
  });
  EXPECT_GT(std::min(answers[Answer::satisfied], answers[Answer::violated]), 20);
}

}  // namespace
}  // namespace clio::oracle
