// Objects and transactions in gates and scenarios. The store is tests/scripts/object_store.py, which forgets everything in a crash.
#include <algorithm>
#include <sstream>

#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class GateOfObjects : public GateOfServers {
 protected:
  void SetUp() override {
    GateOfServers::SetUp();
    for (const std::string name : {"object_store.py", "cell.lua"})
      root_.write("a project/" + name, text_of(clio::test::source_dir() + "/tests/scripts/" + name));
    subject().update({{"server", kServer + " --collections"}, {"client", kClient}});
    workload().update({{"clients", 2}, {"ops", 40}});
    config_["faults"]["f"] = "crash,crash_every=1000000,crash_for=100000";
  }
  nlohmann::json& workload() { return config_["workloads"]["w"]; }

  [[nodiscard]] nlohmann::json smallest_plan() const {
    return nlohmann::json::parse(text_of(latest() / failure().folder / "smallest.json"))["plan"];
  }
  void expect_replay() const {
    EXPECT_EQ(shell("clio-gate/latest/" + failure().folder + "/repro.sh"), 1) << said();
    EXPECT_NE(said().find("The replay has the same bytes."), std::string::npos) << said();
  }
  int record(const std::string& scenario, const std::string& options = "") const {
    root_.write("a project/s.json", scenario);
    return shell("\"$clio\" record --runtime sim --server '" + kServer + " --collections' --client '" + kClient +
                 "' --scenario s.json -o h.jsonl " + options);
  }

  inline static const std::string kServer = "exec /usr/bin/python3 -S object_store.py server {port}";
  inline static const std::string kClient = "exec /usr/bin/python3 -S object_store.py client {ports}";
};

TEST_F(GateOfObjects, ShrinksWithinTransactions) {
  workload().update({{"object", "list"}, {"transactions", 4}});
  subject()["keeps"] = {"strict-serializable"};
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_FALSE(has_said("shrink further")) << "two operations and one fault are small enough: " << said();
  ASSERT_EQ(gate("gate.json --from 1 --seeds 1 --shrink 600"), 1) << said();
  EXPECT_EQ(failure().grade, Grade::violated);
  EXPECT_EQ(failure().shrinking, "");
  ASSERT_EQ(failure().needed_faults.size(), 1U);
  const nlohmann::json plan = smallest_plan();
  EXPECT_EQ(plan.size(), 2U) << plan;
  for (const nlohmann::json& call : plan) EXPECT_EQ(call["request"]["txn"].size(), 1U) << plan;
  expect_replay();
}

TEST_F(GateOfObjects, ShrinksToAnInsertAndTheScanThatMissesIt) {
  workload().update({{"object", "register"}, {"scans", "yes"}, {"transactions", 4}});
  subject().update({{"server", kServer}, {"keeps", {"strict-serializable"}}});
  ASSERT_EQ(gate(), 1) << said();
  const nlohmann::json plan = smallest_plan();
  ASSERT_EQ(plan.size(), 2U) << plan;
  for (const nlohmann::json& call : plan) EXPECT_EQ(call["request"]["txn"].size(), 1U) << plan;
  EXPECT_EQ(plan[0]["request"]["txn"][0]["op"], "write");
  EXPECT_EQ(plan[1]["request"]["txn"][0]["op"], "scan");
  expect_replay();

  config_.erase("faults");
  EXPECT_EQ(gate(), 0) << said();
}

TEST_F(GateOfObjects, ShrinksTheOperationsOfAUsersObject) {
  workload()["object"] = "cell.lua";
  subject()["server"] = kServer;
  ASSERT_EQ(gate(), 1) << said();
  const nlohmann::json plan = smallest_plan();
  ASSERT_EQ(plan.size(), 1U) << plan;  // a final read misses it
  EXPECT_EQ(plan[0]["request"]["op"], "put");
  expect_replay();
}

TEST_F(GateOfObjects, NeverShrinksToAReleaseWithoutItsAcquisition) {
  workload().update({{"object", "mutex"}, {"keys", 1}, {"clients", 3}});
  config_["seeds"]["count"] = 4;
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().needed_faults.size(), 1U) << said();
  const nlohmann::json plan = smallest_plan();
  ASSERT_EQ(plan.size(), 2U) << plan;
  for (const nlohmann::json& call : plan) EXPECT_EQ(call["request"]["op"], "acquire");
  EXPECT_GT(result().cases.at(0).coverage.write_after_faults.asked, 0U) << "a lock has no read that could show its recovery";
}

TEST_F(GateOfObjects, NeverShrinksToARequestOfAnotherProcess) {
  root_.write("a project/owner.lua", R"(reads = { "get" }
    initial = {}
    function put(state, op) state.value = op.process end
    function get(state) return state.value end
    function workload(client) return client.reads and { op = "get" } or { op = "put", value = client.process } end)");
  workload().update({{"object", "owner.lua"}, {"clients", 3}});
  config_["seeds"]["count"] = 3;
  subject()["server"] = kServer;
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().needed_faults.size(), 1U) << said();
}

