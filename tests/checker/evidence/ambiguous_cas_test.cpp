// A compare-and-set whose expected value was written many times does not make a counterexample large.
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "checker/check.hpp"
#include "checker/engines/engine.hpp"
#include "checker/explain/explain.hpp"
#include "checker/validate/validate.hpp"

namespace clio {
namespace {

/// Process 0 writes 1 a hundred times. Process 1 replaces a 1 by 2 (operation 100) and then finds no value (operation 101).
HistoryBuilder cas_then_nothing() {
  HistoryBuilder builder;
  const KeyId key = builder.key("x");
  for (int i = 0; i < 100; ++i) builder.add({.kind = Kind::write, .process = builder.process(0), .key = key, .value = builder.value(1)});
  builder.add({.kind = Kind::cas, .process = builder.process(1), .key = key, .value = builder.value(2), .expected = builder.value(1)});
  builder.add({.kind = Kind::read, .process = builder.process(1), .key = key});
  return builder;
}

TEST(AmbiguousCas, CountsAsAWriteIfWhatItFoundDoesNotMatter) {
  const History history = cas_then_nothing().build().value();
  for (const Verdict& verdict : check(history, std::vector{&kSequential, &kCausalConvergent, &kPram, &kReadYourWrites})) {
    ASSERT_TRUE(verdict.counterexample) << verdict.model->id;
    const Counterexample& why = *verdict.counterexample;
    EXPECT_EQ(why.operations, (std::vector{OpId{100}, OpId{101}})) << verdict.model->id;
    EXPECT_TRUE(why.minimal && why.validated) << why.degraded;
    EXPECT_NE(why.proof.find("(op 100) is treated as a plain write"), std::string::npos) << why.proof;
  }
}

Finding decide_in_causal_family(const History& history, const Model& model, Budget& budget) {
  return decide_causal_family(BaseRelations(history), model, budget);
}

TEST(AmbiguousCas, GivesWayToAViolationWhoseReadsHaveOneSource) {
  HistoryBuilder builder = cas_then_nothing();
  builder.add({.kind = Kind::write, .process = builder.process(2), .key = builder.key("y"), .value = builder.value(7)});
  builder.add({.kind = Kind::read, .process = builder.process(2), .key = builder.key("y")});
  const History history = std::move(builder).build().value();
  const Counterexample why = explain(history, kPram, std::vector{OpId{100}, OpId{101}}, decide_in_causal_family, {});
  EXPECT_EQ(why.operations, (std::vector{OpId{102}, OpId{103}}));
  EXPECT_EQ(validate_counterexample(history, kPram, why.operations), Confirmation::confirmed);
}

TEST(AmbiguousCas, KeepsItsSourcesIfTheViolationNeedsWhatItFound) {
  HistoryBuilder builder;  // process 1 finds a 1 in x, so it must see the write to y that came before all of them
  const KeyId x = builder.key("x");
  const KeyId y = builder.key("y");
  builder.add({.kind = Kind::write, .process = builder.process(0), .key = y, .value = builder.value(7)});
  for (int i = 0; i < 70; ++i) builder.add({.kind = Kind::write, .process = builder.process(0), .key = x, .value = builder.value(1)});
  builder.add({.kind = Kind::cas, .process = builder.process(1), .key = x, .value = builder.value(2), .expected = builder.value(1)});
  builder.add({.kind = Kind::read, .process = builder.process(1), .key = y});
  const History history = std::move(builder).build().value();
  const Verdict verdict = check(history, kWeakCausal);
  ASSERT_TRUE(verdict.counterexample);
  EXPECT_EQ(verdict.counterexample->operations.size(), history.size());
  EXPECT_EQ(verdict.counterexample->proof.find("plain write"), std::string::npos);
}

}  // namespace
}  // namespace clio
