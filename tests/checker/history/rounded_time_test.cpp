#include "checker/wording/rounded_time.hpp"

#include <gtest/gtest.h>

namespace clio {
namespace {

const TimeUnit kMicroseconds{.exponent = -6};

TEST(RoundedTimes, HaveThreeDigits) {
  EXPECT_EQ(measured_time(12'809'301, kMicroseconds), "12.8 s");
  EXPECT_EQ(measured_time(999'999, kMicroseconds), "999 ms");
  EXPECT_EQ(measured_time(0, kMicroseconds), "0");
  EXPECT_EQ(measured_time(12'809'301, TimeUnit()), "12809301");
}

TEST(RoundedTimes, StillHoldAsBoundsWhenTypedAgain) {
  EXPECT_EQ(typable_time(12'809'301, kMicroseconds, Rounding::up), "12.9s");
  EXPECT_EQ(typable_time(999'001, kMicroseconds, Rounding::up), "1s");
  for (const Time length : {Time{1}, Time{1000}, Time{1001}, Time{2'284'664}, kNever - 1}) {
    const Time typed = time_of(duration_of(typable_time(length, kMicroseconds, Rounding::up)).value(), kMicroseconds).value();
    EXPECT_GE(typed, length);
    EXPECT_LE(typed - length, length / 100);
  }
}

}  // namespace
}  // namespace clio
