// Orders where choices have to be searched, and where the budget ends.

#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "checker/engines/transactional/theory.hpp"
#include "tests/checker/transactional/order_axioms.hpp"
#include "tests/checker/transactional/order_histories.hpp"

namespace clio::test {
namespace {

using namespace transactional;

/// Two blind writers of each of `places` places, and readers that rule out ways round, all places at once: bit p of a member of `ruled_out` says that value 1 of place p comes first. Nothing is known of a
/// pair by itself, so what is left has to be searched for. A cycle for each: the reader of what comes first is before the other writer, that before its own reader, whose session goes on to the next place's.
std::string ways_round(std::size_t places, const std::vector<unsigned>& ruled_out) {
  std::string lines;
  std::size_t session = 0;
  const auto name = [](std::size_t place, unsigned value) { return std::string(1, static_cast<char>('a' + place)) + std::to_string(value); };
  for (std::size_t p = 0; p < places; ++p) {
    for (const unsigned value : {1U, 2U}) lines += std::to_string(session++) + ": w" + name(p, value) + "\n";
  }
  for (const unsigned way : ruled_out) {
    for (std::size_t p = 0; p < places; ++p, ++session) {
      const std::size_t next = (p + 1) % places;
      const bool first = (way >> p & 1) != 0, next_first = (way >> next & 1) != 0;
      lines += std::to_string(session) + ": r" + name(p, first ? 2 : 1) + "\n" + std::to_string(session) + ": r" + name(next, next_first ? 1 : 2) + "\n";
    }
  }
  return lines;
}

Ruling ruled(const Transactions& transactions, const Model& model) {
  const Limits limits;
  Budget budget(limits);
  return judge_orders(transactions, model, budget);
}

TEST(OrderSteps, WhatOnlyASearchFindsIsFound) {
  const History history = transactions_of(ways_round(2, {0, 1, 3}));
  const BaseRelations relations(history);
  const Accesses accesses(relations);
  const Transactions transactions(accesses);
  for (const Model* model : {&kSerializable, &kSnapshotIsolation, &kPrefix}) {
    const Ruling ruling = ruled(transactions, *model);
    ASSERT_TRUE(ruling.conflicts.empty()) << model->id;
    EXPECT_EQ(against(transactions, *model, ruling.order), "") << model->id;
  }
}

TEST(OrderSteps, WhatOnlyASearchRefutesIsRefuted) {
  for (const auto& [places, ways] : {std::pair{2U, std::vector<unsigned>{0, 1, 2, 3}}, std::pair{3U, std::vector<unsigned>{0, 1, 2, 3, 4, 5, 6, 7}}}) {
    const History history = transactions_of(ways_round(places, ways));
    const BaseRelations relations(history);
    const Accesses accesses(relations);
    const Transactions transactions(accesses);
    for (const Model* model : {&kSerializable, &kSnapshotIsolation, &kPrefix}) {
      const Ruling ruling = ruled(transactions, *model);
      ASSERT_EQ(ruling.conflicts.size(), 1U) << model->id;
      const History part = only(history, accesses.closed(ruling.conflicts.front()));
      const BaseRelations part_relations(part);
      const Accesses part_accesses(part_relations);
      EXPECT_FALSE(ruled(Transactions(part_accesses), *model).conflicts.empty()) << model->id;
    }
  }
}

TEST(OrderSteps, ASpentBudgetIsSaid) {
  oracle::Dice dice(14);
  const History history = random_transactions(dice, {.transactions_max = 6, .unknown_percent = 0, .lies_percent = 60});
  const BaseRelations relations(history);
  const Accesses accesses(relations);
  const Transactions transactions(accesses);
  Limits limits;
  limits.time = std::chrono::nanoseconds(0);
  Budget budget(limits);
  static_cast<void>(budget.spent_now());
  const Ruling ruling = judge_orders(transactions, kSerializable, budget);
  EXPECT_TRUE(ruling.spent);
  EXPECT_TRUE(ruling.conflicts.empty());
}

/// Rulings under memory limits from almost nothing on, until the row is decided.
struct UnderLimits {
  std::size_t spent = 0, decided = 0, violated = 0;
};
UnderLimits under_limits(const Transactions& transactions, const Model& model) {
  UnderLimits seen;
  for (std::size_t bytes = 64; bytes < (std::size_t{1} << 24) && seen.decided < 8; bytes += bytes / 16) {
    Limits limits;
    limits.memory_bytes = bytes;
    Budget budget(limits);
    const Ruling ruling = judge_orders(transactions, model, budget);
    ++(ruling.spent ? seen.spent : seen.decided);
    if (!ruling.spent && !ruling.conflicts.empty()) ++seen.violated;
  }
  return seen;
}

TEST(OrderSteps, ARowWithoutSessionsNeverLendsTheConflictsOfTheRowWithThemWhereverTheBudgetEnds) {
  // Each is refuted by the sessions alone; the last one only by a search.
  const std::string apart = "0: wx1 wy2\n1: wx3 wy4\n2: rx1\n3: ry4\n2: rx3\n3: ry2";
  for (const std::string& lines : {std::string("0: wx1\n0: rx0"), std::string("0: wx1\n0: wx2\n1: rx2\n1: rx1"), std::string("0: wx1\n0: ry0\n1: wy2\n1: rx0"), apart}) {
    const History history = transactions_of(lines);
    const BaseRelations relations(history);
    const Accesses accesses(relations);
    const Transactions transactions(accesses);
    for (const auto& [with, without] : {std::pair{&kSerializable, &kAdyaSerializable}, std::pair{&kSnapshotIsolation, &kAdyaSnapshotIsolation}}) {
      ASSERT_FALSE(ruled(transactions, *with).conflicts.empty()) << lines;
      const UnderLimits seen = under_limits(transactions, *without);
      EXPECT_GT(seen.spent, 0U) << without->id << ": " << lines;
      EXPECT_GT(seen.decided, 0U) << without->id << ": " << lines;
      EXPECT_EQ(seen.violated, 0U) << without->id << ": " << lines;
    }
  }
}

TEST(OrderSteps, ABudgetThatEndsAnywhereLeavesTheAnswerOrNone) {
  oracle::Dice dice(15);
  for (int i = 0; i < 60; ++i) {
    const History history = random_transactions(dice, {.transactions_max = 6, .unknown_percent = 10, .lies_percent = 30});
    const BaseRelations relations(history);
    const Accesses accesses(relations);
    const Transactions transactions(accesses);
    if (!accesses.inconsistencies().empty() || transactions.size() == 0) continue;
    for (const Model* model : {&kSerializable, &kSnapshotIsolation, &kPrefix, &kAdyaSerializable, &kAdyaSnapshotIsolation}) {
      const bool violated = !ruled(transactions, *model).conflicts.empty();
      const UnderLimits seen = under_limits(transactions, *model);
      EXPECT_GT(seen.spent, 0U) << model->id;
      EXPECT_EQ(seen.violated, violated ? seen.decided : 0U) << model->id;
    }
  }
}

}  // namespace
}  // namespace clio::test
