// Certificates of causal-convergent grow with the history and no faster, and making any certificate ends with its budget.
#include <gtest/gtest.h>

#include <atomic>
#include <vector>

#include "checker/check.hpp"
#include "src/analysis/certificate/certificate.hpp"
#include "src/analysis/certificate/witness_execution.hpp"
#include "src/analysis/verify/verify.hpp"

namespace clio {
namespace {

/// Four processes take turns at writing a key and reading what was written last. Values repeat after `values` writes.
History turns_at_registers(int writes, int values) {
  HistoryBuilder builder;
  for (int i = 0; i < writes; ++i) {
    const KeyId key = builder.key(i % 7);
    builder.add({.kind = Kind::write, .process = builder.process(i % 4), .key = key, .value = builder.value(i % values)});
    builder.add({.kind = Kind::read, .process = builder.process((i + 1) % 4), .key = key, .value = builder.value(i % values)});
  }
  return std::move(builder).build().value();
}

TEST(CausalCertificate, IsVerifiedInStepsLinearInTheHistory) {
  const History history = turns_at_registers(5000, 5000);
  Budget budget({});
  const auto text = certificate::make(history, check(history, kCausalConvergent, {.witness = true}), budget);
  ASSERT_TRUE(text) << text.error();
  EXPECT_EQ(verify::verify(history, *text, 100 * history.size()).outcome, verify::Ruling::accepted);
}

TEST(CausalCertificate, IsMadeFromTheWitnessWithoutASearch) {
  for (const int values : {100, 3}) {
    const History history = turns_at_registers(100, values);
    verify::Steps steps{verify::kStepsMax};
    const verify::Facts facts(history, *verify::row_named("causal-convergent"), steps);
    Budget budget({});
    const auto execution = certificate::execution_of_witness(facts, check(history, kCausalConvergent, {.witness = true}), budget);
    ASSERT_TRUE(execution) << values;
    EXPECT_NO_THROW(verify::require_satisfied(facts, *execution, steps)) << values;
  }
}

TEST(CertificateUnderLimits, IsNotMadeOnceInterrupted) {
  const History history = turns_at_registers(10, 10);
  const std::atomic<bool> interrupted{true};
  for (const Model* model : {&kSequential, &kCausalConvergent, &kWeakCausal, &kPram, &kPrefix}) {
    Budget budget({.interrupted = &interrupted});
    const auto text = certificate::make(history, check(history, *model, {.witness = true}), budget);
    ASSERT_FALSE(text) << model->id;
    EXPECT_EQ(text.error(), "interrupted");
  }
}

TEST(CertificateUnderLimits, IsVerifiedWithPollsThatCanEndIt) {
  const History history = turns_at_registers(1000, 1000);
  Budget budget({});
  const auto text = certificate::make(history, check(history, kSequential, {.witness = true}), budget);
  ASSERT_TRUE(text);
  struct Ended {};
  std::size_t polls = 0;
  const auto poll = [&] {
    if (++polls > history.size()) throw Ended{};  // the first ones come while the history is taken apart
  };
  EXPECT_THROW((void)verify::verify(history, *text, verify::kStepsMax, poll), Ended);
}

}  // namespace
}  // namespace clio
