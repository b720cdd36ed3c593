// The stages of a decision over transactions, and the guess of time for files without times.

#include <gtest/gtest.h>

#include <cstdint>
#include <utility>
#include <vector>

#include "checker/engines/engine.hpp"
#include "checker/validate/validate.hpp"
#include "tests/checker/transactional/small_history.hpp"
#include "tests/oracle/dice.hpp"

namespace clio::test {
namespace {

/// The answer of one stage. A witness must be valid.
Answer answer_of_stage(const History& history, const Model& model, Path path, std::uint64_t asks = ~std::uint64_t{0}) {
  const BaseRelations relations(history);
  Budget whole(Limits{});
  Budget budget(whole, asks);
  const Finding finding = TransactionalEngine(relations).decide(model, budget, path);
  if (finding.answer == Answer::satisfied) {
    EXPECT_EQ(check_witness(history, model, finding.witness, finding.sources).wrong, "");
  }
  return finding.answer;
}

/// A serial run of eight sessions whose paces change, listed one session after the other and without times. Each of the first 20 keys
/// gets eight values over and over, the others get distinct ones.
History sessions_one_after_the_other(std::uint64_t seed) {
  constexpr int kSessions = 8, kTransactions = 800, kKeys = 200;
  oracle::Dice dice(seed);
  HistoryBuilder builder;
  std::vector<ValueId> held(kKeys, kNull);
  std::vector<std::vector<std::vector<Operation>>> sessions(kSessions);
  for (int t = 0; t < kTransactions; ++t) {
    const auto session = static_cast<int>(dice.below(2) == 0 ? dice.below(kSessions) : t * kSessions / kTransactions);
    std::vector<Operation>& transaction = sessions[static_cast<std::size_t>(session)].emplace_back();
    for (int i = 0; i < 8; ++i) {
      const auto key = static_cast<int>(dice.below(kKeys));
      const Kind kind = dice.below(2) == 0 ? Kind::read : Kind::write;
      ValueId& value = held[static_cast<std::size_t>(key)];
      if (kind == Kind::write) value = builder.value(key < 20 ? static_cast<int>(dice.below(8)) : 8 * t + i);
      transaction.push_back({.kind = kind, .process = builder.process(session), .key = builder.key(key), .value = value});
    }
  }
  for (const auto& session : sessions) {
    for (const std::vector<Operation>& transaction : session) builder.add_transaction(transaction);
  }
  return std::move(builder).build().value();
}

TEST(TransactionalStages, UnambiguousReadsTellTheTimeOfAFileWithoutTimes) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    const History history = sessions_one_after_the_other(seed);
    EXPECT_EQ(answer_of_stage(history, kSerializable, Path::fast), Answer::unknown);
    for (const Model* model : {&kSerializable, &kSnapshotIsolation, &kCausalConvergent, &kAdyaSerializable}) {
      EXPECT_EQ(answer_of_stage(history, *model, Path::search, 200'000), Answer::satisfied) << model->id << ", seed " << seed;
    }
  }
}

TEST(TransactionalStages, AGuessLeavesViolationsToTheOtherStages) {
  const History history = small_history("A: [wx1 wy5] B: [wx1] C: [rx1] [ry5] [ry0]");
  EXPECT_EQ(answer_of_stage(history, kSerializable, Path::fast), Answer::violated);
  EXPECT_EQ(answer_of_stage(history, kSerializable, Path::guess), Answer::unknown);
  EXPECT_EQ(answer_of_stage(history, kSerializable, Path::search), Answer::violated);
}

TEST(TransactionalStages, AGuessFindsASerialOrderWhereTheLikeliestSourcesFail) {
  const History history = small_history("A: [wx1] B: [wy1] A: [wx2] B: [wy2] A: [wx1 wz1] B: [rx1] A: [wy3] B: [rx2 rz0]");
  for (const Model* model : {&kSerializable, &kSnapshotIsolation, &kCausalConvergent}) {
    EXPECT_EQ(answer_of_stage(history, *model, Path::guess), Answer::satisfied) << model->id;
  }
}

TEST(TransactionalStages, AGuessOrdersAListWithRepeatedValues) {
  const History history = small_history("A: [ax1] B: [ax2] A: [ax1] B: [lx1,2] A: [lx1,2,1] B: [ax3]");
  EXPECT_EQ(answer_of_stage(history, kSerializable, Path::fast), Answer::unknown);
  EXPECT_EQ(answer_of_stage(history, kSerializable, Path::guess), Answer::satisfied);
}

TEST(TransactionalStages, OnlyTheSearchRefutesAnObjectWithoutSources) {
  HistoryBuilder builder(Header{.object = Object::counter});
  const Operation add{.kind = Kind::add, .process = builder.process(0), .key = builder.key("x"), .value = builder.value(2)};
  const Operation read{.kind = Kind::read, .process = builder.process(0), .key = builder.key("x"), .value = builder.value(1)};
  builder.add_transaction(std::vector{add, read});
  const History history = std::move(builder).build().value();
  EXPECT_EQ(answer_of_stage(history, kSerializable, Path::fast), Answer::unknown);
  EXPECT_EQ(answer_of_stage(history, kSerializable, Path::guess), Answer::unknown);
  EXPECT_EQ(answer_of_stage(history, kSerializable, Path::search), Answer::violated);
}

}  // namespace
}  // namespace clio::test
