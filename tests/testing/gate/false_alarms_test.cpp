// Measures how often --base fails on two equivalent results, and that it catches real regressions. All random numbers are seeded.
#include <gtest/gtest.h>

#include <cmath>
#include <functional>
#include <numbers>
#include <random>

#include "src/testing/gate/base/significance.hpp"
#include "tests/testing/gate/made_result.hpp"

namespace clio::gate {
namespace {

/// How the figures of one seed vary between equivalent commits.
enum class Noise : std::uint8_t { small, large, outliers, two_values, by_start };

class EquivalentGates {
 public:
  EquivalentGates(Noise noise, std::uint64_t seeds, std::size_t cases) : noise_(noise), seeds_(seeds), cases_(cases) {}

  GateResult draw() {
    GateResult result{.seeds = {.from = 1, .count = seeds_}};
    for (std::size_t i = 0; i < cases_; ++i) result.cases.push_back(draw_case(std::to_string(i)));
    return result;
  }

 private:
  double uniform() { return (static_cast<double>(random_() >> 11) + 0.5) / std::exp2(53); }
  double normal() {
    const double radius = std::sqrt(-2 * std::log(uniform()));
    return radius * std::cos(2 * std::numbers::pi * uniform());
  }
  double factor() {
    switch (noise_) {
      case Noise::small: return std::exp(0.08 * normal());
      case Noise::large: return std::exp(0.7 * normal());
      case Noise::outliers: return uniform() < 0.01 ? 20 : std::exp(0.08 * normal());
      case Noise::two_values: return uniform() < 0.5 ? 1 : 20;
      case Noise::by_start: return of_start_ * std::exp(0.02 * normal());
    }
    return 1;
  }

  CaseResult draw_case(const std::string& name) {
    CaseResult one = blank_;
    one.name = one.subject = name;
    one.runs = one.grades[Grade::passed] = seeds_;
    one.seeds_per_start = noise_ == Noise::by_start ? 8 : 1;
    one.expect.keeps = {&kCausalConvergent};
    for (std::uint64_t seed = 1; seed <= seeds_; ++seed) {
      if (seed % one.seeds_per_start == 1) of_start_ = std::exp(0.5 * normal());
      const auto usual = static_cast<double>(1 + seed % 5);  // seeds differ more than commits
      const auto figure = [&](double size) { return static_cast<std::uint64_t>(size * usual * factor()); };
      const std::uint64_t unanswered = std::min<std::uint64_t>(figure(20), 900);
      const std::uint64_t messages = noise_ == Noise::two_values ? 4000 : figure(4000);  // a mean does not jump
      one.figures.push_back({seed, 1000, 1000 - unanswered, messages, {figure(500), figure(2000), figure(9000)}});
      double chance = 0.9;
      for (const char* model : {"linearizable", "sequential", "causal", "pram"}) {
        if (uniform() < (chance /= 3) && one.violated[model]++ == 0) one.first_violated[model] = seed;
      }
    }
    return one;
  }

  Noise noise_;
  std::uint64_t seeds_;
  std::size_t cases_;
  CaseResult blank_ = test::made_case();
  double of_start_ = 1;
  std::mt19937_64 random_{seeds_ * 100 + cases_};
};

int failing_gates(EquivalentGates gates, int count, const std::function<void(RunFigures&)>& change) {
  int failing = 0;
  for (int i = 0; i < count; ++i) {
    GateResult now = gates.draw();
    for (RunFigures& run : now.cases.front().figures) change(run);
    compare_to_base(now, gates.draw());
    failing += now.weakenings.empty() ? 0 : 1;
  }
  return failing;
}

class FalseAlarms : public testing::TestWithParam<Noise> {};

TEST_P(FalseAlarms, HappenInAtMostOneGateOfAThousand) {
  int failing = 0, all = 0;
  for (const auto& [seeds, cases, count] :
       {std::tuple{1U, 2U, 500}, {4U, 1U, 4000}, {4U, 10U, 500}, {8U, 1U, 2000}, {24U, 2U, 2000}, {120U, 1U, 300}}) {
    if (GetParam() == Noise::by_start && seeds == 24) continue;  // see the next test
    failing += failing_gates({GetParam(), seeds, cases}, count, [](RunFigures&) {});
    all += count;
  }
  RecordProperty("false_alarms", std::to_string(failing) + " of " + std::to_string(all));
  EXPECT_LE(failing, all / 1000);
}

INSTANTIATE_TEST_SUITE_P(Gate, FalseAlarms,
                         testing::Values(Noise::small, Noise::large, Noise::outliers, Noise::two_values, Noise::by_start));

TEST(FalseAlarmsOfThreeStarts, AreAFewPercentIfOnlyTheStartMatters) {
  const int failing = failing_gates({Noise::by_start, 24, 2}, 2000, [](RunFigures&) {});
  RecordProperty("false_alarms", std::to_string(failing) + " of 2000");
  EXPECT_LE(failing, 100);
}

TEST(Regressions, AreCaughtWith24Seeds) {
  const auto slower = [](RunFigures& run) {
    for (std::uint64_t& latency : run.latency_us) latency += latency / 2;
  };
  const auto less_available = [](RunFigures& run) { run.answered -= 50; };
  for (const std::size_t cases : {1U, 20U}) {
    EXPECT_EQ(failing_gates({Noise::small, 24, cases}, 100, slower), 100);
    EXPECT_EQ(failing_gates({Noise::small, 24, cases}, 100, less_available), 100);
  }
  EXPECT_GE(failing_gates({Noise::outliers, 24, 2}, 100, slower), 99);
}

TEST(Regressions, AreCaughtInRunsThatShareThreeStarts) {
  std::vector<Growth> growths;
  for (std::uint64_t run = 0; run < 24; ++run) growths.push_back({run / 8, 0.4 + 0.03 * static_cast<double>(run % 7)});
  EXPECT_TRUE(is_significant(growths, {.level = 1e-5}));
  for (Growth& growth : growths) growth.by += static_cast<double>(growth.start);
  EXPECT_FALSE(is_significant(growths, {.level = 1e-5})) << "the starts differ, so there are only three samples";
}

TEST(Significance, OfFrequenciesIsThatOfFishersTest) {
  // C(24, 12) / C(48, 12) = 3.88e-5
  EXPECT_TRUE(is_more_frequent({0, 24}, {12, 24}, 3.9e-5));
  EXPECT_FALSE(is_more_frequent({0, 24}, {12, 24}, 3.8e-5));
  EXPECT_TRUE(is_more_frequent({0, 24, 8}, {17, 24, 8}, 0.001));
  EXPECT_FALSE(is_more_frequent({0, 24, 8}, {16, 24, 8}, 0.001)) << "two starts may explain it";
  EXPECT_FALSE(is_more_frequent({0, 16, 8}, {16, 16, 8}, 0.001));
  EXPECT_FALSE(is_more_frequent({0, 0}, {24, 24}, 0.001));
  EXPECT_FALSE(is_more_frequent({20, 24}, {4, 24}, 0.5));
  EXPECT_TRUE(is_more_frequent({100'000, 1'000'000}, {105'000, 1'000'000}, 1e-6));
}

}  // namespace
}  // namespace clio::gate
