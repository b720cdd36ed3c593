#include "src/apps/cli/output/work_progress.hpp"

#include <gtest/gtest.h>

namespace clio {
namespace {

TEST(WorkProgress, TellsWhatIsLeftByTheRunsOrByTheBudget) {
  EXPECT_EQ(runs_text(48, 120, 400), "120 of 400 runs, 2.5 per second, 112 s left");
  EXPECT_EQ(runs_text(100, 7, 0, 300), "7 runs, 0.07 per second, 200 s left");
  EXPECT_EQ(runs_text(60, 1, 31), "1 of 31 runs, 0.02 per second, 30 min left");
  EXPECT_EQ(runs_text(2, 400, 400), "400 of 400 runs, 200 per second");
}

}  // namespace
}  // namespace clio
