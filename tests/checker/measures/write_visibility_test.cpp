// Lost writes and delays: examples, and the definition of write_visibility.hpp read literally on random histories.

#include "checker/measures/write_visibility.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <utility>

#include "checker/history/final_reads.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

using test::history_of;
using test::op;

class NaiveVisibility {
 public:
  explicit NaiveVisibility(const History& history) : h_(history), finals_(final_reads(history).reads) {
    for (std::size_t i = 0; i < h_.size(); ++i) {
      if (!is_read(h_, op(i)) && h_.status(op(i)) != Status::fail) writes_.push_back(op(i));
      if (is_read(h_, op(i)) && h_.status(op(i)) == Status::ok) reads_.push_back(op(i));
    }
  }

  [[nodiscard]] std::vector<OpId> lost() const {
    std::vector<OpId> lost;
    for (const OpId write : writes_) {
      if (std::ranges::any_of(finals_, [&](OpId read) { return misses(read, write); })) lost.push_back(write);
    }
    return lost;
  }

  [[nodiscard]] std::vector<std::pair<OpId, Time>> delays() const {
    const std::vector<OpId> gone = lost();
    std::vector<std::pair<OpId, Time>> delays;
    for (const OpId write : writes_) {
      const auto spoils = [&](OpId other) { return h_.object() == Object::counter ? h_.key(other) == h_.key(write) : other == write; };
      if (std::ranges::any_of(gone, spoils)) continue;
      std::optional<Time> delay;
      for (const OpId read : reads_) {
        if (h_.key(read) != h_.key(write) || !precedes(write, read)) continue;
        delay = std::max(delay.value_or(0), misses(read, write) ? h_.call(read) - h_.response(write) : 0);
      }
      if (delay) delays.emplace_back(write, *delay);
    }
    return delays;
  }

 private:
  [[nodiscard]] bool precedes(OpId a, OpId b) const {
    return h_.status(a) == Status::ok && h_.response(a) + h_.header().clock_uncertainty < h_.call(b);
  }

  [[nodiscard]] bool misses(OpId read, OpId write) const {
    if (h_.key(read) != h_.key(write) || !precedes(write, read)) return false;
    const Value value = h_.value_at(h_.value(write)), shown = h_.value_at(h_.value(read));
    bool has_source = h_.value(read) == h_.initial(h_.key(read)), explained = false;
    std::int64_t due = 0;  // the sum of the adds, or the number of equal appends, up to this one
    for (const OpId other : writes_) {
      if (h_.key(other) != h_.key(write)) continue;
      const bool same_value = h_.value(other) == h_.value(write);
      const bool gives = h_.object() == Object::set ? same_value && h_.kind(other) != h_.kind(write) : h_.value(other) == h_.value(read);
      has_source = has_source || (gives && !precedes(read, other));
      explained = explained || (gives && !precedes(read, other) && !precedes(other, write));
      if (h_.status(other) != Status::ok || std::pair(h_.response(other), other) > std::pair(h_.response(write), write)) continue;
      due += h_.object() == Object::counter ? *h_.value_at(h_.value(other)).as_int() : same_value ? 1 : 0;
    }
    if (h_.object() == Object::register_) return has_source && !explained;
    if (h_.object() == Object::counter) return value != Value(0) && *shown.as_int() < due;
    if (h_.kind(read) == Kind::contains) return shown == value && h_.success(read) == (h_.kind(write) == Kind::remove) && !explained;
    const auto copies = std::count(shown.as_array()->begin(), shown.as_array()->end(), value);
    if (h_.object() == Object::list) return copies < due;
    return (copies > 0) == (h_.kind(write) == Kind::remove) && !explained;
  }

  const History& h_;
  std::vector<OpId> finals_, writes_, reads_;
};

/// Answers are random, so reads miss writes in every way. The reads at the end are marked final.
History random_visibility_history(oracle::Dice& dice, Object object) {
  const Value initial = object == Object::counter ? Value(0) : Value();
  HistoryBuilder builder(Header{.object = object, .initial = initial, .clock_uncertainty = dice.between(0, 1)});
  builder.set_timed(true);
  const std::int64_t count = dice.between(3, 24), finals = dice.between(0, 3);
  for (std::int64_t i = 0; i < count + finals; ++i) {
    const bool reads = i >= count || dice.chance(50);
    Operation row{.process = builder.process(i), .key = builder.key(dice.between(0, 1)), .value = builder.value(dice.between(0, 3))};
    row.final = i >= count;
    row.call = dice.between(0, 40) + (row.final ? 45 : 0);
    row.response = row.call + dice.between(0, 8);
    row.status = dice.chance(85) ? Status::ok : dice.chance(50) ? Status::unknown : Status::fail;
    if (!reads) {
      row.kind = object == Object::register_ ? Kind::write : object == Object::list ? Kind::append : Kind::add;
      if (object == Object::set && dice.chance(35)) row.kind = Kind::remove;
    } else if (object == Object::set && dice.chance(30)) {
      row.kind = Kind::contains;
      row.success = dice.chance(50);
    } else if (object == Object::set || object == Object::list) {
      Value::Array elements;
      for (std::size_t n = dice.below(6); n > 0; --n) elements.emplace_back(dice.between(0, 4));
      row.value = builder.value(Value(elements));
    } else if (object == Object::counter) {
      row.value = builder.value(dice.between(0, 10));
    } else if (dice.chance(20)) {
      row.value = kNull;
    }
    builder.add(row);
  }
  return std::move(builder).build().value();
}

class VisibilityOfAnObject : public testing::TestWithParam<Object> {};

