#include "checker/support/work_clock.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <thread>

#include "checker/limits.hpp"
#include "checker/support/assert.hpp"
#include "checker/support/first_false.hpp"

namespace clio {
namespace {

using std::chrono::hours;

TEST(WorkClock, CountsTheSlowestOfTheThreadsThatItWaitsFor) {
  const WorkClock::time_point start = WorkClock::now();
  std::jthread([] { WorkClock::advance_to(WorkClock::now() + hours(100)); }).join();
  EXPECT_LT(WorkClock::now() - start, hours(1)) << "other checks in the process do not count";
  (void)first_false(4, 4, [&](std::size_t) {
    EXPECT_GE(WorkClock::now(), start);
    WorkClock::advance_to(start + hours(2));
    return true;
  });
  EXPECT_GE(WorkClock::now() - start, hours(2));
  EXPECT_LT(WorkClock::now() - start, hours(3));
}

TEST(WorkClock, MeasuresEveryLimitExceptATimeout) {
  Limits timeout;
  timeout.set_timeout(hours(3));
  Budget by_default({.time = hours(1)}), by_timeout(timeout), extra(timeout.at_most(hours(1)));
  WorkClock::advance_to(WorkClock::now() + hours(4));
  EXPECT_TRUE(by_default.spent_now());
  EXPECT_FALSE(by_timeout.spent_now());
  EXPECT_TRUE(extra.spent_now());
}

TEST(WorkClock, DoesNotLetExtraWorkOutlastATimeout) {
  Limits timeout;
  timeout.set_timeout(hours(3));
  Limits extra = timeout.at_most(hours(1));
  ASSERT_TRUE(extra.deadline.has_value());
  EXPECT_FALSE(Budget(extra).spent_now());
  *extra.deadline -= hours(3);
  EXPECT_TRUE(Budget(extra).spent_now());
}

TEST(Assertions, ThrowOnlyOnRequest) {
  {
    const ThrowingAssertions throwing;
    EXPECT_THROW(CLIO_ASSERT(false), BrokenAssumption);
  }
  EXPECT_DEATH(CLIO_ASSERT(false), "internal error: false does not hold");
}

}  // namespace
}  // namespace clio
