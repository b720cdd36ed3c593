// Guesses of sources: they decide the histories of lagging stores, and wrong times and hints change no verdict.

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "checker/engines/causal/lazy_store.hpp"
#include "checker/validate/validate.hpp"
#include "tests/checker/causal/agreement.hpp"
#include "tests/checker/causal/laid_out.hpp"
#include "tests/oracle/random_history.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/lagging_store.hpp"

namespace clio::test {
namespace {

using Store = LaggingStore::Replication;

Finding finding_on_path(const History& history, const Model& model, Path path) {
  Budget budget(Limits{});
  return decide_causal_family(BaseRelations(history), model, budget, path);
}

/// The same sessions with random clocks, nodes and versions.
History with_wrong_hints(const History& history, oracle::Dice& dice) {
  HistoryBuilder builder(history.header());
  builder.set_timed(true);
  const BaseRelations relations(history);
  for (std::size_t process = 0; process < relations.session_count(); ++process) {
    Time now = 0;
    for (const OpId id : relations.session(id_at<ProcessId>(process))) {
      Operation operation = history.at(id);
      operation.process = builder.process(history.process_name(operation.process));
      operation.key = builder.key(history.key_name(operation.key));
      operation.value = builder.value(history.value_at(operation.value));
      operation.expected = builder.value(history.value_at(operation.expected));
      operation.call = now + 1 + static_cast<Time>(dice.below(100));
      now = operation.call + static_cast<Time>(dice.below(100));
      operation.response = operation.status == Status::unknown ? kNever : now;
      operation.node = builder.node(static_cast<std::int64_t>(dice.below(3)));
      operation.version = static_cast<std::int64_t>(dice.below(50));
      builder.add(operation);
    }
  }
  return std::move(builder).build().value();
}

TEST(CausalGuess, DecidesWhatACausalStoreSatisfies) {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    const History history = lagging_history(
        {.replication = Store::causal, .operations = 2000, .keys = seed % 2 == 0 ? 1 : 5, .lag = 80, .timed = seed < 5, .seed = seed});
    for (const Model* model : causal_family()) {
      if (!implies(kCausal, *model, false)) continue;
      const Finding finding = finding_on_path(history, *model, Path::guess);
      EXPECT_EQ(finding.answer, Answer::satisfied) << model->id << ", seed " << seed;
      EXPECT_EQ(finding.sources.size(), history.size());
    }
  }
}

TEST(CausalGuess, DecidesMostHistoriesOfFewClientsOnManyKeys) {
  int decided = 0;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const History history = lagging_history(
        {.replication = Store::causal, .operations = 3000, .clients = 5, .keys = 10, .lag = 60, .timeouts = 0, .seed = seed});
    decided += finding_on_path(history, kCausal, Path::guess).answer == Answer::satisfied ? 1 : 0;
  }
  EXPECT_GE(decided, 7);
}

TEST(CausalGuess, ProvesThatALastWriterWinsStoreConverges) {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    const History history = lagging_history(
        {.replication = Store::lww, .operations = 2000, .keys = seed % 2 == 0 ? 1 : 5, .versions = seed > 4, .skew = 3, .seed = seed});
    const Finding finding = finding_on_path(history, kCausalConvergent, Path::guess);
    ASSERT_EQ(finding.answer, Answer::satisfied) << "seed " << seed;
    const WitnessCheck check = check_witness(history, kCausalConvergent, finding.witness, finding.sources);
    EXPECT_EQ(check.wrong + check.undecided, "") << "seed " << seed;
  }
}

TEST(CausalGuess, MovesAnOverwritingWriteToAnEarlierPlace) {
  // P2 needs W(y)1 and so receives W(x)2, which must not replace its own W(x)1. The later W(x)1 of P1 would replace y.
  const LaidOut laid(history_of("P1: W(x)2 W(y)1 W(y)2 W(x)1\nP2:                         W(x)1 R(y)1 R(x)1 R(y)1"), kCausal);
  causal::Sources likeliest = laid.certain.of;
  likeliest[6] = op(3);
  for (const auto replication : {causal::Replication::fifo, causal::Replication::causal}) {
    Budget budget(Limits{});
    EXPECT_EQ(causal::sources_of_lazy_store(laid.candidates, replication, likeliest, budget).value_or(likeliest)[6], op(4));
  }
}

TEST(CausalGuess, WrongTimesAndHintsChangeNoVerdictOfSmallHistories) {
  oracle::Dice dice(35);
  for (int round = 0; round < 300; ++round) {
    const oracle::Plan plan = random_causal_plan(dice, {.steps_max = 7, .distinct = false, .cas = 30, .failed_cas = 30, .unknown = 30});
    const History history = with_wrong_hints(oracle::history_of(plan), dice);
    for (const Model* model : causal_family()) {
      for (const Path path : {Path::guess, Path::automatic}) {
        ASSERT_EQ(disagreement(history, *model, path), "") << model->id << "\n" << oracle::show(plan);
      }
    }
  }
}

TEST(CausalGuess, WrongTimesAndHintsChangeNoVerdictWhereTheSimulationRetries) {
  oracle::Dice dice(36);
  std::size_t violated = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const History history = lagging_history(
        {.replication = seed % 2 == 0 ? Store::lww : Store::causal, .operations = 80, .clients = 3, .keys = 2, .lag = 8, .seed = seed});
    const History scrambled = with_wrong_hints(history, dice);
    for (const Model* model : {&kCausalConvergent, &kCausal, &kPram}) {
      const Answer answer = finding_on_path(history, *model, Path::complete).answer;
      EXPECT_EQ(finding_on_path(scrambled, *model, Path::automatic).answer, answer) << model->id << ", seed " << seed;
      violated += answer == Answer::violated ? 1 : 0;
    }
  }
  EXPECT_GT(violated, 0U);
}

TEST(CausalGuess, FewCertainReadsOfALongHistoryAreJudgedFirst) {
  std::vector<oracle::Step> steps{{.kind = Kind::write, .value = 1}};
  steps.insert(steps.end(), 60'000, {.kind = Kind::read, .value = 1});
  for (const int value : {1, 2, 3}) steps.push_back({.kind = Kind::write, .value = value});
  for (const int value : {3, 2}) steps.push_back({.kind = Kind::read, .process = 1, .value = value});
  const Finding finding = finding_on_path(history_of_steps(steps), kCausal, Path::fast);
  EXPECT_EQ(finding.answer, Answer::violated);
  EXPECT_EQ(finding.core.size(), 4U);
}

}  // namespace
}  // namespace clio::test
