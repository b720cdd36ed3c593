// A primary that acknowledges a write before a backup has it (tests/lecture_servers/primary-backup, mode 4).
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class AsynchronousPrimary : public GateOfServers {
 protected:
  int gate_with(const std::string& faults, int seeds) {
    const nlohmann::json tested{{"name", "async"}, {"server_file", "servers.json"}, {"choose", {{"mode", 4}}}, {"keeps", {"linearizable"}}};
    const nlohmann::json config{
        {"clio_gate", 1},      {"seeds", {{"count", seeds}}}, {"stop", "first"}, {"limits", {{"shrink", 1}}}, {"faults", {{"f", faults}}},
        {"subjects", {tested}}};
    const std::filesystem::path servers = clio::test::source_dir() + "/tests/lecture_servers";
    std::filesystem::copy(servers, project_, std::filesystem::copy_options::recursive);
    root_.write("a project/primary-backup/gate.json", config.dump());
    return shell("cd primary-backup && \"$clio\" gate gate.json --out ../clio-gate");
  }
};

TEST_F(AsynchronousPrimary, LosesAWriteInAPowerFailureAndTheRunReplays) {
  ASSERT_EQ(gate_with("crash,disk", 40), 1) << said();
  EXPECT_FALSE(has_said("did not reproduce")) << said();
  const std::filesystem::path folder = latest() / failure().folder;
  EXPECT_NE(text_of(folder / "trace.jsonl").find("the sender lost power"), std::string::npos);
  EXPECT_EQ(shell("\"$clio\" replay " + shell_quoted(folder.string())), 1) << said();
}

TEST_F(AsynchronousPrimary, LosesNothingIfItIsOnlyKilled) {
  EXPECT_EQ(gate_with("crash,in_flight=1", 3), 0) << said();
  EXPECT_TRUE(has_said("not tested: power failures, partitions, pauses")) << said();
  EXPECT_TRUE(has_said(R"(next: set "faults": {"swarm": "swarm"})")) << said();
}

}  // namespace
}  // namespace clio::gate
