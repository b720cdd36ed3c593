// Seeds that share a start, and shrinking from snapshots.
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class SharedStarts : public GateOfServers {
 protected:
  SharedStarts() {
    config_.update({{"seeds", {{"count", 6}}}, {"faults", {{"f", kCrashes}}}});
    subject()["seeds_per_start"] = 4;
  }
  int gate_with(const std::string& variables, const std::string& arguments = "") {
    root_.write("a project/gate.json", config_.dump());
    return shell(variables + " \"$clio\" gate gate.json " + arguments);
  }
  /// The hash of each run, in the order of seeds.
  [[nodiscard]] std::string hashes() const {
    EXPECT_EQ(shell(R"(grep -o '"hash":"[0-9a-f]*"' clio-gate/latest/runs.jsonl)"), 0);
    return said();
  }
};

TEST(SeedsPerStart, IsOneUnlessASimulatedSwarmIsAskedFor) {
  const auto config = [](const std::string& faults, const std::string& more) {
    return read_config(R"({"clio_gate": 1, "faults": {"f": ")" + faults +
                       R"("}, "subjects": [{"name": "s", "server": "s", "client": "c", "keeps": ["causal"])" + more + "}]}");
  };
  EXPECT_TRUE(config("swarm", "")->cases.at(0).runs->shares_starts());
  EXPECT_FALSE(config("all", "")->cases.at(0).runs->shares_starts());
  EXPECT_FALSE(config("swarm", R"(, "runtime": "tcp")")->cases.at(0).runs->shares_starts());
  EXPECT_TRUE(config("all", R"(, "runtime": "tcp", "seeds_per_start": 2)")
                  .error()
                  .ends_with("runs can share a cluster start only in the simulator"));
  EXPECT_FALSE(config("all", R"(, "seeds_per_start": 0)"));
}

TEST_F(SharedStarts, ChangeNoResultWhateverTheJobsShardsAndSnapshots) {
  set_flaws("no-fsync");
  ASSERT_EQ(gate_with("CLIO_SNAPSHOTS=never", "--jobs 2"), 1) << said();
  const std::string plain = findings(), smallest = text_of(latest() / failure().folder / "smallest.json"), runs = hashes();
  ASSERT_EQ(gate_with("CLIO_SNAPSHOTS=always", "--jobs 1"), 1) << said();
  EXPECT_EQ(findings(), plain);
  EXPECT_EQ(hashes(), runs);
  EXPECT_EQ(text_of(latest() / failure().folder / "smallest.json"), smallest);
  EXPECT_EQ(shell(failure().command), 1) << said();
  for (const char* shard : {"1/2", "2/2"}) ASSERT_EQ(gate(std::string("gate.json --out shards --shard ") + shard), 0) << said();
  ASSERT_EQ(gate("--merge shards"), 1) << said();
  EXPECT_EQ(findings(), plain);
}

TEST_F(SharedStarts, FallBackToPlainRunsAndSayWhy) {
  set_flaws("");
  subject()["server"] = "echo >outside; " + subject()["server"].get<std::string>();
  config_["run_twice"] = 1, config_["seeds"]["count"] = 2;
  ASSERT_EQ(gate("gate.json --verbose"), 0) << said();
  EXPECT_EQ(result().cases.at(0).run_twice, 2U);
  EXPECT_NE(said().find("a server wrote outside"), std::string::npos) << said();
  EXPECT_NE(said().find("runs are slower"), std::string::npos) << said();
}

TEST_F(SharedStarts, LeaveNoProcessAndNoFolderAfterSigkill) {
  config_["seeds"]["count"] = 100'000;
  // The marker is in the command line of every process of Clio and of the servers.
  const std::string marker = "marker-" + std::to_string(getpid());
  set_flaws(marker);
  root_.write("a project/gate.json", config_.dump());
  const std::string until = "until_true() { timeout 60 sh -c \"until $1; do :; done\"; }; ";
  EXPECT_EQ(shell(until + "mkdir tmp; TMPDIR=$PWD/tmp \"$clio\" gate gate.json --jobs 1 & " +
                  "until_true 'grep -qs \"judged.*seed.:2\" clio-gate/latest/runs.jsonl'; kill -9 $! && " + "until_true '! grep -qs \"" +
                  marker.substr(0, 6) + "[-]" + marker.substr(7) + "\" /proc/[0-9]*/cmdline' && " + "until_true 'rmdir tmp 2>/dev/null'"),
            0)
      << said();
}

}  // namespace
}  // namespace clio::gate
