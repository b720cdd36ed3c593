// Final reads of simulated runs are fair and reach every replica; the protocols that promise `eventual` keep it, and the others are caught.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "checker/history/final_reads.hpp"
#include "src/store/run/settling.hpp"
#include "src/testing/record/history_of_run.hpp"
#include "src/testing/record/settings.hpp"
#include "tests/store/judged_runs.hpp"

namespace clio::store {
namespace {

RunConfig run_with(std::initializer_list<std::pair<const char*, const char*>> settings) {
  RunConfig config;
  for (const auto& [name, value] : settings) EXPECT_EQ(setting_named(name)->set(config, value), std::nullopt) << name;
  return config;
}

bool promises_eventual(const RunConfig& config) {
  const Promise promise = promise_of(config);
  return std::ranges::contains(promise.keeps, "eventual");
}

History simulated_history(const RunConfig& config) { return history_of(simulate(config), config, header_of(config)); }

TEST(Convergence, FinalReadsCoverEveryKeyAtEveryReplica) {
  RunConfig config = run_with({{"protocol", "causal"}, {"nodes", "5"}, {"clients", "2"}, {"faults", "all"}});
  for (config.seed = 1; config.seed <= 20; ++config.seed) {
    const History history = simulated_history(config);
    const FinalReads found = final_reads(history);
    std::set<std::pair<KeyId, NodeId>> read;
    for (const OpId op : found.reads) read.emplace(history.key(op), history.node(op));
    EXPECT_EQ(read.size(), config.workload.keys * config.nodes) << config.seed;
    EXPECT_TRUE(found.early.empty()) << config.seed;
    EXPECT_EQ(history.header().time_unit.exponent, -6);
  }
}

TEST(Convergence, ExtraSessionsReadOnlyWhatTheOthersMissed) {
  EXPECT_EQ(simulated_history(run_with({{"protocol", "causal"}, {"clients", "3"}})).process_count(), 3u);
  EXPECT_EQ(simulated_history(run_with({{"protocol", "causal"}, {"clients", "2"}})).process_count(), 3u);
  EXPECT_EQ(simulated_history(run_with({{"protocol", "primary-backup"}, {"clients", "2"}})).process_count(), 2u)
      << "only the primary reads";
}

TEST(Convergence, ReadsBeforeTheStoreHasSettledAreNotFinal) {
  RunConfig config = run_with({{"protocol", "read-only-replicas"}, {"reads", "sticky"}, {"when", "pull"}, {"time-to-live", "1000000"}});
  EXPECT_TRUE(final_reads(simulated_history(config)).reads.empty());
  EXPECT_FALSE(promises_eventual(config));
  config.settle = settling_time(config);
  EXPECT_TRUE(promises_eventual(config));
  EXPECT_EQ(judging::complaint(judging::judged(config, 1, 20, {"eventual"})), "");
  config.workload.final_reads = false;
  EXPECT_FALSE(promises_eventual(config));
}

TEST(Convergence, LocalReadsConvergeUnderAllFaults) {
  for (const char* reads : {"sticky", "any"}) {
    for (const RunConfig& config :
         {run_with({{"protocol", "causal"}, {"reads", reads}, {"faults", "all"}}),
          run_with({{"protocol", "primary-backup"}, {"reads", reads}, {"faults", "all"}}),
          run_with({{"protocol", "async-primary-backup"}, {"wait-for", "2"}, {"reads", reads}, {"faults", "all"}})}) {
      EXPECT_TRUE(promises_eventual(config)) << options_of(config);
      EXPECT_EQ(judging::complaint(judging::judged(config, 1, 60, {"eventual"})), "") << options_of(config);
    }
  }
}

TEST(Convergence, ACausalReplicaGetsTimeToCatchUpAfterALongPartition) {
  RunConfig config =
      run_with({{"protocol", "causal"}, {"ops", "3000"}, {"think", "500"}, {"faults", "partition_every=100000,partition_for=3000000"}});
  EXPECT_FALSE(has_final_reads(config));
  config.settle = settling_time(config);
  EXPECT_EQ(judging::complaint(judging::judged(config, 1, 3, {"eventual"})), "");
}

TEST(Convergence, OnlyEventualCatchesAnUpdateThatIsNeverDelivered) {
  const RunConfig config = run_with({{"protocol", "causal"}, {"mutant", "never-delivers-one"}, {"faults", "all"}});
  const judging::Tally tally = judging::judged(config, 1, 30, promise_of(config).keeps);
  ASSERT_EQ(tally.violated.size(), 1u) << judging::complaint(tally);
  EXPECT_EQ(tally.violated.begin()->first, "eventual");
  EXPECT_GT(tally.violated.begin()->second, tally.runs / 2);
  EXPECT_EQ(tally.broken + tally.undecided, "");
}

TEST(Convergence, WritesInOrderOfArrivalDiverge) {
  const RunConfig config = run_with({{"protocol", "causal"}, {"concurrent", "arrival"}, {"faults", "all"}});
  EXPECT_FALSE(promises_eventual(config));
  EXPECT_NE(judging::first_caught(config, 60, "eventual"), 0u);
}

// An older write may win on a register, so the loss shows only where a key has no other write.
TEST(Convergence, AnAsynchronousFailoverLosesAcknowledgedWrites) {
  const RunConfig config = run_with({{"protocol", "async-primary-backup"}, {"reads", "primary"}, {"keys", "60"}, {"faults", "all"}});
  EXPECT_NE(judging::first_caught(config, 60, "eventual"), 0u);
}

}  // namespace
}  // namespace clio::store