TEST_F(GateOfObjects, FinalReadsDoNotDependOnWhatThePlanHasChosen) {
  root_.write("a project/two.lua", R"(reads = { "get" }
    initial = {}
    function put(state, op) state.value = op.value end
    function get(state) return state.value end
    function workload(client) return { op = client.reads and "get" or "put", value = 1, tag = choose(1, 2, 3, 4, 5, 6, 7, 8, 9) } end)");
  const auto last_tag = [&](int operations) {
    EXPECT_EQ(shell("\"$clio\" record --runtime sim --nodes 1 --clients 1 --keys 1 --object two.lua --server '" + kServer + "' --client '" +
                    kClient + "' -o h.jsonl --ops " + std::to_string(operations) + " >/dev/null && grep final h.jsonl | tail -n 1"),
              0);
    return nlohmann::json::parse(said())["tag"];
  };
  for (const int operations : {20, 30, 40}) EXPECT_EQ(last_tag(operations), last_tag(10));
}

TEST_F(GateOfObjects, MakesFinalReadsAfterTransactions) {
  workload().update({{"object", "list"}, {"transactions", 4}});
  subject()["keeps"] = {"strict-serializable"};
  config_.update({{"faults", {{"f", "none"}}}, {"keep", {{"sampled", 1}}}});
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_EQ(shell("grep -c '\"final\":true' clio-gate/latest/runs/*/seed-1/history.jsonl"), 0);
  EXPECT_EQ(said(), "4\n") << "two sessions read two keys";
  subject()["client"] = "grep --line-buffered -e txn -e ready | " + kClient;
  EXPECT_EQ(gate(), 0) << "a client that gets only transactions must do: " << said();
  subject()["client"] = kClient + R"( | sed -u 's/"txn"/"node": "n0", &/')";
  EXPECT_EQ(gate(), 0) << "the operations need not be the first member of an answer: " << said();
}

TEST_F(GateOfObjects, AScenarioSendsTheRequestsThatItHolds) {
  ASSERT_EQ(record(R"({"settings": {"nodes": 1, "clients": 1, "keys": 2, "object": "set", "final-reads": false},
      "plan": [{"session": 0, "key": 1, "request": {"op": "add", "value": 5}}, {"session": 0, "request": {"op": "add", "key": "k1", "value": 3}},
               {"session": 0, "key": 1, "request": {"op": "read"}}], "expect": {"linearizable": true}})"),
            0)
      << said();
  std::istringstream history(text_of(project_ / "h.jsonl"));
  std::string last;
  for (std::string line; std::getline(history, line);) last = line;
  std::vector<int> read = nlohmann::json::parse(last)["value"];
  std::ranges::sort(read);
  EXPECT_EQ(read, (std::vector{3, 5}));
}

TEST_F(GateOfObjects, AScenarioIsRefusedIfItsRequestsDoNotFit) {
  const auto refusal = [&](const std::string& settings, const std::string& entry) {
    EXPECT_EQ(record(R"({"settings": {"nodes": 1)" + settings + R"(}, "plan": [{"session": 0, )" + entry + "}]}"), 2);
    return said();
  };
  const auto has = [](const std::string& text, const char* part) { EXPECT_NE(text.find(part), std::string::npos) << text; };
  const std::string list = R"(, "object": "list")";
  has(refusal("", R"("request": {"op": "append", "value": 1})"), "which plain registers do not support; set \"object\"");
  has(refusal(list, R"("request": {"op": "pop"})"), "has the operation \"pop\"");
  has(refusal(list, R"("request": {"op": "append", "vaule": 1})"), "expected the fields op, key, value");
  has(refusal(list, R"("request": {"op": "read", "key": 0})"), "the name of a key");
  has(refusal(list, R"("requests": {"op": "read"})"), "plan[0].request is missing");
  has(refusal(list, R"("op": "read", "request": {"op": "read"})"), "cannot be used together");
  has(refusal(list, R"("request": {"op": "txn", "txn": []})"), "at least one operation");
  has(refusal(list, R"("request": {"op": "read", "id": 3})"), "without an id");
}

TEST_F(GateOfObjects, AScenarioSaysWhichFaultDidNotHappen) {
  ASSERT_EQ(record(R"({"settings": {"nodes": 1, "object": "set", "duration": 40000}, "plan": [{"session": 0, "request": {"op": "read"}}],
      "schedule": [{"fault": "crash", "node": 0, "at": 500000, "until": 900000}]})"),
            0)
      << said();
  EXPECT_NE(said().find("crash of n0 from 500 ms to 900 ms did not happen"), std::string::npos) << said();
}

TEST_F(GateOfObjects, IsRefusedWhereNothingWouldSendThem) {
  workload()["transactions"] = 3;
  EXPECT_EQ(gate(), 2);
  EXPECT_NE(said().find(R"("transactions" requires "object")"), std::string::npos) << said();
  subject() = {{"name", "included"}, {"protocol", "quorum"}};
  EXPECT_EQ(gate(), 2);
  EXPECT_NE(said().find("the included store supports only registers"), std::string::npos) << said();
}

}  // namespace
}  // namespace clio::gate
