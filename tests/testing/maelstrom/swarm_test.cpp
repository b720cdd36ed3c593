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

TEST(MaelstromSwarm, RefusesWhatItWouldIgnore) {
  EXPECT_THROW((void)swarm_typed_as({"--nemesis", "swarm", "--nemesis-interval", "2"}), UsageError);
  EXPECT_THROW((void)swarm_typed_as({"--nemesis", "swarm,loss=0.5"}), UsageError);
  EXPECT_THROW((void)swarm_typed_as({"--nemesis", "swarm,-disk"}), UsageError);
}

}  // namespace
}  // namespace clio::maelstrom
