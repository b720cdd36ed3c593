// PostgreSQL in the simulator. Starting it costs many seconds of CPU time, so this runs at night, like its replays.
#include <sys/wait.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "base/text/shell_word.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "tests/adapters/systems/recorded_system.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/simulation.hpp"
#include "tests/support/temporary_folder.hpp"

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
  config_.nodes = 2;
  config_.workload.operations = 300;
  config_.workload.think = 100 * store::kMillisecond;
  config_.faults = *faults_of_servers("disk", RuntimeKind::sim);
  config_.schedule = {
      {.kind = run::Fault::Kind::pause, .at = store::kSecond / 2, .until = 2 * store::kSecond, .nodes = {store::node_at(0)}},
      {.kind = run::Fault::Kind::crash, .at = 4 * store::kSecond, .until = 5 * store::kSecond, .nodes = {store::node_at(1)}}};
  run("--replication sync", "primary");
  EXPECT_TRUE(happened("postgres of n0 was fenced"));
  EXPECT_TRUE(result_.exits.empty());
  EXPECT_EQ(result_.unavailable, "") << "n1 must follow n0 again";
  EXPECT_EQ(answer(kLinearizable), Answer::satisfied);
}

TEST_F(SimulatedPostgres, ShrinksAWriteSkewAndReplaysIt) {
  const test::TemporaryFolder project;
  project.write("gate.json", R"({"clio_gate": 1, "seeds": {"count": 1}, "run_twice": 0, "limits": {"run": 600, "shrink": 1800},
    "workloads": {"txn": {"ops": 300, "clients": 4, "object": "list", "transactions": 4, "think": "1ms"}},
    "subjects": [{"name": "rr", "system": "postgres --isolation repeatable-read", "runtime": "sim", "nodes": 1, "keeps": ["serializable"]}]})");
  const auto status_of = [&](const std::string& command) {
    const int status = std::system(("cd " + shell_quoted(project.path().string()) + " && " + command + " >said 2>&1").c_str());
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  };
  ASSERT_EQ(status_of(shell_quoted(test::clio_program()) + " gate gate.json"), 1);
  const auto failure = nlohmann::json::parse(std::ifstream(project / "clio-gate/latest/result.json"))["cases"][0]["failures"][0];
  const std::string folder = "clio-gate/latest/" + failure["folder"].get<std::string>();
  EXPECT_LE(nlohmann::json::parse(std::ifstream(project / (folder + "/smallest.json")))["plan"].size(), 4U);
  EXPECT_EQ(status_of(folder + "/repro.sh"), 1);
  EXPECT_EQ(std::system(("grep -q 'write skew' " + shell_quoted(project / "said")).c_str()), 0);
}

}  // namespace
}  // namespace clio
