// Faults planted into correct runs of queues, stacks, counters and mutexes get their name, and the planted operation is blamed.

#include <gtest/gtest.h>

#include <deque>
#include <ostream>
#include <string>

#include "checker/check.hpp"
#include "checker/explain/object_story.hpp"
#include "tests/adapters/native_text.hpp"
#include "tests/checker/evidence/brute.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/oracle/reference_evaluator.hpp"
#include "tests/support/histories.hpp"

namespace clio::test {
namespace {

enum class Slip : std::uint8_t { lost, doubled, dirty, out_of_turn, stale, intruder };

struct PlantedSlip {
  std::string name;
  Object object;
  Slip slip;
  Anomaly anomaly;
  int values = 0;  ///< how many different ones there are; 0: all are distinct

  friend std::ostream& operator<<(std::ostream& out, const PlantedSlip& planted) { return out << planted.name; }
};

/// Operations take effect ten ticks apart and overlap with their neighbours. Some updates time out. The fault comes after a third of them.
class SlippingRun {
 public:
  SlippingRun(const PlantedSlip& planted, std::uint64_t seed, std::size_t length)
      : planted_(planted), dice_(seed), builder_(Header{.object = planted.object}), due_(length / 3) {
    builder_.set_timed(true);
    while (builder_.size() < length || !held_.empty()) {
      if (planted.object == Object::mutex) {
        hold_lock();
      } else if (planted.object == Object::counter) {
        dice_.chance(50) ? add() : read();
      } else {
        builder_.size() < length&& dice_.chance(52) ? put() : take();
      }
    }
    if (planted.object == Object::counter) read();
    if (planted.object == Object::queue || planted.object == Object::stack) take();
  }

  [[nodiscard]] History history() && { return std::move(builder_).build().value(); }
  [[nodiscard]] OpId culprit() const { return culprit_; }

 private:
  bool strikes(Slip slip) {
    if (struck_ || planted_.slip != slip || builder_.size() < due_) return false;
    struck_ = true;
    culprit_ = id_at<OpId>(builder_.size());
    return true;
  }
  void record(Kind kind, ValueId value, Status status = Status::ok, int process = -1) {
    const Time now = 100 + 10 * static_cast<Time>(builder_.size());
    const Time spread = process < 0 ? 8 : 4;
    builder_.add({.kind = kind,
                  .status = status,
                  .process = builder_.process(process < 0 ? static_cast<int>(builder_.size() % 4) : process),
                  .key = builder_.key("x"),
                  .value = value,
                  .call = now - dice_.between(0, spread),
                  .response = status == Status::unknown ? kNever : now + dice_.between(0, spread)});
  }
  int next_value() { return planted_.values == 0 ? ++last_ : static_cast<int>(dice_.between(1, planted_.values)); }

  void put() {
    const int value = next_value();
    const bool lost = strikes(Slip::lost), dirty = strikes(Slip::dirty), timed_out = !lost && !dirty && dice_.chance(2);
    if (!lost && (!timed_out || dice_.chance(50))) held_.emplace_back(value, dirty);
    record(planted_.object == Object::queue ? Kind::enqueue : Kind::push, builder_.value(value),
           dirty       ? Status::fail
           : timed_out ? Status::unknown
                       : Status::ok);
  }
  void take() {
    const bool queue = planted_.object == Object::queue;
    const Kind kind = queue ? Kind::dequeue : Kind::pop;
    if (held_.empty() || (held_.size() > 2 && strikes(Slip::stale))) return record(kind, kNull);
    const std::ptrdiff_t depth = held_.size() > 3 && strikes(Slip::out_of_turn) ? 3 : 0;
    const auto taken = queue ? held_.begin() + depth : held_.end() - 1 - depth;
    const auto [value, extra] = *taken;
    if (extra) culprit_ = id_at<OpId>(builder_.size());
    if (strikes(Slip::doubled)) {
      taken->second = true;
    } else {
      held_.erase(taken);
    }
    record(kind, builder_.value(value));
  }

