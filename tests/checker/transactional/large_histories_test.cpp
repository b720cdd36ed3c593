// Large histories: nothing recurses, and limits are honoured.

#include <gtest/gtest.h>

#include "checker/check.hpp"
#include "checker/engines/causal/order_repair.hpp"
#include "checker/engines/causal/process_write_orders.hpp"
#include "checker/engines/engine.hpp"
#include "checker/engines/transactional/theory.hpp"
#include "tests/checker/transactional/naive.hpp"
#include "tests/checker/transactional/order_histories.hpp"
#include "tests/checker/transactional/small_history.hpp"

namespace clio::test {
namespace {

/// Collects transactions of single reads and writes of integer keys.
class Building {
 public:
  Building() { builder_.set_timed(false); }
  void txn(int process, const std::vector<Operation>& operations) {
    std::vector<Operation> all = operations;
    for (Operation& op : all) op.process = builder_.process(process);
    builder_.add_transaction(all);
  }
  Operation read(int key, int value) { return {.kind = Kind::read, .key = builder_.key(key), .value = value == 0 ? kNull : builder_.value(value)}; }
  Operation write(int key, int value) { return {.kind = Kind::write, .key = builder_.key(key), .value = builder_.value(value)}; }
  History take() { return std::move(*std::move(builder_).build()); }

