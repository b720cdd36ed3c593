// PostgreSQL in the simulator. Starting it costs many seconds of CPU time, so this runs at night, like its replays.
#include "src/record/server_faults.hpp"
#include "tests/support/simulation.hpp"
#include "tests/systems/recorded_system.hpp"

namespace clio {
namespace {

class SimulatedPostgres : public test::RecordedSystem {
 protected:
  SimulatedPostgres() : RecordedSystem("postgres", "command -v postgres || ls /usr/lib/postgresql/*/bin/postgres", When::at_night) {
    runtime_ = RuntimeKind::sim;
  }
  void SetUp() override {
    RecordedSystem::SetUp();
    if (!test::why_no_simulator().empty()) GTEST_SKIP() << test::why_no_simulator();
  }
};

TEST_F(SimulatedPostgres, FencesASilentPrimaryAndFailsBack) {
  config_.options.nodes = 2;
  config_.workload.operations = 300;
  config_.workload.think = 100 * store::kMillisecond;
  config_.faults = *faults_of_servers("disk", RuntimeKind::sim);
  config_.schedule = {
      {.kind = store::Fault::Kind::pause, .at = store::kSecond / 2, .until = 2 * store::kSecond, .node = store::node_at(0)},
      {.kind = store::Fault::Kind::crash, .at = 4 * store::kSecond, .until = 5 * store::kSecond, .node = store::node_at(1)}};
  run("--replication sync", "primary");
  EXPECT_TRUE(happened("postgres of n0 was fenced"));
  EXPECT_EQ(result_.exits, std::vector<std::string>());
  EXPECT_EQ(result_.unavailable, "") << "n1 must follow n0 again";
  EXPECT_EQ(answer(kLinearizable), Answer::satisfied);
}

}  // namespace
}  // namespace clio
