#include "checker/history/duration.hpp"

#include <gtest/gtest.h>

namespace clio {
namespace {

constexpr TimeUnit kCountsNanoseconds{.exponent = -9}, kCountsMilliseconds{.exponent = -3};

Time steps_in(std::string_view text, const TimeUnit& unit, Rounding rounding = Rounding::down) {
  return time_of(duration_of(text).value(), unit, rounding).value();
}

TEST(Duration, EveryUnitHasItsLength) {
  EXPECT_EQ(steps_in("7ns", kCountsNanoseconds), 7);
  EXPECT_EQ(steps_in("7us", kCountsNanoseconds), 7'000);
  EXPECT_EQ(steps_in("7µs", kCountsNanoseconds), 7'000);
  EXPECT_EQ(steps_in("1.5 ms", kCountsNanoseconds), 1'500'000);
  EXPECT_EQ(steps_in(".25s", kCountsMilliseconds), 250);
  EXPECT_EQ(steps_in("1.5m", kCountsMilliseconds), 90'000);
  EXPECT_EQ(steps_in("2min", kCountsMilliseconds), 120'000);
  EXPECT_EQ(steps_in("0.5h", kCountsMilliseconds), 1'800'000);
}

TEST(Duration, APlainNumberIsInTheNumbersOfTheFile) {
  EXPECT_EQ(steps_in("250", {}), 250);
  EXPECT_EQ(steps_in("250", kCountsNanoseconds), 250);
  EXPECT_EQ(steps_in("0.5", {.exponent = std::nullopt, .decimals = 3}), 500);
}

TEST(Duration, WhatIsFinerThanAStepIsRoundedAsAsked) {
  EXPECT_EQ(steps_in("1001us", kCountsMilliseconds), 1);
  EXPECT_EQ(steps_in("1001us", kCountsMilliseconds, Rounding::up), 2);
  EXPECT_EQ(steps_in("1000us", kCountsMilliseconds, Rounding::up), 1);
  EXPECT_EQ(steps_in("1ns", kCountsMilliseconds, Rounding::up), 1);
}

TEST(Duration, WhatIsTooLongBecomesTheLongestTime) { EXPECT_EQ(steps_in("9999999999h", kCountsNanoseconds), kNever - 1); }

TEST(Duration, AUnitNeedsAHistoryThatKnowsItsOwn) { EXPECT_FALSE(time_of(duration_of("500ms").value(), {})); }

TEST(Duration, WhatIsNoDurationIsRefused) {
  for (const char* text : {"", ".", "ms", "-1", "1.2.3", "1e3", "5 ", "5  ms", "5 days", "5MS", "99999999999999999999"}) {
    EXPECT_FALSE(duration_of(text)) << text;
  }
}

TEST(Duration, ItsTextReadsBackAsTheSameTime) {
  EXPECT_EQ(duration_text(1'250'000, kCountsNanoseconds), "1.25ms");
  EXPECT_EQ(duration_text(90'000, kCountsMilliseconds), "90s");
  EXPECT_EQ(duration_text(50, {.exponent = std::nullopt, .decimals = 2}), "0.5");
  for (const TimeUnit& unit : {TimeUnit{}, kCountsNanoseconds, TimeUnit{.exponent = -4, .decimals = 1}, TimeUnit{.exponent = -12},
                               TimeUnit{.exponent = 0}, TimeUnit{.exponent = std::nullopt, .decimals = 9}}) {
    for (const Time time : {Time{0}, Time{1}, Time{999}, Time{1'000}, Time{123'456'789'012}, kNever - 1}) {
      EXPECT_EQ(steps_in(duration_text(time, unit), unit), time) << duration_text(time, unit);
    }
  }
}

}  // namespace
}  // namespace clio