 private:
  HistoryBuilder builder_;
};

/// Each transaction reads what the one before it wrote, in another session; with `comes_around` the first reads from the last.
History chain(int length, bool comes_around) {
  Building b;
  for (int i = 1; i <= length; ++i) {
    const int before = i > 1 ? i - 1 : comes_around ? length : 0;
    b.txn(i % 7, {b.read(before, before), b.write(i, i)});
  }
  return b.take();
}

Finding decide(const History& history, const Model& model, const Limits& limits = {}, Path path = Path::automatic) {
  const BaseRelations relations(history);
  TransactionalEngine engine(relations);
  Budget budget(limits);
  return engine.decide(model, budget, path);
}

TEST(LargeHistories, OfAMillionTransactionsAreJudgedWithoutRecursion) {
  const History history = chain(1'000'000, false);
  for (const Model* model : {&kCausalConvergent, &kReadAtomic, &kReadCommitted, &kAdyaReadCommitted, &kWritesFollowReads}) {
    EXPECT_EQ(decide(history, *model).answer, Answer::satisfied) << model->id;
  }
}

TEST(LargeHistories, WithACircleThroughAllTransactionsAreRefuted) {
  // Sessions shorten the way: seven transactions, one of each session, come around as well.
  const History history = chain(200'000, true);
  for (const Model* model : {&kCausalConvergent, &kReadAtomic, &kReadCommitted}) {
    const Finding finding = decide(history, *model);
    ASSERT_EQ(finding.answer, Answer::violated) << model->id;
    EXPECT_LE(finding.core.size(), 20u) << model->id;
  }
  const Finding finding = decide(history, kAdyaReadCommitted);
  ASSERT_EQ(finding.answer, Answer::violated);
  EXPECT_EQ(finding.core.size(), history.size()) << "without sessions there is no shorter one";
}

TEST(LargeHistories, WithOneTransactionThatReadsEverythingAreJudged) {
  Building b;
  std::vector<Operation> reads;
  for (int i = 1; i <= 100'000; ++i) {
    b.txn(i % 5, {b.write(i, i)});
    reads.push_back(b.read(i, i));
  }
  b.txn(9, reads);
  const History history = b.take();
  for (const Model* model : polynomial_rows()) EXPECT_EQ(decide(history, *model).answer, Answer::satisfied) << model->id;
}

TEST(LargeHistories, WithOneTransactionThatWritesEverythingAreJudged) {
  Building b;
  std::vector<Operation> writes;
  for (int i = 1; i <= 50'000; ++i) writes.push_back(b.write(i, i));
  b.txn(9, writes);
  for (int i = 1; i <= 50'000; ++i) b.txn(i % 5, {b.read(i, i), b.read(i, i)});
  const History history = b.take();
  for (const Model* model : polynomial_rows()) EXPECT_EQ(decide(history, *model).answer, Answer::satisfied) << model->id;
}

TEST(LargeHistories, AreLeftUnknownWhereTheMemoryLimitIsReached) {
  const History history = chain(50'000, false);
  Limits limits;
  limits.memory_bytes = 10'000;
  for (const Model* model : polynomial_rows()) {
    const Finding finding = decide(history, *model, limits);
    EXPECT_EQ(finding.answer, Answer::unknown) << model->id;
    EXPECT_NE(finding.reason.find("memory limit"), std::string::npos) << model->id;
    EXPECT_EQ(decide(history, *model, limits, Path::complete).answer, Answer::unknown) << model->id;
  }
}

TEST(LargeHistories, AreLeftUnknownWhereTheTimeLimitIsReached) {
  const History history = chain(50'000, false);
  Limits limits;
  limits.time = std::chrono::nanoseconds(1);
  for (const Model* model : polynomial_rows()) {
    const Finding finding = decide(history, *model, limits);
    EXPECT_EQ(finding.answer, Answer::unknown) << model->id;
    EXPECT_NE(finding.reason.find("time limit"), std::string::npos) << model->id;
  }
}

TEST(LargeHistories, WithRepeatedValuesFindTheirSources) {
  // Every value is written again and again; the latest before each read will do.
  Building b;
  for (int i = 0; i < 40'000; ++i) {
    b.txn(i % 5, {b.write(i % 11, 1 + i % 3), b.write(20 + i % 11, 1 + i % 3)});
    b.txn((i + 1) % 5, {b.read(i % 11, 1 + i % 3), b.read(20 + i % 11, 1 + i % 3)});
  }
  const History history = b.take();
  for (const Model* model : {&kCausalConvergent, &kReadAtomic, &kReadCommitted}) {
    const Finding finding = decide(history, *model);
    EXPECT_EQ(finding.answer, Answer::satisfied) << model->id << ": " << finding.reason;
    EXPECT_EQ(finding.sources.size(), history.size());
  }
}

/// A serial store with eight clients, which continue as a new process after about four transactions. Transactions overlap, so they take
/// effect in another order than that of their calls. One read in `stale_one_in` misses the last write.
History short_sessions(std::uint64_t seed, int transactions, std::size_t stale_one_in) {
  constexpr int kClients = 8, kKeys = 6;
  oracle::Dice dice(seed);
  HistoryBuilder builder;
  builder.set_timed(true);
  std::vector<int> processes{0, 1, 2, 3, 4, 5, 6, 7};
  std::vector<std::vector<ValueId>> values(kKeys, {kNull, kNull});
  for (int i = 0; i < transactions; ++i) {
    int& process = processes[static_cast<std::size_t>(i % kClients)];
    const std::size_t read = dice.below(kKeys), written = dice.below(kKeys);
    const Operation common{.process = builder.process(process), .call = 100 + 10 * i - dice.between(0, 39), .response = 100 + 10 * i + dice.between(0, 39)};
    std::vector<Operation> operations(2, common);
    operations[0].key = builder.key(static_cast<int>(read));
    operations[0].value = values[read][values[read].size() - (dice.below(stale_one_in) == 0 ? 2 : 1)];
    operations[1].kind = Kind::write;
    operations[1].key = builder.key(static_cast<int>(written));
    operations[1].value = values[written].emplace_back(builder.value(i + 1));
    builder.add_transaction(operations);
    if (dice.chance(25)) process += kClients;
  }
  return std::move(*std::move(builder).build());
}

TEST(ShortSessions, GiveEvidenceThatTheValidatorAccepts) {
  for (const Model* model : {&kStrictSerializable, &kSerializable, &kStrongSnapshotIsolation, &kCausalConvergent}) {
    std::size_t violated = 0, satisfied = 0;
    for (std::uint64_t seed = 0; seed < 30; ++seed) {
      const Verdict verdict = check(short_sessions(seed, 700, 400), *model);
      ASSERT_NE(verdict.answer, Answer::unknown) << model->id << ", seed " << seed;
      ++(verdict.answer == Answer::satisfied ? satisfied : violated);
      EXPECT_TRUE(verdict.answer == Answer::satisfied ? verdict.unchecked.empty() : verdict.counterexample->validated) << model->id << ", seed " << seed;
    }
    EXPECT_GT(violated, 2u) << model->id;
    EXPECT_GT(satisfied, 2u) << model->id;
  }
}

TEST(ShortSessions, NeedStepsAndMemoryInProportionToTheHistory) {
  const History history = short_sessions(1, 40'000, 1u << 30);
  const BaseRelations relations(history);
  for (const Model* model : {&kStrictSerializable, &kCausalConvergent, &kReadYourWrites, &kMonotonicReads, &kWritesFollowReads}) {
    Budget whole(Limits{.memory_bytes = 64u << 20});
    Budget turn(whole, 20 * history.size());
    EXPECT_EQ(TransactionalEngine(relations).decide(*model, turn, Path::search).answer, Answer::satisfied) << model->id;
  }
}

TEST(UnservedProcesses, IncludeEveryProcessWithoutAnOrder) {
  using Order = causal::WriteOrder<transactional::Transactions>;
  std::size_t without_order = 0, removed = 0;
  for (std::uint64_t seed = 0; seed < 4000; ++seed) {
    oracle::Dice dice(seed);
    const Object object = seed % 2 == 0 ? Object::register_ : Object::list;
    const History history = random_transactions(dice, {.object = object, .sessions_max = 6, .transactions_max = 16, .snapshots = true});
    const BaseRelations relations(history);
    const transactional::Accesses accesses(relations);
    if (!accesses.inconsistencies().empty()) continue;
    const transactional::Transactions transactions(accesses);
    const causal::SessionWrites writes(transactions);
    Budget budget(Limits{});
    for (const Model* model : {&kReadYourWrites, &kMonotonicReads, &kMonotonicWrites, &kWritesFollowReads}) {
      std::vector<std::uint32_t> kept(transactions.session_count());
      std::iota(kept.begin(), kept.end(), 0U);
      causal::keep_unserved_processes(writes, model->sees, budget, kept);
      removed += transactions.session_count() - kept.size();
      for (std::uint32_t process = 0; process < transactions.session_count(); ++process) {
        if (Order(writes, model->sees).run(process, budget) == Order::End::exists) continue;
        ++without_order;
        ASSERT_TRUE(std::binary_search(kept.begin(), kept.end(), process)) << model->id << ", seed " << seed;
      }
    }
  }
  EXPECT_GT(without_order, 500U);
  EXPECT_GT(removed, 500U);
}

TEST(OrderRepair, AgreesWithFullClocks) {
  std::size_t violated = 0, satisfied = 0;
  for (std::uint64_t seed = 0; seed < 4000; ++seed) {
    oracle::Dice dice(seed);
    const History history = random_transactions(
        dice, {.object = seed % 2 == 0 ? Object::register_ : Object::list, .sessions_max = 6, .transactions_max = 12, .keys = 3, .lies_percent = 5, .snapshots = true});
    const BaseRelations relations(history);
    const transactional::Accesses accesses(relations);
    if (!accesses.inconsistencies().empty()) continue;
    const transactional::Transactions transactions(accesses);
    Budget budget(Limits{});
    const bool holds = transactional::judge_causal_past(transactions, kCausalConvergent, budget, transactional::Wanted::first).conflicts.empty();
    ++(holds ? satisfied : violated);
    ASSERT_EQ(causal::OrderRepair(transactions, budget).run(), holds ? causal::Repair::witness : causal::Repair::refuted) << "seed " << seed;
  }
  EXPECT_GT(violated, 100u);
  EXPECT_GT(satisfied, 100u);
}

}  // namespace
}  // namespace clio::test
