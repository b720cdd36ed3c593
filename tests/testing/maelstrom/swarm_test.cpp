#include "src/testing/maelstrom/swarm.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "src/support/text/usage_error.hpp"
#include "src/testing/maelstrom/command_line/request.hpp"
#include "src/testing/maelstrom/nemesis.hpp"
#include "src/testing/maelstrom/scenario_file.hpp"
#include "src/testing/maelstrom/workers.hpp"

namespace clio::maelstrom {
namespace {

maelstrom::Test swarm_typed_as(const std::vector<std::string>& words) { return cli::test_of(cli::Words(cli::Subcommand::test, words)); }

TEST(MaelstromSwarm, DrawsTheOptionsThatAreNotGiven) {
  const maelstrom::Test typed = swarm_typed_as({"--nemesis", "swarm,-kill", "--rate", "5"});
  std::set<Micros> latencies;
  std::set<Fault::Kind> kinds;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    const maelstrom::Test test = with_seed(typed, seed);
    EXPECT_EQ(test.rate, 5);
    EXPECT_EQ(Workers::refusal(test), std::nullopt);
    latencies.insert(test.latency);
    for (const Fault& fault : faults_of(test)) {
      kinds.insert(fault.kind);
      EXPECT_LE(fault.until, test.time_limit / 3 * 2);
    }
  }
  EXPECT_GT(latencies.size(), 10U);
  EXPECT_EQ(kinds.size(), nemeses().size() - 1);
  EXPECT_FALSE(kinds.contains(Fault::Kind::crash));
}

TEST(MaelstromSwarm, IsRepeatedByItsOptionsAndItsScenario) {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    const maelstrom::Test test = with_seed(swarm_typed_as({"--bin", "node", "--nemesis", "swarm,scale=300ms", "--rate", "5"}), seed);
    const maelstrom::Test again = swarm_typed_as(cli::options_of(test));
    EXPECT_EQ(std::tie(again.rate, again.latency, again.concurrency, again.time_limit),
              std::tie(test.rate, test.latency, test.concurrency, test.time_limit));
    Scenario scenario = test.as_scenario();
    scenario.plan.emplace(), scenario.schedule = faults_of(test);
    EXPECT_EQ(read_scenario(scenario_text(scenario, test), test).value().schedule, faults_of(again)) << seed;
  }
}

TEST(MaelstromSwarm, RunsEpisodesUnderOddSeedsIfAModelHasDependencies) {
  const auto has_them = [](std::uint64_t seed, const std::string& faults, const std::string& model) {
    return has_episodes(with_seed(swarm_typed_as({"--nemesis", faults, "--consistency-models", model}), seed));
  };
  for (const char* model : {"sequential", "cache", "pram", "causal", "monotonic-writes"}) EXPECT_TRUE(has_them(1, "swarm", model)) << model;
  for (const char* model : {"linearizable", "eventual"}) EXPECT_FALSE(has_them(1, "swarm", model)) << model;
  for (const char* faults : {"swarm,-episodes", "swarm,-partition", "partition"}) EXPECT_FALSE(has_them(1, faults, "causal")) << faults;
  EXPECT_FALSE(has_them(2, "swarm", "causal"));
}

TEST(MaelstromSwarm, EpisodesAreRepeatedByTheOptionsAndFitAScenarioFile) {
  const maelstrom::Test sticky = swarm_typed_as({"--nemesis", "swarm,-kill", "--consistency-models", "causal", "--time-limit", "3"});
  const maelstrom::Test moving = swarm_typed_as({"--nemesis", "swarm", "--consistency-models", "read-your-writes"});
  for (std::uint64_t seed = 1; seed <= 20; seed += 2) {
    for (const maelstrom::Test& typed : {sticky, moving}) {
      const maelstrom::Test test = with_episodes(with_seed(typed, seed));
      const Scenario& scenario = test.scenario.value();
      EXPECT_EQ(Workers::refusal(test), std::nullopt);
      EXPECT_TRUE(with_episodes(swarm_typed_as(cli::options_of(test))).scenario == scenario) << seed;
      EXPECT_TRUE(read_scenario(scenario_text(scenario, test), test).value() == scenario) << seed;
      const bool is_sticky = typed.consistency_models == sticky.consistency_models;
      EXPECT_EQ(std::ranges::none_of(*scenario.plan, [](const Call& call) { return call.node.has_value(); }), is_sticky);
      EXPECT_TRUE(!is_sticky || std::ranges::count(*scenario.schedule, Fault::Kind::crash, &Fault::kind) == 0);
    }
  }
}

TEST(MaelstromSwarm, RefusesWhatItWouldIgnore) {
  EXPECT_THROW((void)swarm_typed_as({"--nemesis", "swarm", "--nemesis-interval", "2"}), UsageError);
  EXPECT_THROW((void)swarm_typed_as({"--nemesis", "swarm,loss=0.5"}), UsageError);
  EXPECT_THROW((void)swarm_typed_as({"--nemesis", "swarm,-disk"}), UsageError);
}

}  // namespace
}  // namespace clio::maelstrom
