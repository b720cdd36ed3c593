// Satisfied verdicts on stores whose replicas lag are certified from what the engines found, without the solver of refinement.cpp.
#include <gtest/gtest.h>

#include <algorithm>
#include <initializer_list>
#include <string>

#include "checker/check.hpp"
#include "checker/witnesses/view_builder.hpp"
#include "src/analysis/certificate/certificate.hpp"
#include "src/analysis/certificate/witness_execution.hpp"
#include "src/analysis/verify/verify.hpp"
#include "tests/checker/evidence/random_evidence.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/lagging_store.hpp"

namespace clio {
namespace {

using Replication = test::LaggingStore::Replication;

void expect_executions(Replication replication, std::initializer_list<const Model*> models) {
  for (const int values : {0, 5}) {
    const History history =
        test::lagging_history({.replication = replication, .operations = 200, .keys = 3, .values = values, .timeouts = 5});
    for (const Model* model : models) {
      SCOPED_TRACE(std::string(model->id) + ", values " + std::to_string(values));
      verify::Steps steps{verify::kStepsMax};
      const verify::Facts facts(history, *verify::row_named(model->id), steps);
      Budget budget({});
      const auto execution = certificate::execution_of_witness(facts, check(history, *model, {.witness = true}), budget);
      ASSERT_TRUE(execution);
      EXPECT_NO_THROW(verify::require_satisfied(facts, *execution, steps));
    }
  }
}

TEST(LaggingCertificate, OfASequentialStoreProvesEveryWeakerModel) {
  expect_executions(Replication::sticky, {&kSequential, &kCache, &kCausalConvergent, &kCausal, &kWeakCausal, &kPram, &kMonotonicReads});
}

TEST(LaggingCertificate, OfACausalStoreHasAnOrderForEachProcess) {
  expect_executions(Replication::causal, {&kCausal, &kPram, &kWeakCausal, &kWritesFollowReads});
}

TEST(LaggingCertificate, OfLastWriterWinsHasOneOrder) { expect_executions(Replication::lww, {&kCausalConvergent, &kWeakCausal}); }

TEST(LaggingCertificate, ReadsThatShareAnOrderAreVerifiedInLinearSteps) {
  const History history = test::lagging_history({.replication = Replication::lww, .operations = 3000, .values = 0, .timeouts = 0});
  Budget budget({});
  const auto text = certificate::make(history, check(history, kWeakCausal), budget);
  ASSERT_TRUE(text) << text.error();
  EXPECT_EQ(verify::verify(history, *text, 100 * history.size()).outcome, verify::Ruling::accepted);
}

// make() would hide a wrong order, because it falls back on the solver.
TEST(ProcessOrders, ProveEveryRandomHistoryThatHolds) {
  oracle::Dice dice(test::random_seed(17));
  std::size_t proved = 0;
  for (std::size_t i = 0, count = test::random_count(1500); i < count; ++i) {
    const oracle::Plan plan = oracle::random_plan(dice, {.object = Object::register_, .steps_min = 3, .steps_max = 9});
    const History history = oracle::history_of(plan);
    for (const Model* model : {&kCausal, &kPram}) {
      const Verdict verdict{.model = model, .answer = check(history, *model).answer};  // not inferred from a serial order
      if (verdict.answer != Answer::satisfied) continue;
      SCOPED_TRACE(std::string(model->id) + "\n" + oracle::show(plan));
      verify::Steps steps{verify::kStepsMax};
      const verify::Facts facts(history, *verify::row_named(model->id), steps);
      Budget budget({});
      const auto execution = certificate::execution_of_witness(facts, verdict, budget);
      // The values of a compare-and-set may not tell its source: it was unsuccessful, or wrote what it read. Then the solver finds it.
      const auto hides_source = [&](const verify::Reading& r) {
        return r.other || (history.kind(r.op) == Kind::cas && history.value(r.op) == r.wanted);
      };
      if (!execution && std::ranges::any_of(facts.readings, hides_source)) continue;
      ASSERT_TRUE(execution);
      ASSERT_NO_THROW(verify::require_satisfied(facts, *execution, steps));
      ++proved;
    }
  }
  EXPECT_GT(proved, 0u);
}

TEST(LaggingCertificate, AProcessThatReadsBackwardsHasNoOrder) {
  const History history = test::history_of("P1: W(x)1 W(x)2\nP2: R(x)2 R(x)1");
  ViewWitness witness;
  witness.sources = {kNoOp, kNoOp, id_at<OpId>(1), id_at<OpId>(0)};
  Budget budget({});
  EXPECT_FALSE(complete_order(BaseRelations(history), kPram, witness, id_at<ProcessId>(1), budget));
}

}  // namespace
}  // namespace clio
