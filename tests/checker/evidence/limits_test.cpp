// Validating and explaining end when the budget is spent, and then claim nothing. All decisions share the ceiling of the process.
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <vector>

#include "checker/budget/limit_reached.hpp"
#include "checker/check.hpp"
#include "checker/explain/object_story.hpp"
#include "checker/validate/validate.hpp"
#include "tests/checker/evidence/brute.hpp"

namespace clio::test {
namespace {

constexpr std::size_t kMebibyte = std::size_t{1} << 20;
const std::atomic<bool> kInterrupted{true};

/// Concurrent additions to a counter, and a read that no choice among them explains.
History unexplained_sum(int additions) {
  HistoryBuilder builder;
  builder.header().object = Object::counter;
  for (int p = 0; p < additions; ++p)
    builder.add({.kind = Kind::add, .process = builder.process(p), .key = builder.key("c"), .value = builder.value(2 << p)});
  builder.add({.kind = Kind::read, .process = builder.process(99), .key = builder.key("c"), .value = builder.value((1 << additions) + 1)});
  return std::move(builder).build().value();
}

/// One process writes 0 and 1 in turns, and reads each value back.
History alternating_values(int writes) {
  HistoryBuilder builder;
  for (int i = 0; i < writes; ++i) {
    for (const Kind kind : {Kind::write, Kind::read})
      builder.add({.kind = kind, .process = builder.process(0), .key = builder.key("x"), .value = builder.value(i % 2)});
  }
  return std::move(builder).build().value();
}

TEST(ValidatingACore, ConfirmsNothingOnceItIsInterrupted) {
  const History history = unexplained_sum(3);
  Budget unlimited({}), interrupted({.interrupted = &kInterrupted});
  EXPECT_EQ(validate_counterexample(history, kSequential, participants_of(history), 1000, &unlimited), Confirmation::confirmed);
  EXPECT_EQ(validate_counterexample(history, kSequential, participants_of(history), 1000, &interrupted), Confirmation::too_large);
  const Counterexample found = explained(history, kSequential, {.interrupted = &kInterrupted});
  EXPECT_FALSE(found.validated);
  EXPECT_TRUE(found.degraded.ends_with("not validated: interrupted")) << found.degraded;
}

TEST(ValidatingACore, KeepsItsStatesWithinTheMemoryLimit) {
  const History history = unexplained_sum(16);
  Budget budget({.memory_bytes = kMebibyte});
  EXPECT_EQ(validate_counterexample(history, kSequential, participants_of(history), 2'000'000, &budget), Confirmation::too_large);
  EXPECT_TRUE(budget.out_of_memory());
  EXPECT_EQ(budget.memory_left(), kMebibyte);
}

TEST(ValidatingACore, DoesNotBeginOnMoreChoicesOfSourcesThanItHasSteps) {
  const History history = alternating_values(30);
  EXPECT_EQ(validate_counterexample(history, kReadYourWrites, participants_of(history), std::uint64_t{1} << 50), Confirmation::too_large);
}

TEST(ValidatingAWitness, IsUndecidedOnceItIsInterrupted) {
  const History history = alternating_values(2);
  for (const Model* model : {&kCausalConvergent, &kReadAtomic, &kPrefix}) {
    const std::vector<OpId> witness = check(history, *model).witness;
    Budget interrupted({.interrupted = &kInterrupted});
    const WitnessCheck checked = check_witness(history, *model, witness, {}, 1, &interrupted);
    EXPECT_EQ(checked.wrong, "") << model->id;
    EXPECT_EQ(checked.undecided, "interrupted") << model->id;
  }
}

TEST(TellingAStory, EndsOnceItIsInterrupted) {
  const History history = unexplained_sum(3);
  const std::vector<OpId> all = participants_of(history);
  Budget interrupted({.interrupted = &kInterrupted});
  EXPECT_THROW((void)story_of_object(history, kSequential, all, Words(history, all), interrupted), LimitReached);
}

MemoryUse nearly_full() { return {.used = 90 * kMebibyte, .ceiling = 100 * kMebibyte}; }

TEST(CeilingOfTheProcess, EndsADecisionBeforeItsTablePassesIt) {
  Budget budget({.gauge = nearly_full});
  budget.hold(5 * kMebibyte);
  EXPECT_FALSE(budget.spent_now());
  budget.hold(20 * kMebibyte);
  EXPECT_TRUE(budget.spent());
  EXPECT_EQ(budget.reason(), "the memory limit of 100 MiB for the whole process was reached");
}

TEST(CeilingOfTheProcess, YieldsToAHigherMemoryLimit) {
  Budget budget({.memory_bytes = 200 * kMebibyte, .gauge = nearly_full});
  budget.hold(20 * kMebibyte);
  EXPECT_FALSE(budget.spent_now());
}

TEST(CeilingOfTheProcess, EndsASearchWhoseGrowthNobodyAccounts) {
  const MemoryGauge growing = [] {
    static std::atomic<std::size_t> used{100 * kMebibyte};
    return MemoryUse{.used = used += kMebibyte, .ceiling = 100 * kMebibyte};
  };
  const Verdict verdict = check(unexplained_sum(28), kSequential, {.limits = {.gauge = growing}});
  EXPECT_EQ(verdict.answer, Answer::unknown);
  EXPECT_EQ(verdict.reason, "the memory limit of 100 MiB for the whole process was reached");
  EXPECT_EQ(verdict.limit.value_or(SpentLimit()).kind, SpentLimit::Kind::process_memory);
}

TEST(UnknownVerdicts, NameTheLimitThatWasReached) {
  const History history = unexplained_sum(28);
  const auto limit_of = [&](const Limits& limits) {
    const std::optional<SpentLimit> limit = check(history, kSequential, {.limits = limits}).limit;
    return limit ? std::optional(std::tuple(limit->kind, limit->time.count(), limit->memory_bytes)) : std::nullopt;
  };
  const std::atomic<bool> interrupted{true};
  EXPECT_EQ(limit_of({.time = std::chrono::nanoseconds(5)}), std::tuple(SpentLimit::Kind::time, 5, 0U));
  EXPECT_EQ(limit_of({.search_time = std::chrono::nanoseconds(7)}), std::tuple(SpentLimit::Kind::time, 7, 0U));
  EXPECT_EQ(limit_of({.memory_bytes = 4096}), std::tuple(SpentLimit::Kind::memory, 0, 4096U));
  EXPECT_EQ(limit_of({.interrupted = &interrupted}), std::tuple(SpentLimit::Kind::interrupt, 0, 0U));
}

TEST(ModelsSideBySide, EachGetTheWholeMemoryLimitIfTheirShareIsTooSmall) {
  const History history = unexplained_sum(10);
  const std::vector<const Model*> models{&kCache, &kSequential};
  const auto answer = [&](std::size_t bytes, unsigned jobs) {
    const CheckOptions options{.limits = {.memory_bytes = bytes, .jobs = jobs}, .explain = false, .ahead_after = std::chrono::seconds(0)};
    return check(history, models, options).front().answer;
  };
  std::size_t least = 1024;
  while (answer(least, 1) == Answer::unknown) least *= 2;
  ASSERT_GT(least, 1024u);
  EXPECT_EQ(answer(least, 2), Answer::violated);
}

}  // namespace
}  // namespace clio::test
