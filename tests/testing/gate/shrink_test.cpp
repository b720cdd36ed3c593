// Failing runs are made small, and what is left fails in the same way, with nothing in it that could be left out.
#include <gtest/gtest.h>

#include "checker/check.hpp"
#include "src/testing/record/history_of_run.hpp"
#include "src/testing/record/scenario_file.hpp"
#include "src/testing/record/settings.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "tests/testing/gate/shrunk_store.hpp"

namespace clio::gate {
namespace {

using store::RunConfig, store::RunResult;

bool stale(const RunConfig& config, const RunResult& run) {
  return check(history_of(run, config, header_of(config)), kLinearizable, {.limits = {}, .explain = false}).answer == Answer::violated;
}

RunConfig failing() {
  RunConfig config = default_config(*store::protocol_named("async-primary-backup"));
  config.faults = *run::faults_named("all");
  config.stop_when_broken = false;
  for (config.seed = 1; !stale(config, simulate(config)); ++config.seed) {
  }
  return config;
}

TEST(GateShrinking, LeavesASmallRunThatFailsAlike) {
  const RunConfig config = failing();
  const run::Shrunk shrunk = shrunk_store(config, kLinearizable);
  EXPECT_EQ(shrunk.unfinished, "");
  EXPECT_EQ(shrunk.whole.plan->size(), config.workload.operations);
  EXPECT_LE(shrunk.smallest.plan->size(), 6u) << "a stale read needs a write and a read, and what brings them about";
  EXPECT_EQ(shrunk.smallest.seed, config.seed);
  const RunConfig smallest = with_scenario(config, shrunk.smallest);
  EXPECT_TRUE(stale(smallest, simulate(smallest)));
}

TEST(GateShrinking, LeavesNoOperationAndNoFaultThatCouldBeLeftOut) {
  const RunConfig smallest = with_scenario(failing(), shrunk_store(failing(), kLinearizable).smallest);
  for (std::size_t i = 0; i < smallest.plan->size(); ++i) {
    RunConfig without = smallest;
    without.plan->erase(without.plan->begin() + static_cast<std::ptrdiff_t>(i));
    EXPECT_FALSE(stale(without, simulate(without))) << i;
  }
  for (std::size_t i = 0; i < smallest.schedule->size(); ++i) {
    RunConfig without = smallest;
    without.schedule->erase(without.schedule->begin() + static_cast<std::ptrdiff_t>(i));
    EXPECT_FALSE(stale(without, simulate(without))) << text_of((*smallest.schedule)[i]);
  }
}

TEST(GateShrinking, SaysSoWhenItsTimeIsOver) {
  EXPECT_EQ(shrunk_store(failing(), kLinearizable, std::chrono::milliseconds(0)).unfinished, "shrinking reached its limit in real time");
}

/// The smallest run travels as a scenario.
TEST(GateShrinking, LeavesARunThatAScenarioHolds) {
  const RunConfig smallest = with_scenario(failing(), shrunk_store(failing(), kLinearizable).smallest);
  const Result<ScenarioFile, std::string> read = read_scenario(scenario_json(ScenarioFile{{.name = "smallest", .expect = {{"linearizable", false}}}, smallest}));
  ASSERT_TRUE(read.has_value()) << read.error();
  const auto history = [](const RunConfig& config) { return simulate(config).operations; };
  const auto before = history(smallest), after = history(read->config);
  ASSERT_EQ(before.size(), after.size());
  for (std::size_t i = 0; i < before.size(); ++i) {
    EXPECT_EQ(before[i].call, after[i].call);
    EXPECT_EQ(before[i].response, after[i].response);
    EXPECT_EQ(before[i].value, after[i].value);
  }
}

}  // namespace
}  // namespace clio::gate
