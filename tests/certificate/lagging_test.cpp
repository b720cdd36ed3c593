// Satisfied verdicts on stores whose replicas lag are certified from what the engines found, without the solver of refinement.cpp.
#include <gtest/gtest.h>

#include <initializer_list>
#include <string>

#include "checker/check.hpp"
#include "src/certificate/certificate.hpp"
#include "src/certificate/process_order.hpp"
#include "src/certificate/witness_execution.hpp"
#include "src/verify/verify.hpp"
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

TEST(LaggingCertificate, AProcessThatReadsBackwardsHasNoOrder) {
  const History history = test::history_of("P1: W(x)1 W(x)2\nP2: R(x)2 R(x)1");
  verify::Steps steps{verify::kStepsMax};
  const verify::Facts facts(history, *verify::row_named("pram"), steps);
  EXPECT_FALSE(certificate::ProcessOrders(facts, {{0, 1}, {1, 0}}, Base::session_order).of(1));
}

}  // namespace
}  // namespace clio
