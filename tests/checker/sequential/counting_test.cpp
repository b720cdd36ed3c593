// What counting and first-in first-out order show about queues, stacks and counters without a search.

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "brute_force.hpp"
#include "checker/check.hpp"
#include "checker/engines/engine.hpp"
#include "checker/engines/sequential/fifo_order.hpp"
#include "checker/validate/validate.hpp"
#include "random_histories.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

/// The counterexample for `lanes` beside forty processes that each do `noise`. There is too little memory for a search.
Counterexample counterexample_among_many(const std::string& object, const std::string& lanes, const std::string& noise,
                                         const std::string& engine = "counting") {
  std::string text = "# object: " + object + "\n# untimed\n" + lanes + "\n";
  for (int i = 10; i < 50; ++i) text += "P" + std::to_string(i) + ": " + noise + "\n";
  const History history = history_of(text);
  const Verdict verdict = check(history, kCache, {.limits = {.memory_bytes = std::size_t{1} << 22}});
  EXPECT_EQ(verdict.engine, engine);
  return verdict.counterexample.value();
}

TEST(Counting, BlamesAValueThatWasTakenTwiceOnThreeOperations) {
  const Counterexample found = counterexample_among_many("queue", "P1: E(q)7 Q(q)7\nP2: Q(q)7 Q(q)?", "E(q)1 E(q)2 Q(q)2 Q(q)1");
  EXPECT_EQ(found.operations.size(), 3U);
  EXPECT_TRUE(found.validated) << found.degraded;
}

TEST(FifoOrder, BlamesAnEmptyQueueThatStillHeldAValue) {
  const Counterexample found =
      counterexample_among_many("queue", "P1: E(q)7 E(q)8\nP2: Q(q)7 E(q)9 Q(q)null Q(q)8 Q(q)9", "E(q)1 Q(q)1 Q(q)?", "order of dequeues");
  EXPECT_EQ(found.operations.size(), 3U);
  EXPECT_TRUE(found.validated) << found.degraded;
}

/// A run of one queue with distinct values, in which some operations are unknown and some dequeues wrongly find nothing or skip a value.
History faulty_small_queue(std::uint64_t seed) {
  Dice dice(seed);
  HistoryBuilder builder(Header{.object = Object::queue});
  std::vector<ValueId> held;
  for (int i = 0; i < 8; ++i) {
    Operation op{.kind = dice.one_in(held.empty() ? 4 : 2) ? Kind::dequeue : Kind::enqueue,
                 .status = dice.one_in(8) ? Status::unknown : Status::ok,
                 .process = builder.process(static_cast<int>(dice.below(3))),
                 .key = builder.key("q")};
    if (op.kind == Kind::enqueue) {
      op.value = held.emplace_back(builder.value(i));
    } else if (!held.empty() && !dice.one_in(4)) {
      const auto taken = dice.one_in(3) ? held.end() - 1 : held.begin();
      if (op.status == Status::ok) op.value = *taken;
      held.erase(taken);
    }
    builder.add(op);
  }
  return std::move(builder).build().value();
}

TEST(FifoOrder, RefutesOnlyWhatNoOrderExplains) {
  int refuted = 0;
  for (std::uint64_t seed = 0; seed < 4000; ++seed) {
    const History history = faulty_small_queue(seed);
    const auto core = sequential::contradicting_dequeues(BaseRelations(history), KeyId{0});
    if (!core) continue;
    ++refuted;
    ASSERT_FALSE(explained_by_some_order(history)) << show(history);
    ASSERT_EQ(validate_counterexample(history, kSequential, *core), Confirmation::confirmed) << show(history);
  }
  EXPECT_GT(refuted, 100);
}

TEST(Counting, BlamesAMissedOwnAdditionOnTwoOperations) {
  const Counterexample found = counterexample_among_many("counter", "P1: R(c)9 R(c)8\nP2: A(c)3 R(c)0", "A(c)1 A(c)2");
  EXPECT_EQ(found.operations.size(), 2U);
  EXPECT_TRUE(found.validated) << found.degraded;
}

TEST(Counting, SaysThatACounterFellHoweverManyAdditionsThereAre) {
  const Counterexample found = counterexample_among_many("counter", "P1: R(c)9 A(c)3 R(c)11", "A(c)1 A(c)2");
  EXPECT_NE(found.explanation.find("must have been at 12 or more"), std::string::npos) << found.explanation;
}

TEST(Counting, NeedsTheOtherAdditionsIfOneIsNegative) {
  const History history = history_of("# object: counter\n# untimed\nP1: A(c)3 R(c)0\nP2: A(c)-3");
  EXPECT_EQ(check(history, kCache).answer, Answer::satisfied);
  EXPECT_EQ(validate_counterexample(history, kCache, std::vector{OpId{0}, OpId{1}}), Confirmation::refuted);
}

/// A counter that starts at 0 or 1 and may fall. With times, the file is in no particular order.
History random_small_counter(std::uint64_t seed) {
  Dice dice(seed);
  HistoryBuilder builder(Header{.object = Object::counter});
  builder.header().initial = Value(static_cast<int>(dice.below(2)));
  const bool timed = dice.one_in(2);
  for (int i = 0; i < 6; ++i) {
    const bool adds = dice.one_in(2);
    const int value = adds && dice.one_in(8) ? -1 : static_cast<int>(dice.below(adds ? 3 : 4));
    Operation op{.kind = adds ? Kind::add : Kind::read,
                 .status = dice.one_in(6) ? Status::unknown : Status::ok,
                 .process = builder.process(static_cast<int>(dice.below(3))),
                 .key = builder.key("c"),
                 .value = builder.value(value)};
    if (timed) op.call = Time{2} * (5 * i % 6);
    if (timed && op.status == Status::ok) op.response = op.call + 1;
    builder.add(op);
  }
  return std::move(builder).build().value();
}

TEST(Counting, RefutesOnlyWhatNoOrderExplains) {
  for (const Object object : {Object::counter, Object::queue, Object::stack}) {
    int refuted = 0;
    for (std::uint64_t seed = 0; seed < 2000; ++seed) {
      const History history = object == Object::counter ? random_small_counter(seed)
                                                        : random_object_history(object, {.unknown_one_in = 5, .fail_one_in = 9}, seed);
      Budget budget{Limits{}};
      const Finding finding = decide_sequential(BaseRelations(history), budget, Path::fast);
      if (finding.answer != Answer::violated) continue;
      ++refuted;
      ASSERT_FALSE(explained_by_some_order(history)) << show(history);
      ASSERT_EQ(validate_counterexample(history, kSequential, finding.core), Confirmation::confirmed) << show(history);
    }
    EXPECT_GT(refuted, 100);
  }
}

TEST(Counting, NoPartOfASatisfiedCounterIsACounterexample) {
  int satisfied = 0;
  for (std::uint64_t seed = 0; seed < 2000; ++seed) {
    const History history = random_small_counter(seed);
    if (!explained_by_some_order(history)) continue;
    ++satisfied;
    for (unsigned chosen = 1; chosen < 1U << history.size(); ++chosen) {
      std::vector<OpId> part;
      for (std::size_t i = 0; i < history.size(); ++i) {
        if ((chosen >> i & 1U) != 0) part.push_back(id_at<OpId>(i));
      }
      ASSERT_EQ(validate_counterexample(history, kSequential, part), Confirmation::refuted) << chosen << "\n" << show(history);
    }
  }
  EXPECT_GT(satisfied, 100);
}

}  // namespace
}  // namespace clio::test
