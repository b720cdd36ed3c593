// A small system of two roles, from its server file to a shrunk run that can be debugged.

#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class GateOfRoles : public GateOfServers {
 protected:
  void SetUp() override {
    GateOfServers::SetUp();
    for (const std::string file : {"two_roles.py", "two_roles.json"})
      root_.write("a project/" + file, text_of(clio::test::source_dir() + "/tests/testing/gate/" + file));
    subject() = {{"name", "two"}, {"server_file", "two_roles.json"}, {"keeps", {"linearizable"}}};
    config_["workloads"] = {{"w", {{"ops", 30}, {"clients", 3}, {"keys", 2}, {"think", "300ms"}}}};
    config_["faults"] = {{"f", "crash,partition,crash_every=700ms,crash_for=500ms,partition_every=700ms,partition_for=500ms"}};
  }
};

TEST_F(GateOfRoles, PassesACorrectStoreWhoseHostsShareAPortAndRepeatsIt) {
  config_["run_twice"] = 1;
  config_["seeds"]["count"] = 2;
  subject()["available"] = "majority";
  ASSERT_EQ(gate(), 0) << said();
  const CaseResult one = result().cases.at(0);
  EXPECT_EQ(one.run_twice, 2U);
  EXPECT_EQ(one.coverage.majority_served.answered, 2U);
  EXPECT_GT(one.coverage.faults.at("partition").had_effect, 0U);
  EXPECT_EQ(said().find("warnings:"), std::string::npos) << said();  // such as that no answer came from a volume
}

TEST_F(GateOfRoles, FailsAStoreThatNeedsAllVolumesWhateverIsCutOffInOtherRoles) {
  nlohmann::json servers = nlohmann::json::parse(text_of(project_ / "two_roles.json"));
  for (const char* idle : {"idle", "spare"})
    servers["roles"][idle] = nlohmann::json::parse(R"({"nodes": 3, "port": "none", "processes": [{"command": "exec sleep 999"}]})");
  root_.write("a project/more.json", servers.dump());
  for (const char* seed : {"1", "2", "3"}) {
    const std::string options = " --choose flaw=greedy --ops 4 --clients 3 --keys 1 --liveness 3s --majority-serves yes -o run.jsonl";
    EXPECT_EQ(shell("\"$clio\" record --server-file more.json --seed " + (seed + options)), 1);
    EXPECT_NE(said().find("a majority of the nodes does not serve requests"), std::string::npos) << said();
  }
}

TEST_F(GateOfRoles, NamesNodesByTheirRolesFromTheReportToTheDebugger) {
  subject()["choose"] = {{"flaw", "hasty"}};
  config_["seeds"]["from"] = 4;
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_NE(failure().cause.find("volume-"), std::string::npos) << said();
  const std::filesystem::path run = latest() / failure().folder;
  EXPECT_NE(text_of(run / "smallest.json").find(R"("roles": {"volume":3,"gateway":1})"), std::string::npos);  // the seed has five
  EXPECT_NE(text_of(run / "trace.jsonl").find(R"("event":"started","node":5,"text":"gateway-0")"), std::string::npos);
  EXPECT_NE(text_of(run / "report.html").find(R"("volume-2","gateway-0")"), std::string::npos);
  EXPECT_NE(text_of(run / "logs/volume-2-server.log").find("listening on volume-2"), std::string::npos);
  EXPECT_EQ(shell(shell_quoted((run / "repro.sh").string())), 1) << said();
  EXPECT_EQ(said().find("has no effect"), std::string::npos) << said();
  shell("\"$clio\" record --server-file two_roles.json --choose volume.nodes=4 --scenario " +
        shell_quoted((run / "smallest.json").string()));
  EXPECT_NE(said().find("--choose volume.nodes=4 has no effect"), std::string::npos) << said();

  const std::string debug = "\"$clio\" debug " + shell_quoted(run.string()) + " --at 0 ";
  EXPECT_EQ(shell(debug + "--node volume-2 --files copies --run 'getent hosts {host}'"), 0) << said();
  EXPECT_NE(said().find("10.0.0.3"), std::string::npos) << said();
  EXPECT_TRUE(std::filesystem::is_directory(project_ / "copies/gateway-0"));
  EXPECT_EQ(shell(debug + "--node 2 --run true"), 2);
  EXPECT_NE(said().find("expected one of volume-0, volume-1, volume-2, gateway-0"), std::string::npos) << said();
}

TEST_F(GateOfRoles, RunsInRealTimeThroughItsPlaceholdersAndSaysWhatNeedsTheSimulator) {
  const std::string record = "\"$clio\" record --server-file two_roles.json --runtime tcp --ops 5 --settle 0 -o run.jsonl --folder run";
  EXPECT_EQ(shell(record + " --choose volume.nodes=4"), 0) << said();
  EXPECT_NE(said().find("host names and fixed ports need --runtime sim"), std::string::npos) << said();
  EXPECT_TRUE(std::filesystem::exists(project_ / "run/volume-3"));
  EXPECT_EQ(shell(record + " --choose volume.nodes=1"), 0) << said();
  EXPECT_FALSE(std::filesystem::exists(project_ / "run/volume-3"));
}

TEST_F(GateOfRoles, SaysWhereANodeListensInsteadAndWhatEachRoleWrote) {
  const auto start = [&](const std::string& address, int port) {
    root_.write("a project/other.json", R"({"client": "true", "ready": "false", "roles": {
      "idle": {"port": "none", "processes": [{"command": "echo idle; exec sleep 99"}]},
      "db": {"port": 5432, "processes": [{"command": "exec /usr/bin/python3 -Sc 'import socket, time; s = socket.create_server((\")" +
                                            address + R"(\", )" + std::to_string(port) + R"()); print(1); time.sleep(99)'"}]}}})");
    EXPECT_EQ(shell("\"$clio\" record --server-file other.json --liveness 1s -o run.jsonl --folder run"), 2);
    return said();
  };
  EXPECT_NE(start("localhost", 5432).find("db-0 listens on 5432 only at localhost"), std::string::npos) << said();
  EXPECT_NE(start("db-0", 5433).find("db-0 does not listen on its port 5432, but on 5433"), std::string::npos) << said();
  EXPECT_NE(said().find("server of idle-0 wrote:"), std::string::npos) << said();
  EXPECT_NE(said().find("server of db-0 wrote:"), std::string::npos) << said();
}

TEST_F(GateOfRoles, TakesItsCountsOnlyFromTheServerFile) {
  subject()["nodes"] = 3;
  EXPECT_EQ(gate(), 2);
  EXPECT_NE(said().find("subjects[0].nodes cannot be used with a server file that has roles"), std::string::npos) << said();
}

TEST_F(GateOfRoles, CountsAnswersThroughAProcessBesideTheNodesAsTheirs) {
  root_.write("a project/beside.json", R"({"ports": ["gateway"], "client": "/usr/bin/python3 -S two_roles.py client {gateway_addresses[0]}",
    "processes": [{"command": "/usr/bin/python3 -S two_roles.py volume {port} {folder}"},
      {"name": "gateway", "node": "none", "command": "/usr/bin/python3 -S two_roles.py gateway {gateway_ports[0]} {addresses}"}]})");
  subject()["server_file"] = "beside.json";
  subject()["nodes"] = 1;
  config_.erase("faults");
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_GT(result().cases.at(0).coverage.nodes.at("n0").final_reads, 0U);
  EXPECT_EQ(said().find("warnings:"), std::string::npos) << said();
}

}  // namespace
}  // namespace clio::gate
