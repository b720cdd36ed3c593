#include "src/simulator/servers/faults_without_effect.hpp"

#include <gtest/gtest.h>

#include "src/simulator/servers/server_faults.hpp"
#include "src/simulator/servers/system_run.hpp"
#include "src/support/text/joined.hpp"
#include "src/testing/record/settings.hpp"

namespace clio::test {
namespace {

run::Scenario config_with_faults(const std::string& list) {
  run::Scenario config = default_system_config();
  config.faults = faults_of_servers(list, RuntimeKind::sim).value();
  return config;
}

std::string remarks_on(const std::string& list, bool has_data = true) {
  return joined(faults_without_effect(config_with_faults(list), has_data), "\n", &Warning::text);
}

TEST(FaultsWithoutEffect, AreNotClaimedOfAnOrdinaryRun) {
  for (const char* list : {"all", "all,replace,down_max=3", "all,pause_every=0", "crash,crash_for=1000"}) EXPECT_EQ(remarks_on(list), "");
  EXPECT_EQ(remarks_on("none", false), "");
}

TEST(FaultsWithoutEffect, AreNamedWithWhatToChange) {
  EXPECT_EQ(remarks_on("crash_for=1000"),
            "the parameters of the \"crash\" fault have no effect, because that fault is disabled; add it to the faults");
  EXPECT_TRUE(remarks_on("disk,pause").ends_with("add \"crash\" to the faults"));
  EXPECT_TRUE(remarks_on("crash,disk", false).starts_with("no server stores a file"));
}

TEST(PartitionsOfServers, AlwaysCutSomething) {
  for (std::size_t nodes = 2; nodes <= 5; ++nodes) {
    run::Scenario config = config_with_faults("partition");
    config.nodes = nodes;
    config.duration = 400 * store::kSecond;
    for (const run::Fault& fault : schedule_of_servers(config)) {
      run::Network network = network_of_servers(config);
      network.begin(fault);
      bool cuts = false;
      for (run::Endpoint from = 0; from < nodes; ++from) {
        for (run::Endpoint to = 0; to < nodes; ++to) cuts = cuts || network.fate(from, to, fault.at).loss == run::Network::Loss::cut;
      }
      EXPECT_TRUE(cuts) << text_of(fault) << " of " << nodes;
    }
  }
}

}  // namespace
}  // namespace clio::test