TEST_P(VisibilityOfAnObject, IsWhatTheDefinitionSays) {
  oracle::Dice dice(36);
  std::size_t with_loss = 0, with_delay = 0;
  for (int round = 0; round < 2000; ++round) {
    const History history = random_visibility_history(dice, GetParam());
    const NaiveVisibility naive(history);
    const LostWrites lost = lost_writes(history).value_or(LostWrites{});
    ASSERT_EQ(lost.count > 0, !naive.lost().empty()) << round;
    ASSERT_EQ(lost.writes, GetParam() == Object::counter ? std::vector<OpId>() : naive.lost()) << round;
    std::vector<std::pair<OpId, Time>> delays;
    for (const WriteDelay& delay : write_delays(history).value_or(std::vector<WriteDelay>())) delays.emplace_back(delay.write, delay.time);
    ASSERT_EQ(delays, naive.delays()) << round;
    with_loss += lost.count > 0 ? 1 : 0;
    with_delay += std::ranges::any_of(delays, [](const auto& delay) { return delay.second > 0; }) ? 1 : 0;
  }
  EXPECT_GT(with_loss, 100u);
  EXPECT_GT(with_delay, 100u);
}

INSTANTIATE_TEST_SUITE_P(All, VisibilityOfAnObject, testing::Values(Object::register_, Object::counter, Object::set, Object::list));

LostWrites losses_in(std::string_view notation) { return lost_writes(history_of(notation)).value_or(LostWrites{.count = 99}); }

TEST(LostWrites, AreNotMeasuredWithoutFinalReadsOrForOtherObjects) {
  EXPECT_FALSE(lost_writes(history_of("P1: W(x)1 R(x)-")));
  EXPECT_TRUE(can_measure_losses(history_of("P1: W(x)1 R(x)-")));
  EXPECT_FALSE(can_measure_losses(history_of("# object: stack\nP1: U(x)1")));
}

TEST(LostWrites, LeaveOutKeysWithoutAFinalRead) {
  const LostWrites lost = losses_in("P1: W(x)1 C(x)1>2 C(x)1>3:no W(y)1 R(x)1:final R(y)-");
  EXPECT_EQ(lost.writes, std::vector{op(1)});
  EXPECT_EQ(lost.acknowledged, 2u);
  EXPECT_EQ(lost.unread_keys, 1u);
}

TEST(LostWrites, WithoutTimesAreThoseThatNoOrderOfTheWritesExplains) {
  const auto lost_beside = [](const Value& read) {
    HistoryBuilder builder;
    for (const int value : {1, 2})
      builder.add({.kind = Kind::write, .process = builder.process(0), .key = builder.key("x"), .value = builder.value(value)});
    builder.add({.process = builder.process(1), .key = builder.key("x"), .value = builder.value(read), .final = true});
    return lost_writes(std::move(builder).build().value()).value_or(LostWrites{.count = 99}).count;
  };
  EXPECT_EQ(lost_beside(1), 0u);
  EXPECT_EQ(lost_beside(Value()), 2u);
}

TEST(LostWrites, OfACounterAreTheFewestAddsThatExplainTheAmount) {
  const LostWrites lost = losses_in("# object: counter\nP1: A(c)1 A(c)5 A(c)1 A(c)1 A(c)9? R(c)8:final R(c)2:final");
  EXPECT_EQ(lost.amount, 6u);
  EXPECT_EQ(lost.count, 2u);
  EXPECT_EQ(losses_in("# object: counter\nP1: A(c)3 R(c)7:final").count, 0u);
}

TEST(LostWrites, OfACounterWithBothSignsAllowForUnknownAdds) {
  EXPECT_EQ(losses_in("# object: counter\nP1: A(c)5 A(c)-2 A(c)-3? R(c)0:final").count, 0u);
  EXPECT_EQ(losses_in("# object: counter\nP1: A(c)5 A(c)-2 A(c)-3? R(c)-1:final").amount, 1u);
  EXPECT_EQ(losses_in("# object: counter\nP1: A(c)5 A(c)-2 A(c)-3? R(c)5:final").amount, 2u);
  EXPECT_EQ(write_delays(history_of("# object: counter\nP1: A(c)5 A(c)-2 R(c)0")), std::vector<WriteDelay>());
}

TEST(WriteDelays, OfAFallingCounterRunToTheLastReadThatIsTooHigh) {
  const History history = history_of("# object: counter\nP1: A(c)-2 R(c)0 R(c)0 R(c)-2");
  const WriteDelay expected{.write = op(0), .read = op(2), .time = history.call(op(2)) - history.response(op(0))};
  EXPECT_EQ(write_delays(history), std::vector{expected});
}

TEST(LostWrites, OfAQueueAreTheEnqueuesThatNoDequeueAccountsFor) {
  EXPECT_EQ(losses_in("# object: queue\nP1: E(q)1 E(q)2 E(q)2 E(q)3? Q(q)2 Q(q)null:final").writes, (std::vector{op(0), op(2)}));
  const LostWrites lost = losses_in("# object: queue\nP1: E(q)1 E(q)2 Q(q)? Q(q)null:final");
  EXPECT_EQ(lost.count, 1u);
  EXPECT_TRUE(lost.writes.empty());
}

TEST(DuplicateDequeues, AreThoseBeyondTheEnqueuesThatDidNotFail) {
  EXPECT_EQ(duplicate_dequeues(history_of("# object: queue\nP1: E(q)1 E(q)1? E(q)1! Q(q)1 Q(q)1 Q(q)1 Q(q)7 Q(q)null")),
            std::vector{op(5)});
}

}  // namespace
}  // namespace clio
