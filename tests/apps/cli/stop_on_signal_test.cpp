// Ctrl-C ends what is being decided; what is known stays.
#include "src/simulator/runtime/stop_on_signal.hpp"

#include <gtest/gtest.h>

#include <csignal>

#include "checker/check.hpp"

namespace clio {
namespace {

TEST(StopOnSignal, EndsDecisionsOnceItIsAsked) {
  Limits limits;
  {
    const StopOnSignal stop;
    limits.interrupted = &StopOnSignal::asked();
    EXPECT_FALSE(Budget(limits).spent_now());
    std::raise(SIGINT);
    Budget budget(limits);
    EXPECT_TRUE(budget.spent_now());
    EXPECT_NE(budget.reason().find("interrupted"), std::string::npos) << budget.reason();
  }
  const StopOnSignal again;
  EXPECT_FALSE(StopOnSignal::asked().load());
}

TEST(StopOnSignal, WithinAnotherNeitherForgetsASignalNorStopsCatchingThem) {
  {
    const StopOnSignal outer;
    {
      const StopOnSignal inner;
    }
    (void)std::raise(SIGTERM);
    const StopOnSignal inner;
    EXPECT_EQ(StopOnSignal::number().load(), SIGTERM);
  }
  const StopOnSignal again;
  EXPECT_FALSE(StopOnSignal::asked().load());
}

}  // namespace
}  // namespace clio
