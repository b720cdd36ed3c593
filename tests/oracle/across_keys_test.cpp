// Linearizability across keys, on histories whose operations touch.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checker/check.hpp"
#include "tests/oracle/bounds.hpp"
#include "tests/oracle/dice.hpp"
#include "tests/oracle/plan.hpp"
#include "tests/oracle/reference_evaluator.hpp"

namespace clio::oracle {
namespace {

/// Adds thousands of operations of another process and key.
Plan lengthened(Plan plan) {
  constexpr int kUnused = 7;
  for (Time time = 100; time < 4'200; time += 2)
    plan.steps.push_back({.process = kUnused, .key = kUnused, .call = time, .response = time + 1});
  return plan;
}

/// Each key is linearizable on its own, in an order that ignores the other key. Most operations touch at time 5.
Plan keys_in_separate_orders(Dice& dice) {
  Plan plan{.timed = true, .uncertainty = dice.chance(20) ? 1 : 0, .steps = {}};
  const int processes = static_cast<int>(dice.between(2, 3));
  for (int process = 0; process < processes; ++process) {
    const int first_key = static_cast<int>(dice.below(2));
    if (dice.chance(30)) plan.steps.push_back({.process = process, .key = first_key, .call = 0, .response = dice.between(1, 2)});
    plan.steps.push_back({.process = process, .key = first_key, .call = dice.between(2, 5), .response = 5});
    plan.steps.push_back({.process = process, .key = 1 - first_key, .call = 5, .response = dice.between(5, 8)});
  }
  std::vector<Step*> order;
  for (Step& step : plan.steps) order.push_back(&step);
  for (std::size_t i = 1; i < order.size(); ++i) std::swap(order[i], order[dice.below(i + 1)]);
  std::ranges::stable_partition(order, [](const Step* step) { return step->call == 0; });
  std::array<int, 2> held{};
  const bool repeats_values = dice.chance(50);
  int fresh = 0;
  for (Step* step : order) {
    int& value = held.at(static_cast<std::size_t>(step->key));
    step->kind = std::array{Kind::read, Kind::read, Kind::write, Kind::write, Kind::cas}.at(dice.below(5));
    if (step->kind == Kind::cas) step->expected = value;
    if (step->kind != Kind::read) value = repeats_values ? static_cast<int>(dice.between(1, 2)) : ++fresh;
    if (step->kind != Kind::read && dice.chance(10)) step->status = Status::unknown;
    step->value = value;
  }
  return plan;
}

void expect_true_evidence(const Verdict& verdict) {
  ASSERT_TRUE(verdict.counterexample.has_value());
  EXPECT_TRUE(verdict.counterexample->validated) << verdict.counterexample->degraded;
  EXPECT_FALSE(verdict.counterexample->disputed) << verdict.counterexample->degraded;
  EXPECT_NE(verdict.counterexample->explanation, "");
}

TEST(AcrossKeys, HistoriesOfAnyLengthAgreeWithTheReference) {
  Dice dice(seed_of_share(0xAC05));
  int violations = 0, found_without_search = 0;
  for (std::uint64_t left = random_count(1'500, 50'000); left > 0 && !HasFailure(); --left) {
    const Plan plan = keys_in_separate_orders(dice);
    SCOPED_TRACE(show(plan));
    const History history = history_of(plan);
    const bool holds = Reference(history).satisfies(kLinearizable);
    const Verdict searched = check(history, kLinearizable), forced = check(history_of(lengthened(plan)), kLinearizable);
    EXPECT_EQ(searched.answer, holds ? Answer::satisfied : Answer::violated);
    EXPECT_EQ(forced.answer, searched.answer);
    if (holds) continue;
    ++violations;
    expect_true_evidence(searched);
    expect_true_evidence(forced);
    found_without_search += forced.engine == "cycle across keys" ? 1 : 0;
  }
  RecordProperty("found", std::to_string(found_without_search) + " of " + std::to_string(violations));
  EXPECT_GT(violations, 50);
  EXPECT_GT(found_without_search, violations * 2 / 3)
      << "the others have reads with several sources, or need an order that only follows from another key";
}

/// Eight processes add to counters and read them, about a hundred times in each tick of the clock. The file lists them as they return.
TEST(AcrossKeys, ALongCorrectLogWithACoarseClockPasses) {
  Dice dice(seed_of_share(0xAC06));
  Plan plan{.object = Object::counter, .timed = true, .steps = {}};
  std::array<int, 3> sums{};
  std::array<std::optional<Step>, 8> running;
  for (Time moment = 0; moment < 10'000; ++moment) {
    const std::size_t process = dice.below(running.size());
    if (std::optional<Step>& step = running.at(process); step) {
      step->response = moment / 200;
      plan.steps.push_back(*std::exchange(step, std::nullopt));
    } else {
      const std::size_t key = dice.below(sums.size());
      step = {.process = static_cast<int>(process), .key = static_cast<int>(key), .value = sums.at(key), .call = moment / 200};
      if (dice.chance(50)) step->kind = Kind::add, step->value = 1, ++sums.at(key);
    }
  }
  for (const std::optional<Step>& step : running) {
    if (step) plan.steps.emplace_back(*step).response = 50;
  }
  EXPECT_EQ(check(history_of(plan), kLinearizable).answer, Answer::satisfied);
}

/// Like that log, but on registers whose values repeat, and listed process by process. Only the last, long search finds its order.
TEST(AcrossKeys, TheLastSearchUsesTheCallersLimit) {
  Dice dice(0xAC07);
  Plan plan{.object = Object::register_, .timed = true, .steps = {}};
  std::array<int, 8> values{};
  std::array<Time, 8> last{};
  for (Time moment = 0; moment < 4'000; ++moment) {
    const std::size_t process = dice.below(last.size()), key = dice.below(values.size());
    const bool writes = values.at(key) == 0 || dice.chance(50);
    if (writes) values.at(key) = 1 + static_cast<int>(dice.below(5));
    plan.steps.push_back({.process = static_cast<int>(process),
                          .key = static_cast<int>(key),
                          .value = values.at(key),
                          .call = last.at(process),
                          .response = moment / 20});
    plan.steps.back().kind = writes ? Kind::write : Kind::read;
    last.at(process) = moment / 20;
  }
  std::ranges::stable_sort(plan.steps, [](const Step& a, const Step& b) { return a.process < b.process; });
  CheckOptions options;
  options.limits.search_time = std::chrono::seconds(60);
  EXPECT_EQ(check(history_of(plan), kLinearizable, options).answer, Answer::satisfied);
}

/// Two processes each update a key, and then miss the other's update.
Plan missed_updates(Object object, Kind update) {
  return {.object = object,
          .timed = true,
          .steps = {{.kind = update, .process = 0, .key = 0, .value = 1, .call = 0, .response = 1},
                    {.process = 0, .key = 1, .call = 1, .response = 2},
                    {.kind = update, .process = 1, .key = 1, .value = 1, .call = 0, .response = 1},
                    {.process = 1, .key = 0, .call = 1, .response = 2}}};
}

TEST(AcrossKeys, ASmallCycleIsFoundOnEveryObject) {
  for (const auto& [object, update] : {std::pair(Object::counter, Kind::add), std::pair(Object::set, Kind::add),
                                       std::pair(Object::list, Kind::append), std::pair(Object::text, Kind::append)}) {
    SCOPED_TRACE(name_of(object));
    expect_true_evidence(check(history_of(missed_updates(object, update)), kLinearizable));
    expect_true_evidence(check(history_of(lengthened(missed_updates(object, update))), kLinearizable));
  }
}

TEST(AcrossKeys, AViolationOfSequentialIsReportedForLinearizableToo) {
  const History history = history_of(lengthened(missed_updates(Object::counter, Kind::add)));
  std::vector<Answer> reported;
  CheckOptions options;
  options.decided = [&](const Verdict& verdict) { reported.push_back(verdict.answer); };
  const std::vector<Verdict> verdicts = check(history, std::array{&kLinearizable, &kSequential}, options);
  EXPECT_EQ(reported, (std::vector{Answer::violated, Answer::violated}));
  expect_true_evidence(verdicts.front());
}

}  // namespace
}  // namespace clio::oracle
