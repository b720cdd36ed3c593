// Linearizable and regular on histories whose clock is so coarse that most operations of a process touch.

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <string>

#include "checker/check.hpp"
#include "tests/oracle/agreement.hpp"
#include "tests/oracle/bounds.hpp"
#include "tests/oracle/random_history.hpp"
#include "tests/oracle/reference_asynchronous.hpp"

namespace clio::oracle {
namespace {

Plan with_a_coarse_clock(Plan plan, Time tick) {
  std::ranges::stable_sort(plan.steps, [](const Step& a, const Step& b) { return a.call < b.call; });
  for (Step& step : plan.steps) step.call /= tick, step.response /= tick;
  return plan;
}

TEST(OwnOrder, IsKeptAsDefined) {
  for (const Object object : {Object::register_, Object::counter, Object::set, Object::list, Object::queue, Object::stack, Object::mutex}) {
    Comparisons comparisons({.paths = 1, .evidence = 5});
    Dice dice(seed_of_share(0x0DE));
    for (std::uint64_t left = random_count(300, 10'000); left > 0; --left) {
      const Plan plan = with_a_coarse_clock(random_plan(dice, {.object = object, .steps_max = 7}), static_cast<Time>(dice.between(4, 16)));
      if (!plan.timed) continue;
      comparisons.compare(plan);
      const History history = history_of(plan);
      if (const std::optional<bool> holds = asynchronous_verdict(history, kRegular)) {
        ASSERT_EQ(check(history, kRegular).answer, *holds ? Answer::satisfied : Answer::violated) << show(plan);
      }
      const History bounded = with_staleness(history_of(plan), static_cast<Time>(dice.between(1, 3)));
      if (const std::optional<bool> holds = asynchronous_verdict(bounded, kBoundedStaleness)) {
        ASSERT_EQ(check(bounded, kBoundedStaleness).answer, *holds ? Answer::satisfied : Answer::violated) << show(plan);
      }
    }
    EXPECT_EQ(comparisons.disagreements(), 0U) << name_of(object);
  }
}

/// Four clients take turns to write a new value to one register and to read it, a hundred times in each tick of the clock. The file lists
/// one client after the other, so its order does not help.
Plan busy_register(int pairs) {
  Plan plan{.timed = true};
  for (int i = 0; i < pairs; ++i) {
    for (const Kind kind : {Kind::write, Kind::read})
      plan.steps.push_back({.kind = kind, .process = i % 4, .value = i + 1, .call = i / 50, .response = i / 50});
  }
  std::ranges::stable_sort(plan.steps, [](const Step& a, const Step& b) { return a.process < b.process; });
  return plan;
}

TEST(OwnOrder, ShowsAStaleReadWithinOneTickOfALongHistory) {
  Plan plan = busy_register(1'000);
  for (const Model* model : {&kLinearizable, &kRegular}) EXPECT_EQ(check(history_of(plan), *model).answer, Answer::satisfied);
  Step& read = *std::ranges::find_if(plan.steps, [](const Step& s) { return s.kind == Kind::read && s.value == 525; });
  read.value -= 4;  // what its process wrote before
  for (const Model* model : {&kLinearizable, &kRegular}) {
    const Verdict verdict = check(history_of(plan), *model);
    ASSERT_EQ(verdict.answer, Answer::violated) << model->id;
    EXPECT_EQ(verdict.counterexample->operations.size(), 3U);
    EXPECT_EQ(verdict.counterexample->degraded, "");
  }
}

/// A correct queue or stack, whose clients take random turns. The file lists one client after the other.
Plan busy_container(Dice& dice, Object object, int clients, int count, int per_tick) {
  Plan plan{.object = object, .timed = true};
  const bool is_queue = object == Object::queue;
  std::deque<int> inside;
  for (int i = 0; i < count; ++i) {
    Step step{.kind = is_queue ? Kind::enqueue : Kind::push,
              .process = static_cast<int>(dice.between(0, clients - 1)),
              .value = i + 1,
              .call = i / per_tick,
              .response = i / per_tick};
    if (dice.between(0, 1) == 0) {
      inside.push_back(i + 1);
    } else {
      step.kind = is_queue ? Kind::dequeue : Kind::pop;
      step.value = inside.empty() ? 0 : is_queue ? inside.front() : inside.back();
      if (!inside.empty()) is_queue ? inside.pop_front() : inside.pop_back();
    }
    plan.steps.push_back(step);
  }
  std::ranges::stable_sort(plan.steps, [](const Step& a, const Step& b) { return a.process < b.process; });
  return plan;
}

TEST(OwnOrder, OfALongQueueOrStackIsFoundInFewSteps) {
  Dice dice(1);
  for (const Object object : {Object::queue, Object::stack}) {
    for (int round = 0; round < 10; ++round) {
      const bool repeats = object == Object::queue && round % 2 == 0;  // then the search backtracks more
      Plan plan = busy_container(dice, object, 4, repeats ? 100 : 600, 16);
      for (Step& step : plan.steps) {
        if (repeats && step.value != 0) step.value = 1 + step.value % 5;
      }
      const History history = history_of(plan);
      EXPECT_EQ(check(history, kLinearizable, {.limits = {.search_steps = 200'000}}).answer, Answer::satisfied) << name_of(object) << round;
    }
  }
}

TEST(OwnOrder, OfAQueueOrStackIsJudgedAsDefined) {
  Comparisons comparisons({.paths = 1, .evidence = 5});
  Dice dice(seed_of_share(0xF1F0));
  for (std::uint64_t left = random_count(400, 20'000); left > 0; --left) {
    Plan plan = busy_container(dice, left % 2 == 0 ? Object::queue : Object::stack, 3, 7, 4);
    Step &a = plan.steps[dice.between(0, 6)], &b = plan.steps[dice.between(0, 6)];
    std::swap(a.kind, b.kind), std::swap(a.value, b.value);
    for (Step& step : plan.steps) {
      if (left % 3 == 0 && step.value != 0) step.value = 1 + step.value % 2;
      if (left % 5 == 0 && dice.between(0, 4) == 0) step.status = Status::unknown;
    }
    comparisons.compare(plan);
  }
  EXPECT_EQ(comparisons.disagreements(), 0U);
}

}  // namespace
}  // namespace clio::oracle