  void add() {
    const int amount = next_value();
    const bool lost = strikes(Slip::lost), doubled = strikes(Slip::doubled), dirty = strikes(Slip::dirty);
    sum_ += lost ? 0 : doubled ? 2 * amount : amount;
    record(Kind::add, builder_.value(amount), dirty ? Status::fail : Status::ok);
  }
  void read() {
    const int seen = strikes(Slip::stale) ? old_sums_[old_sums_.size() - 4] : sum_;
    old_sums_.push_back(sum_);
    record(Kind::read, builder_.value(seen));
  }

  void hold_lock() {
    const int holder = static_cast<int>(dice_.below(4));
    record(Kind::acquire, kNull, Status::ok, holder);
    if (strikes(Slip::intruder)) {
      record(Kind::acquire, kNull, Status::ok, holder + 1);
      record(Kind::release, kNull, Status::ok, holder + 1);
    }
    if (dice_.chance(20)) record(Kind::acquire, kNull, dice_.chance(20) ? Status::unknown : Status::fail, 5);
    record(Kind::release, kNull, Status::ok, holder);
  }

  const PlantedSlip& planted_;
  oracle::Dice dice_;
  HistoryBuilder builder_;
  std::size_t due_;
  bool struck_ = false;
  OpId culprit_ = kNoOp;
  std::deque<std::pair<int, bool>> held_;  // a value, and whether it should not be there
  int last_ = 0, sum_ = 0;
  std::vector<int> old_sums_;
};

class PlantedSlips : public testing::TestWithParam<PlantedSlip> {};

TEST_P(PlantedSlips, GetTheirNameAndTheBlame) {
  const PlantedSlip& planted = GetParam();
  // The read that first shows an extra addition is blamed, not the addition.
  const bool any_read = planted.object == Object::counter && (planted.slip == Slip::doubled || planted.slip == Slip::dirty);
  int violated = 0, named = 0, blamed = 0;
  std::string misses;
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    SlippingRun run(planted, seed, 120);
    const OpId culprit = run.culprit();
    const History history = std::move(run).history();
    const Verdict verdict = check(history, kLinearizable);
    if (!verdict.counterexample) continue;
    const Counterexample& found = *verdict.counterexample;
    ASSERT_LE(found.shown.size(), kShownOperationsMax);
    ASSERT_EQ(found.degraded.find("a bug"), std::string::npos) << found.degraded;
    const bool right = any_read ? std::ranges::binary_search(found.shown, culprit) : found.blamed == culprit;
    ++violated;
    named += found.anomaly == planted.anomaly ? 1 : 0;
    blamed += right ? 1 : 0;
    if (!right || found.anomaly != planted.anomaly) {
      misses += "\nseed " + std::to_string(seed) + ", planted " + std::to_string(index(culprit)) + ", blamed " +
                std::to_string(index(found.blamed)) + ", " + name_of(found) + ": " + found.explanation;
    }
  }
  ASSERT_GE(violated, 20);
  EXPECT_GE(100 * named, 95 * violated) << misses;
  // If two equal values stand next to each other, no history shows which of them is at fault.
  const bool ambiguous = planted.values > 0 && planted.object != Object::counter;
  EXPECT_GE(100 * blamed, (ambiguous ? 80 : 95) * violated) << misses;
}

INSTANTIATE_TEST_SUITE_P(InObjects, PlantedSlips,
                         testing::Values(PlantedSlip{"queue_lost", Object::queue, Slip::lost, Anomaly::lost_write},
                                         PlantedSlip{"queue_doubled", Object::queue, Slip::doubled, Anomaly::double_success},
                                         PlantedSlip{"queue_dirty", Object::queue, Slip::dirty, Anomaly::aborted_read},
                                         PlantedSlip{"queue_overtaken", Object::queue, Slip::out_of_turn, Anomaly::order_violation},
                                         PlantedSlip{"queue_empty", Object::queue, Slip::stale, Anomaly::stale_read},
                                         PlantedSlip{"repeating_queue_lost", Object::queue, Slip::lost, Anomaly::lost_write, 20},
                                         PlantedSlip{"repeating_queue_doubled", Object::queue, Slip::doubled, Anomaly::double_success, 20},
                                         PlantedSlip{"repeating_queue_dirty", Object::queue, Slip::dirty, Anomaly::aborted_read, 20},
                                         PlantedSlip{"repeating_queue_overtaken", Object::queue, Slip::out_of_turn,
                                                     Anomaly::order_violation, 20},
                                         PlantedSlip{"stack_lost", Object::stack, Slip::lost, Anomaly::lost_write},
                                         PlantedSlip{"stack_doubled", Object::stack, Slip::doubled, Anomaly::double_success},
                                         PlantedSlip{"stack_from_below", Object::stack, Slip::out_of_turn, Anomaly::order_violation},
                                         PlantedSlip{"repeating_stack_lost", Object::stack, Slip::lost, Anomaly::lost_write, 20},
                                         PlantedSlip{"repeating_stack_doubled", Object::stack, Slip::doubled, Anomaly::double_success, 20},
                                         PlantedSlip{"counter_lost", Object::counter, Slip::lost, Anomaly::lost_write, 20},
                                         PlantedSlip{"counter_doubled", Object::counter, Slip::doubled, Anomaly::duplicate_elements, 20},
                                         PlantedSlip{"counter_dirty", Object::counter, Slip::dirty, Anomaly::aborted_read, 20},
                                         PlantedSlip{"counter_stale", Object::counter, Slip::stale, Anomaly::stale_read, 20},
                                         PlantedSlip{"mutex_held_twice", Object::mutex, Slip::intruder, Anomaly::double_success}),
                         [](const auto& planted) { return planted.param.name; });

TEST(StoriesOfObjects, NameTheValuesThatKeptAQueueFromBeingEmpty) {
  const History history = history_of(
      "# object: queue\n"
      "P1: E(q)1       E(q)2\n"
      "P2:                   Q(q)1       Q(q)2\n"
      "P3:       Q(q)null---------------");
  EXPECT_EQ(explained(history, kLinearizable).explanation,
            "P3 found the queue empty, but throughout that call the queue contained at least one of the values 1 and 2.");
}

TEST(StoriesOfObjects, NameTheValueAtTheBottomOfAStack) {
  const History history = native(R"({"clio":1,"object":"stack"}
{"process":0,"op":"push","value":1,"call":0,"return":1}
{"process":1,"op":"push","value":2,"call":2,"return":5}
{"process":2,"op":"push","value":3,"call":4,"return":9}
{"process":0,"op":"pop","value":1,"call":6,"return":11}
{"process":1,"op":"pop","value":2,"call":10,"return":13}
{"process":2,"op":"pop","value":3,"call":12,"return":15})");
  const std::string told = explained(history, kLinearizable).explanation;
  EXPECT_EQ(told,
            "Process 0 popped 1 (line 5) before 3 was popped (line 7). But 1 had to be popped last: it was pushed first, and the stack was "
            "never empty in between.");
}

TEST(StoriesOfObjects, GuessOnlyWhatGivesTheSum) {
  EXPECT_EQ(explained(history_of("# object: counter\nP1: A(c)3\nP2: R(c)4"), kLinearizable).explanation,
            "P2 read 4 (line 3), but the counter must have been between 0 and 3.");
  EXPECT_EQ(explained(history_of("# object: counter\nP1: A(c)3\nP2: R(c)6\nP3: A(c)2"), kLinearizable).anomaly,
            Anomaly::duplicate_elements);
}

TEST(StoriesOfObjects, CallAnOldSumStaleAlsoIfTheCounterFalls) {
  const History history = history_of("# object: counter\nP1: A(c)5 A(c)-1 A(c)2 A(c)2 R(c)4 R(c)8");
  EXPECT_EQ(explained(history, kLinearizable).anomaly, Anomaly::stale_read);
}

TEST(StoriesOfObjects, CountWhereALockWasReleasedInBetween) {
  const History history = native(R"({"clio":1,"object":"mutex"}
{"process":0,"op":"acquire","call":0,"return":2}
{"process":0,"op":"acquire","call":3,"return":11}
{"process":0,"op":"release","call":11,"return":19}
{"process":0,"op":"acquire","call":20,"return":27})");
  EXPECT_EQ(explained(history, kLinearizable).explanation,
            "Process 0 acquired the lock (line 5) once too often: it had acquired the lock twice before, and released it only once.");
}

TEST(StoriesOfObjects, AreFoundWhereTheClockUncertaintyReachesTheEndOfTime) {
  for (const Object object : {Object::queue, Object::stack}) {
    const bool queue = object == Object::queue;
    HistoryBuilder builder(Header{.object = object, .clock_uncertainty = 5});
    builder.set_timed(true);
    const KeyId key = builder.key("x");
    builder.add(
        {.kind = queue ? Kind::enqueue : Kind::push, .process = builder.process(0), .key = key, .value = builder.value(1), .response = 1});
    builder.add({.kind = queue ? Kind::dequeue : Kind::pop, .process = builder.process(1), .key = key, .call = 10, .response = kNever - 2});
    const Verdict verdict = check(std::move(builder).build().value(), kLinearizable);
    EXPECT_EQ(verdict.counterexample.value_or(Counterexample{}).anomaly, Anomaly::lost_write) << name_of(object);
  }
}

TEST(StoriesOfObjects, AValueThatMayStillBeInsideIsNotCalledLost) {
  const auto anomaly = [](const char* text) { return explained(test::history_of(text), kLinearizable).anomaly; };
  EXPECT_EQ(anomaly("A: enq(1) enq(2) deq(2)"), Anomaly::order_violation);
  EXPECT_EQ(anomaly("A: enq(1) enq(2) enq(3) deq(3) deq(2)"), Anomaly::order_violation);
  EXPECT_EQ(anomaly("A: push(1) push(2) push(3) pop(2) pop(1)"), Anomaly::order_violation);
  EXPECT_EQ(anomaly("A: enq(1) enq(2) deq(2) deq()null"), Anomaly::lost_write);
}

TEST(StoriesOfObjects, ADivergenceOfListsNamesOrdersThatContradictEachOther) {
  const auto explanation = [](const std::string& rows) {
    return explained(test::history_of("# object: list\n# untimed\n" + rows), kCausalConvergent).explanation;
  };
  EXPECT_EQ(explanation("a: A(l)1 A(l)2 R(l)[1,2,3,4]\nb: A(l)3 A(l)4 R(l)[3,4,1,2]"),
            "a found 1 before 4, but b found 4 before 1. No single order of the appends allows both.");
  EXPECT_EQ(explanation("a: A(l)1\nb: A(l)2\nc: A(l)3\nd: R(l)[1,2]\ne: R(l)[2,3]\nf: R(l)[3,1]"),
            "e found 2 before 3 (line 7), f found 3 before 1 (line 8) and d found 1 before 2 (line 6). No single order of the appends "
            "allows all of these.");
  EXPECT_EQ(explanation("a: A(x)1 A(y)2\nb: A(y)3 A(x)4\nc: R(x)[4,1]\nd: R(y)[2,3]"),
            "d found 2 before 3 in y, b's append of 3 to y came before b's append of 4 to x, c found 4 before 1 in x and a's append of 1 "
            "to x came before a's append of 2 to y. No single order of the appends allows all of these.");
}

/// A story claims a fault that is certain. So a teller that is shown a correct history must find none.
TEST(StoriesOfObjects, AreToldOnlyOfViolations) {
  oracle::Dice dice(37);
  for (const Object object : {Object::queue, Object::stack, Object::counter, Object::mutex}) {
    int told = 0;
    for (int i = 0; i < 1500; ++i) {
      const oracle::Plan plan = oracle::random_plan(dice, {.object = object, .steps_min = 3, .steps_max = 9});
      const History history = oracle::history_of(plan);
      const oracle::Reference reference(history);
      const std::vector<OpId> all = participants_of(history);
      for (const Model* model : {&kLinearizable, &kCache}) {
        Budget budget{Limits{}};
        const std::optional<Story> story =
            reference.applies(*model) ? story_of_object(history, *model, all, Words(history, all), budget) : std::nullopt;
        if (!story) continue;
        ++told;
        ASSERT_FALSE(reference.satisfies(*model)) << model->id << ": " << story->explanation << "\n" << show(plan);
      }
    }
    EXPECT_GT(told, 100) << name_of(object);
  }
}

}  // namespace
}  // namespace clio::test
