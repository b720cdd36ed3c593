// The stages of check(): they change no answer, and cheap answers come first.

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <vector>

#include "checker/check.hpp"
#include "checker/dispatch/decide_models.hpp"
#include "checker/schedule/schedule.hpp"
#include "checker/validate/validate.hpp"
#include "tests/checker/evidence/random_evidence.hpp"
#include "tests/checker/evidence/random_transactions.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/lagging_store.hpp"

namespace clio::test {
namespace {

using Replication = LaggingStore::Replication;

/// Ends a search that a test should not have needed.
const CheckOptions kLittleMemory{.limits = {.memory_bytes = std::size_t{64} << 20}, .witness = true};

std::string summary_of(const std::vector<Verdict>& verdicts) {
  std::string text;
  for (const Verdict& verdict : verdicts) {
    text += std::string(verdict.model->id) + " " + std::string(name_of(verdict.answer)) + " by " + verdict.engine;
    for (const OpId op : verdict.counterexample ? verdict.counterexample->operations : verdict.witness)
      text += " " + std::to_string(index(op));
    text += "\n";
  }
  return text;
}

void expect_same_answer(const Verdict& staged, const Verdict& direct) {
  if (direct.answer == Answer::unknown) return;
  const std::string where = std::string(staged.model->id) + " by " + staged.engine;
  EXPECT_EQ(staged.answer, direct.answer) << where;
  EXPECT_TRUE(staged.unchecked.empty() || !direct.unchecked.empty()) << where << ": " << staged.unchecked;
  if (staged.counterexample && direct.counterexample) {
    EXPECT_EQ(staged.counterexample->validated, direct.counterexample->validated) << where << ": " << staged.counterexample->degraded;
  }
}

class StagesOfAnObject : public testing::TestWithParam<Object> {};

TEST_P(StagesOfAnObject, AnswerAsEachModelsOwnSearchDoes) {
  oracle::Dice dice(random_seed(35 + static_cast<std::uint64_t>(GetParam())));
  constexpr std::size_t kCountMax = 2000;  // each is decided twice for every model
  const std::size_t count = std::min(random_count(GetParam() == Object::register_ ? 150 : 30), kCountMax);
  for (std::size_t i = 0; i < count && !HasFailure(); ++i) {
    SCOPED_TRACE(i);
    const bool transactions = GetParam() != Object::text && dice.chance(25);
    const History history = transactions ? random_transactions(dice, {.object = GetParam()})
                                         : oracle::history_of(oracle::random_plan(dice, {.object = GetParam()}));
    const BaseRelations relations(history);
    const std::vector<Verdict> together = decide_models(relations, catalogue(), {.witness = true}, 0);
    const CheckOptions threads{.limits = {.jobs = 3}, .witness = true, .ahead_after = std::chrono::seconds(0)};
    EXPECT_EQ(summary_of(decide_models(relations, catalogue(), threads, 0)), summary_of(together));
    for (std::size_t m = 0; m < together.size(); ++m) {
      const Verdict direct = decide_models(relations, catalogue().subspan(m, 1), {}, history.size()).front();
      const Verdict alone = decide_models(relations, catalogue().subspan(m, 1), {}, 0).front();
      expect_same_answer(together[m], direct);
      expect_same_answer(alone, direct);
      EXPECT_TRUE(!alone.witness.empty() || direct.witness.empty() || validate_witness(history, *alone.model, {}).empty())
          << alone.model->id << " by " << alone.engine;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(All, StagesOfAnObject,
                         testing::Values(Object::register_, Object::counter, Object::set, Object::list, Object::queue, Object::text));

TEST(Stages, ProveAModelAskedAloneByAStrongerOneAndGiveItsOwnWitness) {
  const History history = lagging_history({.replication = Replication::primary, .operations = 2000, .keys = 2, .timeouts = 5});
  for (const Model* model : {&kSequential, &kCache, &kCausalConvergent, &kPram, &kSerializable, &kSnapshotIsolation}) {
    const Verdict verdict = check(history, *model, kLittleMemory);
    EXPECT_EQ(verdict.answer, Answer::satisfied) << model->id;
    EXPECT_EQ(verdict.engine, "linearizable holds") << model->id;
    EXPECT_EQ(verdict.unchecked, "") << model->id;
    if (*model == kPram) continue;
    EXPECT_FALSE(verdict.witness.empty()) << model->id;
    EXPECT_EQ(validate_witness(history, *model, verdict.witness), "") << model->id;
  }
}

TEST(Stages, ClassifyStickyReplicasByOneGuess) {
  for (const Verdict& verdict : classify(lagging_history({.operations = 2000, .keys = 3}), kLittleMemory)) {
    if (*verdict.model == kLinearizable) continue;
    EXPECT_EQ(verdict.answer, Answer::satisfied) << verdict.model->id;
    EXPECT_EQ(verdict.engine, *verdict.model == kSequential ? "along times" : "sequential holds") << verdict.model->id;
  }
}

TEST(Stages, TellEachVerdictOnceAndTheCheapOnesFirst) {
  // P2 reads two writes of P1 in the wrong order. The repeated value of z makes the models that hold wait for a later stage.
  const History history = history_of("P1: W(x)1 W(y)2 W(z)5 W(z)5 R(z)5\nP2: R(y)2 R(x)-");
  std::vector<const Model*> told;
  const CheckOptions options{.decided = [&](const Verdict& verdict) { told.push_back(verdict.model); }};
  const std::vector<const Model*> models{&kReadYourWrites, &kMonotonicWrites, &kSequential};
  const std::vector<Verdict> verdicts = decide_models(BaseRelations(history), models, options, 0);
  EXPECT_EQ(told, (std::vector<const Model*>{&kSequential, &kMonotonicWrites, &kReadYourWrites}));
  EXPECT_EQ(verdicts.front().answer, Answer::satisfied);
}

TEST(Stages, AskOneQuestionForCacheAndSequentialOnOneKey) {
  const History history = lagging_history({.object = Object::counter, .operations = 200});
  const std::vector<const Model*> models{&kSequential, &kCache};
  const std::vector<Verdict> verdicts = check(history, models, kLittleMemory);
  EXPECT_EQ(verdicts[0].engine, "cache holds");
  EXPECT_FALSE(verdicts[0].witness.empty());
  EXPECT_EQ(verdicts[0].witness, verdicts[1].witness);
  const std::vector<Verdict> open = check(history, models, {.limits = {.time = std::chrono::nanoseconds(0)}});
  for (const Verdict& verdict : open) EXPECT_EQ(verdict.reason, "the time limit of 0 s was reached");
}

TEST(Stages, GiveTheWitnessAgainWhenAnAttemptIsRepeated) {
  const History history = lagging_history({.operations = 200, .keys = 2});
  const BaseRelations relations(history);
  Schedule schedule(relations, {&kSequential});
  Budget budget(kLittleMemory.limits);
  const Finding first = schedule.attempt(kSequential, Stage::guess, budget);
  ASSERT_FALSE(first.witness.empty());
  EXPECT_EQ(schedule.attempt(kSequential, Stage::guess, budget).witness, first.witness);
}

TEST(Stages, GiveAWitnessToEveryRowOverTransactionsThatFollowsFromSequential) {
  const History history = lagging_history({.operations = 200, .keys = 2});
  const std::vector<const Model*> models{&kSequential, &kSerializable, &kReadAtomic};
  for (const Verdict& verdict : check(history, models, kLittleMemory)) {
    EXPECT_FALSE(verdict.witness.empty()) << verdict.model->id;
    EXPECT_EQ(validate_witness(history, *verdict.model, verdict.witness), "") << verdict.model->id;
  }
}

TEST(Stages, GiveALaterWitnessToARowThatFollowedFromCausalConvergent) {
  const History history = history_of("P1: W(x)1 W(x)1 W(y)2\nP2: R(y)2 R(x)1");
  const std::vector<const Model*> models{&kCausalConvergent, &kSnapshotIsolation, &kReadAtomic};
  const std::vector<Verdict> verdicts = decide_models(BaseRelations(history), models, {.witness = true}, 0);
  EXPECT_FALSE(verdicts.back().witness.empty());
}

TEST(Stages, PassACoreOnOneKeyToCache) {
  const History history = history_of("P1: W(x)1 W(x)2 W(y)3\nP2: R(x)2 R(x)1 R(y)-");
  const BaseRelations relations(history);
  std::vector<OpId> core;
  for (const OpId op : relations.on_key(KeyId{0})) core.push_back(op);
  const Inference inference(relations);
  EXPECT_TRUE(inference.settles(kPram, Finding::violated("", core), kCache));
  core.push_back(relations.on_key(KeyId{1}).back());
  EXPECT_FALSE(inference.settles(kPram, Finding::violated("", core), kCache));
}

TEST(Stages, DecideThePartsOfAnExplanationWithHelpersToo) {
  Budget budget(kLittleMemory.limits);
  const History history = lagging_history({.replication = Replication::primary, .operations = 500});
  EXPECT_EQ(decide_by_schedule(history, kCausalConvergent, budget).engine, "linearizable holds");
}

TEST(Stages, DoNotLetSerializableVouchForWhatAnUnknownCompareAndSetFound) {
  HistoryBuilder b;
  const KeyId x = b.key("x");
  b.add({.kind = Kind::cas, .status = Status::unknown, .process = b.process(1), .key = x, .value = b.value(2), .expected = b.value(1)});
  b.add({.kind = Kind::read, .process = b.process(2), .key = x, .value = b.value(2)});
  const std::vector<const Model*> models{&kSerializable, &kCausalConvergent};
  const std::vector<Verdict> verdicts = check(std::move(b).build().value(), models);
  EXPECT_EQ(verdicts[0].answer, Answer::satisfied);
  EXPECT_EQ(verdicts[1].answer, Answer::violated);
}

TEST(Stages, FindALinearizationDespiteHundredsOfTimeouts) {
  const History history = lagging_history({.replication = Replication::primary, .operations = 5000, .clients = 20, .timeouts = 5});
  const Verdict verdict = check(history, kLinearizable, kLittleMemory);
  EXPECT_EQ(verdict.answer, Answer::satisfied);
  EXPECT_EQ(verdict.engine, "prompt timeouts");
}

}  // namespace
}  // namespace clio::test
