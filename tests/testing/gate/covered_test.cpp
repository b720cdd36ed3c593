// A green gate has covered what it was asked for, and has thrown away nothing that it saw.
#include "src/testing/gate/results/checks.hpp"
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class CoveredGate : public GateOfServers {
 protected:
  void use_moody_store(const std::string& flaws) {
    root_.write("a project/moody_store.py", text_of(clio::test::source_dir() + "/tests/testing/gate/moody_store.py"));
    subject()["server"] = "exec /usr/bin/python3 -S moody_store.py server {port} {ports} " + flaws;
    subject()["client"] = "exec /usr/bin/python3 -S moody_store.py client {ports}";
    config_["limits"]["shrink"] = 1;
  }
  void use_swarm() {
    config_["faults"]["f"] = "swarm,-crash,-disk,scale=100ms,slowest=1ms";
    config_["workloads"]["w"] = {{"ops", 20}, {"clients", 2}, {"keys", 1}, {"object", "register"}};
  }
  void ask_majority(nlohmann::json workload) {
    workload.update({{"ops", 30}, {"clients", 3}, {"liveness", "3s"}});
    config_["workloads"]["w"] = workload;
    subject().update({{"nodes", 3}, {"available", "majority"}});
  }
  /// The server runs this command first.
  void begin_with(const std::string& script) {
    subject()["server"] = script + "; exec /usr/bin/python3 -S tiny_store.py server {port} {folder} >/dev/null";
    config_["limits"]["shrink"] = 1;
  }
  void write_to_sdk(const std::string& text) {
    root_.write("a project/said.jsonl", text);
    begin_with("cat said.jsonl >$ANTITHESIS_SDK_LOCAL_OUTPUT");
  }
  static std::string broken_always(const std::string& details) {
    return R"({"antithesis_assert":{"hit":true,"must_hit":true,"assert_type":"always","message":"no NaN","condition":false,"details":)" +
           details + "}}";
  }

  [[nodiscard]] bool warns(std::string_view code) const {
    const CaseResult one = result().cases.at(0);
    return std::ranges::count(coverage_warnings_of(one), code, &Warning::code) + std::ranges::count(one.remarks, code, &Warning::code) > 0;
  }
};

TEST_F(CoveredGate, FailsOnARunOfItsSurvey) {
  use_moody_store("always-swaps");
  use_swarm();
  config_["seeds"] = {{"from", 5}, {"count", 2}};
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(result().cases.at(0).survey_failure, "linearizable is violated");
  EXPECT_EQ(failure().seed, 5U);
  EXPECT_TRUE(std::filesystem::exists(latest() / failure().folder / "survey.json"));
  EXPECT_EQ(shell(failure().command), 1) << said();
  EXPECT_NE(said().find("The replay has the same bytes"), std::string::npos) << said();
}

TEST_F(CoveredGate, NamesAnOperationThatItLeavesOut) {
  use_moody_store("dies-of-cas");
  use_swarm();
  EXPECT_EQ(gate(), 0) << said();
  EXPECT_TRUE(warns("no-cas")) << said();
  EXPECT_NE(said().find("not tested: crashes, power failures, compare-and-set"), std::string::npos) << said();
}

TEST_F(CoveredGate, DealsOutTheValuesOfAChoice) {
  root_.write("a project/servers.json",
              R"({"processes": [{"command": "exec /usr/bin/python3 -S tiny_store.py server {port} {folder} {mode}"}],
                                            "choices": {"mode": ["a", "b", "c"]}})");
  subject().update({{"server_file", "servers.json"}, {"seeds_per_start", 2}});
  config_["seeds"]["count"] = 4;
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_TRUE(warns("value-not-tried")) << said();
  config_["seeds"]["count"] = 5;
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_FALSE(warns("value-not-tried")) << said();
}

TEST_F(CoveredGate, HearsAnAssertionThatIsNotQuiteJson) {
  for (const char* details : {R"({"a":NaN,"b":[-Infinity,inf,-nan]})", "\"\xff\x01\"", R"("\ud800")"}) {
    write_to_sdk(broken_always(details) + "\n");
    ASSERT_EQ(gate(), 1) << details << "\n" << said();
    EXPECT_NE(failure().what.find("no NaN"), std::string::npos) << failure().what;
  }
  write_to_sdk(R"({"antithesis_setup":{}})" + broken_always("{}"));
  EXPECT_EQ(gate(), 1) << said();
}

TEST_F(CoveredGate, NeverPassesOverALineOfTheSdk) {
  write_to_sdk(broken_always("<an object>") + "\n");
  EXPECT_EQ(gate(), 3) << said();
  for (const std::string& text : {std::string(), "{\"antithesis_sdk\":{}}\n" + broken_always("{}").substr(0, 50)}) {
    write_to_sdk(text);
    ASSERT_EQ(gate(), 3) << said();
    EXPECT_TRUE(warns("sdk-unheard")) << said();
  }
  write_to_sdk("{\"antithesis_sdk\":{}}\n");
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_FALSE(warns("sdk-unheard")) << said();
}

