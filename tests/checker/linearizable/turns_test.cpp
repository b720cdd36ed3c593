// Keys take turns, so that none waits for a search without end.
#include <gtest/gtest.h>

#include "checker/check.hpp"

namespace clio {
namespace {

TEST(Turns, AViolationIsFoundBesideAKeyThatTakesForEver) {
  HistoryBuilder builder;
  builder.header().object = Object::counter;
  builder.set_timed(true);
  const auto add = [&](int key, int process, Kind kind, std::int64_t value, Time call, Time response) {
    builder.add({.kind = kind,
                 .process = builder.process(process),
                 .key = builder.key(key),
                 .value = builder.value(value),
                 .call = call,
                 .response = response});
  };
  // 48 amounts at once make more sums than anybody can go through, and none of them is odd.
  for (int i = 0; i < 48; ++i) add(1, i, Kind::add, std::int64_t{2} << i, i, 100 + i);
  add(1, 48, Kind::read, 12345677, 50, 99);
  add(2, 49, Kind::add, 1, 0, 1);
  add(2, 49, Kind::read, 0, 2, 3);
  const History history = std::move(builder).build().value();
  const Verdict verdict = check(history, kLinearizable, {.limits = {.time = std::chrono::seconds(60)}});
  ASSERT_EQ(verdict.answer, Answer::violated) << verdict.reason;
  EXPECT_EQ(verdict.counterexample->operations, (std::vector<OpId>{id_at<OpId>(49), id_at<OpId>(50)}));
}

TEST(Turns, EndWithTheWholeOrAfterSoManyQuestions) {
  Budget whole(Limits{.memory_bytes = 1000});
  Budget turn(whole, 3);
  EXPECT_FALSE(turn.spent());
  EXPECT_FALSE(turn.spent());
  EXPECT_FALSE(turn.spent());
  EXPECT_TRUE(turn.spent());
  EXPECT_TRUE(turn.turn_over());
  EXPECT_FALSE(whole.spent());

  Budget other(whole, 1000);
  other.hold(2000);
  EXPECT_TRUE(other.spent_now());
  EXPECT_FALSE(other.turn_over());
  EXPECT_EQ(other.reason(), whole.reason());
  other.release(2000);
  EXPECT_EQ(whole.memory_left(), 1000u);
}

}  // namespace
}  // namespace clio
