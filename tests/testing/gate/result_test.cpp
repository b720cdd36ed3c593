// Distributions against sorted values, the names of findings, and how a result counts for the exit status.

#include "src/testing/gate/results/result.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <limits>

#include "tests/testing/gate/made_result.hpp"

namespace clio::gate {
namespace {

constexpr std::int64_t kLargest = std::numeric_limits<std::int64_t>::max();

TEST(Distribution, OfNothingHasNoPercentiles) {
  const Distribution empty;
  EXPECT_EQ(empty.count(), 0u);
  EXPECT_EQ(empty.percentile(0.5), 0);
  EXPECT_TRUE(empty.buckets().empty());
}

TEST(Distribution, IsExactForSmallValues) {
  Distribution all;
  for (std::int64_t value = 1; value <= 10; ++value) all.add(value);
  EXPECT_EQ(all.percentile(0), 1);
  EXPECT_EQ(all.percentile(0.5), 5);
  EXPECT_EQ(all.percentile(0.51), 6);
  EXPECT_EQ(all.percentile(0.9), 9);
  EXPECT_EQ(all.percentile(1), 10);
}

TEST(Distribution, AnswersNoLessThanTheTruePercentileAndAtMostASixteenthMore) {
  std::vector<std::int64_t> values;
  Distribution all;
  std::uint64_t state = 7;
  for (int i = 0; i < 5000; ++i) {
    state = state * 6364136223846793005u + 1442695040888963407u;
    values.push_back(static_cast<std::int64_t>((state >> 33u) >> (state % 31)));
    all.add(values.back());
  }
  std::sort(values.begin(), values.end());
  for (int percent = 1; percent <= 100; ++percent) {
    const auto rank = static_cast<std::size_t>((values.size() * static_cast<std::size_t>(percent) + 99) / 100);
    const std::int64_t exact = values[rank - 1], told = all.percentile(percent / 100.0);
    EXPECT_GE(told, exact) << percent;
    EXPECT_LE(told - exact, exact / 16) << percent;
  }
}

TEST(Distribution, TakesAnyValue) {
  Distribution all;
  all.add(-5);
  all.add(kLargest);
  EXPECT_EQ(all.percentile(0.5), 0);
  EXPECT_EQ(all.percentile(1), kLargest);
}

TEST(Distribution, IsTheSameWhetherAddedTogetherOrApart) {
  Distribution first, second, together;
  for (std::int64_t value = 1; value < 1'000'000; value = value * 3 / 2 + 1) {
    (value % 2 == 0 ? first : second).add(value);
    together.add(value);
  }
  first.add(second);
  EXPECT_EQ(first, together);
}

TEST(Distribution, IsMadeAgainFromItsBuckets) {
  Distribution all, again;
  for (std::int64_t value = 0; value < 4'000'000; value += 1 + value / 40) all.add(value, 3);
  all.add(kLargest);
  all.add(5, 0);
  for (const auto& [upper, count] : all.buckets()) again.add(upper, count);
  EXPECT_EQ(again, all);
}

TEST(Findings, AreFoundByTheirNames) {
  for (int i = 0; i <= static_cast<int>(Grade::not_run); ++i) {
    const auto grade = static_cast<Grade>(i);
    EXPECT_FALSE(name_of(grade).empty());
    EXPECT_EQ(grade_named(name_of(grade)), grade);
  }
  EXPECT_FALSE(grade_named("fine"));
  EXPECT_FALSE(grade_named(""));
}

GateResult gate_of(const CaseResult& one) {
  GateResult result;
  result.cases = {test::made_case("other"), one};
  return result;
}

TEST(OutcomeOfAGate, HoldsOnlyWhereEverythingDoes) {
  EXPECT_EQ(exit_status_of(gate_of(test::made_case())), ExitStatus::holds);
  EXPECT_EQ(exit_status_of(GateResult{}), ExitStatus::unusable);
  EXPECT_EQ(exit_status_of(test::made_result()), ExitStatus::unusable);
}

TEST(OutcomeOfAGate, IsUndecidedWhereItWasInterrupted) {
  GateResult result = gate_of(test::made_case());
  result.interrupted = true;
  EXPECT_EQ(exit_status_of(result), ExitStatus::undecided);
}

TEST(OutcomeOfAGate, IsViolatedWhereSomethingBecameWeaker) {
  GateResult result = gate_of(test::made_case());
  result.weakenings = {"less"};
  EXPECT_EQ(exit_status_of(result), ExitStatus::violated);
  result.interrupted = true;
  EXPECT_EQ(exit_status_of(result), ExitStatus::violated);
}

struct Counted {
  Grade grade;
  ExitStatus outcome;
};
void PrintTo(const Counted& counted, std::ostream* out) { *out << name_of(counted.grade); }

class EachFinding : public testing::TestWithParam<Counted> {};

TEST_P(EachFinding, CountsForTheExitStatusAlsoWhereNoExpectationSpeaksOfIt) {
  CaseResult one = test::made_case();
  one.expect.available = one.expect.invariants = false;
  one.grades = {{Grade::passed, 99}, {GetParam().grade, 1}};
  EXPECT_EQ(exit_status_of(gate_of(one)), GetParam().outcome);
}

INSTANTIATE_TEST_SUITE_P(Gate, EachFinding,
                         testing::Values(Counted{Grade::violated, ExitStatus::violated}, Counted{Grade::invariant_broken, ExitStatus::violated},
                                         Counted{Grade::not_available, ExitStatus::violated}, Counted{Grade::not_the_same, ExitStatus::violated},
                                         Counted{Grade::undecided, ExitStatus::undecided}, Counted{Grade::nothing_done, ExitStatus::undecided},
                                         Counted{Grade::cut_short, ExitStatus::undecided}, Counted{Grade::not_run, ExitStatus::unusable}));

}  // namespace
}  // namespace clio::gate
