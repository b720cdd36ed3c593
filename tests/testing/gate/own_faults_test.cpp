// The faults and the choices of a server file.
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class OwnFaults : public GateOfServers {
 protected:
  static constexpr const char* kServer = "exec /usr/bin/python3 -S tiny_store.py server {port} {folder}";

  int record(const std::string& options) {
    root_.write("a project/servers.json", file_.dump());
    return shell("\"$clio\" record --server-file servers.json --nodes 1 --clients 1 --ops 30 --think 200ms -o run.jsonl " + options);
  }

  nlohmann::json file_ = {{"processes", {{{"command", kServer}}}}, {"client", "exec /usr/bin/python3 -S tiny_store.py client {ports}"}};
};

TEST_F(OwnFaults, AreScheduledTracedAndUndone) {
  // The first undo fails.
  file_["faults"]["leave"] = "true";
  ASSERT_EQ(record("--faults all"), 2);
  EXPECT_NE(said().find("expected a name that is not already a built-in fault"), std::string::npos) << said();
  file_["faults"] = {{"drain", {{"command", "echo drained {id}; printf D >>order"}, {"undo", "printf u >>order; grep -q uu order"}}}};
  ASSERT_EQ(record("--faults drain,command_every=500ms,command_for=200ms --trace trace.jsonl"), 0) << said();
  const std::string order = text_of(project_ / "order");
  EXPECT_TRUE(order.starts_with("DuuDu") && order.ends_with("u") && !order.contains("DD")) << order;
  EXPECT_NE(said().find("drain on n0 from "), std::string::npos) << said();
  EXPECT_NE(text_of(project_ / "trace.jsonl").find("drain: drained 0"), std::string::npos);
  EXPECT_NE(text_of(project_ / "run.jsonl").find(R"("annotation":"drain on n0")"), std::string::npos);
}

TEST_F(OwnFaults, AreUndoneAfterASignalInRealTime) {
  file_["faults"] = {{"drain", {{"command", "printf D >>order; kill -TERM $(cat pid)"}, {"undo", "printf u >>order"}}}};
  root_.write("a project/servers.json", file_.dump());
  shell(R"(sh -c 'echo $$ >pid; exec "$@"' - "$clio" record --server-file servers.json --runtime tcp --nodes 1 --clients 1 --ops 600 )"
        "--think 100ms --faults drain,command_every=100ms,command_for=60s -o run.jsonl");
  EXPECT_EQ(text_of(project_ / "order"), "Du") << said();
}

TEST_F(OwnFaults, AreNamedIfTheyNeverSucceed) {
  file_["faults"] = {{"compact", {{"command", "false"}, {"undo", "false"}}}};
  ASSERT_EQ(record("--faults compact,command_every=1s --liveness 3s"), 0) << said();
  EXPECT_NE(said().find("the command for the fault \"compact\" never succeeded"), std::string::npos) << said();
  EXPECT_NE(said().find("the undo command of the fault \"compact\" did not succeed"), std::string::npos) << said();
  EXPECT_EQ(record("--faults compacts"), 2);
  EXPECT_NE(said().find(", compact, or one of"), std::string::npos) << said();
}

TEST_F(OwnFaults, OverlapAndAreNotKilledWithoutAWord) {
  file_["faults"] = {{"long", "printf s >>order; sleep 1; printf S >>order"}, {"drain", {{"command", "sleep 9"}, {"undo", "true"}}}};
  root_.write("a project/servers.json", file_.dump());
  root_.write("a project/scenario.json", R"({"settings": {"nodes": 1, "clients": 1, "ops": 2}, "schedule": [
    {"fault": "command", "name": "long", "node": 0, "at": 0, "until": 1}, {"fault": "command", "name": "long", "node": 0, "at": 9000, "until": 9001},
    {"fault": "command", "name": "drain", "node": 0, "at": 0, "until": 500000}]})");
  ASSERT_EQ(shell("\"$clio\" record --server-file servers.json --scenario scenario.json -o run.jsonl"), 0) << said();
  EXPECT_EQ(text_of(project_ / "order"), "ssSS");
  EXPECT_NE(said().find("drain on n0 was still running when its time was over, and was killed"), std::string::npos) << said();
}

TEST_F(OwnFaults, RefuseAChoiceThatNothingUses) {
  file_["choices"]["snapshot"] = {1, 2};
  EXPECT_EQ(record(""), 2);
  EXPECT_NE(said().find("choices.snapshot has no effect; write {snapshot} where the chosen value should be inserted"), std::string::npos)
      << said();
}

TEST_F(OwnFaults, AreFoundByASwarmAndShrunkWithTheChoiceThatTheyNeed) {
  file_.update({{"choices", {{"snapshot", {1000, 2}}, {"colour", {"red", "green"}}}},
                {"fail_on", {"assertion failed"}},
                {"faults", {{"compact", "touch {folder}/compact"}, {"idle", "true"}}}});
  file_["processes"].push_back({{"name", "compactor"},
                                {"command",
                                 "echo {colour}; until [ -e {folder}/compact ]; do sleep 0.5; done; "
                                 "[ {snapshot} = 2 ] && echo assertion failed; exec sleep 1000"}});
  root_.write("a project/servers.json", file_.dump());
  subject()["server_file"] = "servers.json";
  config_.update({{"seeds", {{"count", 50}}}, {"stop", "first"}, {"faults", {{"f", "swarm"}}}});
  ASSERT_EQ(gate(), 1) << said();

  ASSERT_EQ(failure().needed_faults.size(), 2U) << said();
  EXPECT_TRUE(failure().needed_faults[0].starts_with("compact on n0 from ")) << said();
  EXPECT_EQ(failure().needed_faults[1], "{snapshot} = 2");
  EXPECT_GT(result().cases.at(0).scale_us, 0U);
  EXPECT_EQ(shell(failure().command), 1) << said();
}

}  // namespace
}  // namespace clio::gate
