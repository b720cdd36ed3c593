// Exits are told apart, and neither they nor a mistake in the set-up waste runs.
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

TEST_F(GateOfServers, TellsExitsApartByTheirLastWords) {
  const std::string ending = "sleep 1; echo cannot go on: {cause} $$; seq 9; echo shutting down; kill $$";
  root_.write(
      "a project/servers.json",
      nlohmann::json{{"choices", {{"cause", {"gap", "format"}}}},
                     {"processes", {{{"command", "(" + ending + ") & exec /usr/bin/python3 -S tiny_store.py server {port} {folder}"}}}}}
          .dump());
  subject()["server_file"] = "servers.json";
  config_.update({{"seeds", {{"count", 4}}}, {"limits", {{"shrink", 1}}}});
  ASSERT_EQ(gate(), 1) << said();
  const CaseResult one = result().cases.at(0);
  ASSERT_EQ(one.bugs.size(), 2U) << said();
  EXPECT_NE((one.bugs[0].reason + one.bugs[1].reason).find("cannot go on: gap #"), std::string::npos);
  EXPECT_LT(said().find("clio: found in tiny / w, seed 1: the server of n0 was killed"), said().find("2 bugs in 4 runs")) << said();
}

TEST_F(GateOfServers, EndsARunWhoseServerKeepsEnding) {
  set_flaws("");
  subject()["server"] = "[ -e {folder}/log ] && echo cannot open the log && exit 1; " + subject()["server"].get<std::string>();
  config_["workloads"]["w"].update({{"ops", 10000}, {"think", "20ms"}, {"duration", "200s"}});
  config_["faults"]["f"] = "crash,crash_every=2s,crash_for=100ms";
  subject()["known"] = {{{"name", "#1"}, {"log", "cannot open the log"}}};
  EXPECT_EQ(gate(), 0) << said();
  const CaseResult one = result().cases.at(0);
  EXPECT_LT(one.operations, 1000U);
  EXPECT_EQ(one.ended_early, 1U);
  EXPECT_NE(said().find("known failures ended 1 of 1 run early"), std::string::npos) << said();
}

TEST_F(GateOfServers, FailsAServerWhoseChildCrashes) {
  const auto status_with = [&](const std::string& child) {
    set_flaws("");
    return shell("\"$clio\" record --nodes 1 --clients 1 --ops 10 --think 200ms -o run.jsonl --server " +
                 shell_quoted("(sleep 1; " + child + ") & " + subject()["server"].get<std::string>()) + " --client " +
                 shell_quoted(subject()["client"].get<std::string>()));
  };
  EXPECT_EQ(status_with("sh -c 'kill -SEGV $$'"), 1);
  EXPECT_NE(said().find("child of the server of n0 was killed by signal 11"), std::string::npos) << said();
  EXPECT_EQ(status_with("sleep 9 & kill -SEGV $!; yes | head -n 1"), 0) << said();
}

TEST_F(GateOfServers, HoldsTokensToRulesWithoutShowingThem) {
  set_flaws("");
  subject()["server"] = "for id in aXq1 bYr2; do echo lock 1 has token=made$id; done; " + subject()["server"].get<std::string>();
  subject()["agree"] = {"/lock ([0-9]+) has (.*)/"};
  config_["limits"] = {{"shrink", 1}};
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_TRUE(has_said("lock 1 has token=***") && !has_said("madeaXq1")) << said();
}

TEST_F(GateOfServers, RefusesAMistakeInAServerFileBeforeAnyRun) {
  subject()["server_file"] = "servers.json";
  for (const std::string members :
       {R"("processes": [{"command": "./kv {prot}"}])", R"("processes": [{"command": "./kv"}], "redy": "true")"}) {
    root_.write("a project/servers.json", "{" + members + "}");
    EXPECT_EQ(gate(), 2);
    EXPECT_EQ(said().find('\n') + 1, said().size()) << said();
    EXPECT_FALSE(std::filesystem::exists(latest()));
  }
}

TEST_F(GateOfServers, StopsIfTheSurveyGetsNoAnswer) {
  set_flaws("");
  subject()["client"] = "exec /usr/bin/python3 -S tiny_store.py client 9";
  config_.update({{"seeds", {{"count", 48}}}, {"faults", {{"f", "swarm"}}}});
  config_["workloads"]["w"]["liveness"] = "2s";
  EXPECT_NE(gate(), 0);
  EXPECT_EQ(result().runs, 1U);
  EXPECT_EQ(failure().operations_before, 0U) << "it is not shrunk";
  EXPECT_TRUE(has_said("no operation succeeded during calibration")) << said();
}

}  // namespace
}  // namespace clio::gate
