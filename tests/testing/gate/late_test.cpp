// Final reads wait for updates that are late.
#include "src/simulator/clients/catching_up.hpp"
#include "tests/checker/scans/native_text.hpp"
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class LateUpdates : public GateOfServers {
 protected:
  /// The backlog lasts eight seconds.
  void use(const std::string& object, const std::string& flaw = "") {
    root_.write("a project/late_store.py", text_of(clio::test::source_dir() + "/tests/testing/gate/late_store.py"));
    set_flaws("");
    subject()["client"] = "exec /usr/bin/python3 -S late_store.py " + object + " " + flaw;
    subject()["keeps"] = {"eventual"};
    config_["limits"]["shrink"] = 1;
    workload() = {{"object", object}, {"ops", 8}, {"clients", 1}, {"keys", 2}, {"think", "1ms"}, {"read-ratio", 0}};
  }
  /// n1 applies updates after `delay` seconds. late_replica.py says how reads move away from it.
  void use_replica(const std::string& moves, int delay) {
    use("list");
    root_.write("a project/late_replica.py", text_of(clio::test::source_dir() + "/tests/testing/gate/late_replica.py"));
    const std::string program = "exec /usr/bin/python3 -S late_replica.py ";
    subject().update({{"nodes", 2},
                      {"server", program + "server {id} {ports} " + std::to_string(delay)},
                      {"client", program + "client {id} {ports} " + moves}});
    workload()["keys"] = 1;
  }
  nlohmann::json& workload() { return config_["workloads"]["w"]; }
  [[nodiscard]] run::Lateness late() const { return result().cases.at(0).coverage.late; }
};

TEST_F(LateUpdates, AreNotLost) {
  for (const char* object : {"list", "set", "register", "counter", "text", "queue"}) {
    SCOPED_TRACE(object);
    use(object);
    ASSERT_EQ(gate("gate.json --verbose"), 0) << said();
    EXPECT_GT(late().needed_us, 7 * run::kSecond);
    EXPECT_LT(late().needed_us, 12 * run::kSecond);
    EXPECT_TRUE(has_said("until all updates were visible")) << said();
  }
}

TEST_F(LateUpdates, NeedNoSecondReadAfterAGivenSettle) {
  use("list");
  workload()["settle"] = "10s";
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_EQ(result().cases.at(0).coverage.all_operations().asked, 10U);
}

TEST_F(LateUpdates, StillViolateLinearizability) {
  use("list");
  subject()["keeps"] = {"linearizable"};
  EXPECT_EQ(gate(), 1) << said();
  EXPECT_FALSE(has_said("raise the setting \"liveness\"")) << said();
}

TEST_F(LateUpdates, HideNoLoss) {
  for (const char* object : {"list", "queue"}) {
    use(object, "loses");
    EXPECT_EQ(gate(), 1) << said();
    EXPECT_TRUE(has_said("stayed missing for 31000 ms")) << said();
    EXPECT_TRUE(has_said("no other value arrived after")) << said();
  }
}

TEST_F(LateUpdates, HideNoLateDuplicate) {
  use("list", "doubles");
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().anomaly, "duplicate-elements");
  EXPECT_EQ(late().missing_us, 0);
}

TEST(FinalScans, AreRepeatedOnlyIfWaitingCanHelp) {
  const auto is_repeated = [](const std::string& rows) {
    const run::Scenario scenario;
    CatchingUp passes(scenario);
    passes.begin(0);
    passes.read(0, 0, {}, OpId{1}, Status::ok);
    const std::string write = R"({"process":0,"op":"write","key":"a","value":1,"call":1,"return":2})";
    const std::string scan = R"({"process":0,"op":"scan","call":3,"return":4,"value":)" + rows + "}";
    return passes.next_pass(scenario.settle, clio::test::history_in(write + "\n" + scan)).has_value();
  };
  EXPECT_TRUE(is_repeated("[]"));
  EXPECT_FALSE(is_repeated(R"([["a",1],["a",1]])"));
  EXPECT_FALSE(is_repeated(R"([["a",1],["b",7]])"));
}

TEST_F(LateUpdates, HideNoReplicaThatOnlySomeReadsReach) {
  use("list", "diverges");
  workload()["keys"] = 1;
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().model, &kEventual) << said();
  EXPECT_TRUE(has_said("stayed missing")) << said();
}

TEST_F(LateUpdates, HideNoReplicaThatClientsOrAPoolLeave) {
  for (const char* moves : {"idle", "pool"}) {
    use_replica(moves, 1000);
    ASSERT_EQ(gate(), 1) << said();
    EXPECT_EQ(failure().model, &kEventual) << said();
    EXPECT_TRUE(has_said("stayed missing")) << said();
  }
}

TEST_F(LateUpdates, AreSeenAtAReplicaThatANewClientAsksAgain) {
  use_replica("idle", 8);
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_GT(late().needed_us, 7 * run::kSecond);
  EXPECT_EQ(late().unconfirmed, std::set<std::string>());
}

TEST_F(LateUpdates, HaveNoVerdictIfALateReplicaCannotBeAskedAgain) {
  for (const char* moves : {"for-good", "proxy"}) {
    use_replica(moves, 8);
    ASSERT_EQ(gate(), 3) << said();
    EXPECT_TRUE(has_said("some updates became visible late, and no final read reached n1 after that")) << said();
  }
}

TEST_F(LateUpdates, AreAwaitedWhileTheCheckIsUndecided) {
  use("counter");
  root_.write("a project/sum.lua", R"(reads = {"read"}
initial = {sum = 0}
function add(state, op) state.sum = state.sum + op.value end
function read(state) return state.sum end
function workload(client) return client.reads and {op = "read"} or {op = "add", value = client.value} end)");
  workload().update({{"object", "sum.lua"}, {"ops", 25}, {"keys", 1}, {"settle", "6s"}});
  subject()["client"] = subject()["client"].get<std::string>() + " result";
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_GT(late().needed_us, 20 * run::kSecond);
}

TEST_F(LateUpdates, SayHowToLookForALaterDuplicate) {
  use("list");
  workload()["settle"] = "10s";
  ASSERT_EQ(gate("gate.json --verbose"), 0) << said();
  EXPECT_TRUE(has_said("raise the setting \"settle\" to wait longer")) << said();
  workload()["settle"] = "30s";
  ASSERT_EQ(gate("gate.json --verbose"), 0) << said();
  EXPECT_FALSE(has_said("raise the setting \"settle\"")) << said();
}

TEST_F(LateUpdates, AreSaidToBeArrivingWhenLivenessIsOver) {
  use("list");
  workload()["liveness"] = "4s";
  EXPECT_EQ(gate(), 1) << said();
  EXPECT_TRUE(has_said("other values were still arriving; the value may only be late, so raise the setting \"liveness\"")) << said();
}

TEST_F(LateUpdates, AreFollowedByAValueThatTheScenarioLacks) {
  use("list");
  root_.write("a project/plan.json", R"({"settings": {"object": "list", "nodes": "1", "clients": "1", "keys": "1"},
    "plan": [{"session": 0, "key": 0, "request": {"key": "k0", "op": "append", "value": 70}}]})");
  ASSERT_EQ(shell("\"$clio\" record --scenario plan.json -o h.jsonl --server " + shell_quoted(subject()["server"].get<std::string>()) +
                  " --client 'tee asked | /usr/bin/python3 -S late_store.py list' && tail -n 1 asked"),
            0)
      << said();
  EXPECT_TRUE(has_said(R"("value":71)")) << said();
}

}  // namespace
}  // namespace clio::gate