TEST_F(CoveredGate, HearsWhatTheCLibraryWouldBuffer) {
  subject()["fail_on"] = {"two leaders"};
  begin_with("true");
  ASSERT_EQ(gate(), 3) << said();
  EXPECT_TRUE(warns("logs-unheard")) << said();
  begin_with("{ (echo two leaders; exec sleep 1000) | sed s/x/y/ & }");
  EXPECT_EQ(gate(), 1) << said();
}

TEST_F(CoveredGate, TakesNoMismatchForAnUpdate) {
  use_moody_store("needs-all");
  ask_majority({{"keys", 2}, {"cas-ratio", 0.9}});
  config_["seeds"]["count"] = 2;
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(result().cases.at(0).coverage.majority_served.answered, 0U);
}

TEST_F(CoveredGate, ReadsAgainAfterAMismatch) {
  use_moody_store("alone");
  ask_majority({{"keys", 1}, {"cas-ratio", 1}, {"read-ratio", 0}});
  subject().update({{"keeps", nlohmann::json::array()}, {"caught", {"linearizable"}}});
  config_["seeds"]["count"] = 3;
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_EQ(result().cases.at(0).coverage.majority_served.answered, 3U);
  EXPECT_EQ(result().cases.at(0).coverage.write_after_faults.answered, 3U);
}

TEST_F(CoveredGate, TakesAHeldLockForUntestedButNotForUnavailable) {
  use_moody_store("alone stays-locked");
  ask_majority({{"keys", 1}, {"object", "mutex"}});
  subject().update({{"keeps", nlohmann::json::array()}, {"caught", {"linearizable"}}});
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_TRUE(warns("majority-untested")) << said();
}

TEST_F(CoveredGate, TakesNoRefusalOfAScriptForAnUpdate) {
  use_moody_store("alone conflicts");
  ask_majority({{"keys", 1}, {"object", "versioned-register"}});
  config_["limits"]["timeout"] = 1;  // no verdict is needed, and the search is long
  gate();
  EXPECT_EQ(result().cases.at(0).coverage.majority_served, (run::Coverage::Share{1, 0})) << said();
}

TEST_F(CoveredGate, FailsOnARefusedCasThatWrites) {
  use_moody_store("always-swaps swaps-in-secret");
  use_swarm();
  EXPECT_EQ(gate(), 1) << said();
}

TEST_F(CoveredGate, NamesNodesThatOnlyRefuse) {
  use_moody_store("first-only");
  config_["workloads"]["w"] = {{"ops", 60}, {"clients", 3}, {"keys", 1}, {"object", "mutex"}};
  subject()["nodes"] = 3;
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_TRUE(has_said("n1 and n2 only rejected requests")) << said();
}

TEST_F(CoveredGate, NeedsATransactionForAModelOfTransactions) {
  set_flaws("");
  subject()["keeps"] = {"serializable"};
  EXPECT_EQ(gate(), 3) << said();
  EXPECT_NE(said().find("no run had a transaction"), std::string::npos) << said();
}

TEST_F(CoveredGate, ComparesAndMergesOnlyWhatIsAlike) {
  const auto write_servers = [&](const std::string& flaw) {
    root_.write("a project/servers.json",
                R"({"processes": [{"command": "exec /usr/bin/python3 -S tiny_store.py server {port} {folder} )" + flaw + "\"}]}");
  };
  subject()["server_file"] = "servers.json";
  config_["faults"]["f"] = kCrashes;
  config_["seeds"]["count"] = 2;
  write_servers("one");
  ASSERT_EQ(gate("gate.json --out base"), 0) << said();
  ASSERT_EQ(gate("gate.json --shard 1/2 --out shards"), 0) << said();
  EXPECT_EQ(gate("gate.json --seeds 4 --base base"), 0) << said();

  write_servers("other");
  ASSERT_EQ(gate("gate.json --shard 2/2 --out shards"), 0) << said();
  EXPECT_EQ(gate("--merge shards"), 2);
  EXPECT_NE(said().find("different values of server_file/processes/0/command"), std::string::npos) << said();

  config_["faults"]["f"] = "pause";
  ASSERT_EQ(gate("gate.json --base base"), 1) << said();
  EXPECT_EQ(std::ranges::count(result().weakenings, "tiny / w / f: no longer injects the fault \"crash\""), 1) << said();
  EXPECT_NE(said().find("server_file/processes/0/command was"), std::string::npos) << said();
}

}  // namespace
}  // namespace clio::gate
