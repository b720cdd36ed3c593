#include "src/servers/faults_without_effect.hpp"

#include <gtest/gtest.h>

#include "src/record/settings.hpp"
#include "src/servers/server_faults.hpp"
#include "src/servers/system_run.hpp"
#include "src/text/joined.hpp"

namespace clio::test {
namespace {

constexpr Exposure kFullExposure{.length = 10 * store::kSecond, .faults_met = 1, .nodes_talked = true, .has_data = true};

store::RunConfig config_with_faults(const std::string& list) {
  store::RunConfig config = default_system_config();
  config.faults = faults_of_servers(list, RuntimeKind::sim).value();
  return config;
}

std::string remarks_on(const std::string& list, const Exposure& exposure = kFullExposure) {
  return joined(faults_without_effect(config_with_faults(list), exposure), "\n", &Warning::text);
}

TEST(FaultsWithoutEffect, AreNotClaimedOfAnOrdinaryRun) {
  for (const char* list : {"all", "all,replace,down_max=3", "all,pause_every=0", "crash,crash_for=1000"}) EXPECT_EQ(remarks_on(list), "");
  EXPECT_EQ(remarks_on("none", {}), "");
  Exposure lucky = kFullExposure;
  lucky.faults_met = 0;
  EXPECT_EQ(remarks_on("crash", lucky), "");
}

TEST(FaultsWithoutEffect, AreNamedWithWhatToChange) {
  EXPECT_EQ(remarks_on("crash_for=1000"), "the settings of crash have no effect: add the fault crash");
  EXPECT_TRUE(remarks_on("disk,pause").ends_with("add the fault crash"));
  EXPECT_TRUE(remarks_on("crash", {.length = store::kSecond}).ends_with("after about 4000 ms: raise --ops or --think"));
  EXPECT_TRUE(remarks_on("crash,disk", {.faults_met = 1}).starts_with("no server keeps a file"));
  EXPECT_TRUE(remarks_on("partition", {.faults_met = 1}).starts_with("no traffic between nodes"));
}

TEST(PartitionsOfServers, AlwaysCutSomething) {
  for (std::size_t nodes = 2; nodes <= 5; ++nodes) {
    store::RunConfig config = config_with_faults("partition");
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
