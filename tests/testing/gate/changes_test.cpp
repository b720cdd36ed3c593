// Members, versions, clean restarts and stalls. Clients ask only the store on node 0; the commands write down what they are asked.
#include <regex>

#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class ChangingServers : public GateOfServers {
 protected:
  /// A further process on each node.
  void add_helper(const std::string& command) { file_["processes"].push_back({{"name", "helper"}, {"command", command}}); }

  int record(const std::string& schedule) {
    root_.write("a project/servers.json", file_.dump());
    root_.write("a project/scenario.json", R"({"settings": {"nodes": 3, "clients": 1, "keys": 1, "liveness": "4s", "duration": "20s"},
      "plan": [{"session": 0, "op": "write", "at": 1000}, {"session": 0, "op": "write", "at": 3000000}], "schedule": [)" +
                                               schedule + "]}");
    return shell("rm -f asked; \"$clio\" record --server-file servers.json --scenario scenario.json -o run.jsonl --trace trace.jsonl");
  }
  [[nodiscard]] std::string asked() const { return text_of(project_ / "asked"); }
  /// The output breaks long lines.
  void expect_said(const std::string& text) const {
    static const std::regex kBreak(R"(\s+)");
    EXPECT_NE(std::regex_replace(said(), kBreak, " ").find(text), std::string::npos) << text << " is missing in\n" << said();
  }

  static std::string entry(const std::string& kind, int node, int at_ms, int until_ms = 0) {
    nlohmann::json json{{"fault", kind}, {"at", 1000 * at_ms}};
    if (node >= 0) json["node"] = node;
    if (until_ms > 0) json["until"] = 1000 * until_ms;
    return json.dump();
  }

  nlohmann::json file_ = {{"processes", {{{"command", "exec /usr/bin/python3 -S tiny_store.py server {port} {folder}"}}}},
                          {"client", "exec /usr/bin/python3 -S tiny_store.py client {ports[0]}"}};
};

TEST_F(ChangingServers, RepeatADoubtfulChangeAndBecomeWhole) {
  file_["members"] = {{"add", "printf '+{id}({members}) ' >>asked"}, {"remove", "printf -- '-{id} ' >>asked; grep -q -e '-2 -2 -2' asked"}};
  ASSERT_EQ(record(entry("remove", 2, 100) + "," + entry("remove", 1, 200) + "," + entry("add", 0, 300)), 0) << said();
  EXPECT_EQ(asked(), "-2 -2 -2 +2(0,1) ");
  expect_said("removal of n2 has an unknown outcome: its command exited with status 1");
  expect_said("no membership change succeeded during the faults");
  expect_said("removal of n1 was skipped, because too few confirmed members would remain");
  expect_said("addition of n0 was skipped, because the node is already a member");
  EXPECT_EQ(said().find("removal of n1 at"), std::string::npos) << said();

  file_["members"]["add"] = "exit 7";
  EXPECT_EQ(record(entry("remove", 2, 100)), 1);
  expect_said(
      "addition of n2 did not succeed for 4000 ms after the faults had healed: on the last attempt, the command exited with status 7");
  file_["members"]["remove"] = "no-such-tool";
  EXPECT_EQ(record(entry("remove", 2, 100)), 2);
  expect_said("no-such-tool: not found");
}

TEST_F(ChangingServers, MayRefuseARemovalIfTheirFileSaysHow) {
  file_["members"] = {{"add", "printf +{id} >>asked"}, {"remove", "printf -- -{id} >>asked; [ {id} = 1 ] || exit 75"}};
  EXPECT_EQ(record(entry("remove", 2, 100)), 1);
  expect_said("add \"refused\": 75 to \"members\"");
  file_["members"]["refused"] = 75;
  ASSERT_EQ(record(entry("remove", 2, 100) + "," + entry("remove", 1, 200)), 0) << said();
  EXPECT_EQ(asked(), "-2-1+1");
  expect_said("removal of n2 was rejected");
  ASSERT_EQ(shell("\"$clio\" record --server-file servers.json --scenario scenario.json -o run.jsonl --tested tested.json"), 0) << said();
  EXPECT_EQ(nlohmann::json::parse(text_of(project_ / "tested.json"))["member_changes"], (nlohmann::json{{"asked", 1}, {"answered", 1}}));
}

TEST_F(ChangingServers, GiveUpARefusedRemovalButNoAddition) {
  file_["members"] = {
      {"add", "printf {identity} >>asked"}, {"remove", "mkdir {folder}/once && exit 1; exit 75"}, {"returns", "empty"}, {"refused", 75}};
  ASSERT_EQ(record(entry("remove", 2, 100)), 0) << said();
  EXPECT_EQ(asked(), "2") << "it was not emptied";
  expect_said("removal of n2 is abandoned");
  expect_said("the command for the fault \"remove\" never succeeded");
  file_["members"].update({{"add", "printf {identity} >>asked; exit 75"}, {"remove", "true"}});
  EXPECT_EQ(record(entry("remove", 2, 100)), 1);
  EXPECT_TRUE(std::regex_match(asked(), std::regex("55+"))) << asked();
  expect_said("addition of n2 did not succeed");
}

TEST_F(ChangingServers, MayExitButNotCrashWhileTheyAreOut) {
  file_["members"] = {{"add", "true"}, {"remove", "touch {folder}/removed"}};
  const std::string waits = "until rm {folder}/removed 2>/dev/null; do sleep 0.5; done; ";
  add_helper(waits + "exit 3");
  EXPECT_EQ(record(entry("remove", 2, 100)), 0) << said();
  expect_said("the helper of n2 exited with status 3 while it was not a member");
  file_["processes"][1]["command"] = waits + "echo 'panic: nil map'; exit 2";
  EXPECT_EQ(record(entry("remove", 2, 100)), 1) << said();
}

TEST_F(ChangingServers, MayExitAfterTheirAdditionOnlyIfARemovalHadFailed) {
  add_helper("until rm {folder}/removed 2>/dev/null; do sleep 0.1; done; sleep 1");
  for (const int status : {3, 0}) {
    file_["members"] = {{"add", "true"}, {"remove", "touch {folder}/removed; exit " + std::to_string(status)}};
    EXPECT_EQ(record(entry("remove", 2, 100) + "," + entry("add", 2, 300)), status == 0 ? 1 : 0) << said();
  }
}

TEST_F(ChangingServers, ReturnEmptyWithTheirOwnCommand) {
  file_["members"] = {{"add", "ls {folder} | grep old >>asked; true"}, {"remove", "true"}, {"returns", "empty"}};
  add_helper("touch {folder}/old; exec sleep 1000");
  file_["processes"][1]["join_command"] = "echo {identity} {members} {members.ports} {ports} >>asked; exec sleep 1000";
  ASSERT_EQ(record(entry("remove", 1, 100) + "," + entry("add", 1, 1000)), 0) << said();
  EXPECT_TRUE(std::regex_match(asked(), std::regex("4 0,1,2 (\\S+) \\1\n"))) << asked();
}

TEST_F(ChangingServers, MoveByOneVersionAndNeverBackAfterFinalize) {
  file_["versions"] = {{"order", {"a", "b"}}, {"roll_back", "always"}, {"finalize", "printf 'F ' >>asked; false"}};
  add_helper("[ {id} = 0 ] || printf '{id}{version} ' >>asked; exec sleep 1000");
  ASSERT_EQ(record(entry("upgrade", 1, 100, 200) + "," + entry("rollback", 1, 400, 500) + "," + entry("finalize", -1, 600) + "," +
                   entry("crash", 2, 700, 900) + "," + entry("upgrade", 2, 800, 801) + "," + entry("upgrade", 1, 1000, 1100) + "," +
                   entry("upgrade", 0, 1200, 1300) + "," + entry("finalize", -1, 1500) + "," + entry("rollback", 1, 1700, 1800)),
            0)
      << said();
  EXPECT_EQ(asked().substr(6), "1b 1a 2b 1b F ");
  expect_said("finalize was skipped, because not all nodes have been upgraded");
  expect_said("rollback of n1 was skipped, because Clio has already tried to finalize the version");
}

TEST_F(ChangingServers, GetTimeToShutDownUnderAShell) {
  const auto on_sigterm = [this](const std::string& action) {
    root_.write("a project/helper.sh", "trap '" + action + "' TERM; while true; do sleep 1; done");
    return record(entry("restart", 1, 100, 200));
  };
  add_helper("sh helper.sh");
  EXPECT_EQ(on_sigterm("sleep 1; echo flushed >asked; exit 1"), 0) << said();
  EXPECT_EQ(asked(), "flushed\n");
  EXPECT_EQ(on_sigterm("echo kv got signal 15, stopping; exit 1"), 0) << said();
  EXPECT_EQ(on_sigterm("echo panic: nil map; sleep 1; echo bye; exit 2"), 1) << said();
  EXPECT_EQ(on_sigterm(":"), 0) << said();
  expect_said("n1 had not ended 10000 ms after SIGTERM, and was killed");
  EXPECT_EQ(on_sigterm("kill -SEGV $$"), 1) << said();
}

TEST_F(ChangingServers, CountAsDownWhileTheyShutDown) {
  add_helper("trap 'printf v >>asked; sleep 2; printf ^ >>asked; exit' TERM; while true; do sleep 0.2; done");
  root_.write("a project/servers.json", file_.dump());
  ASSERT_EQ(shell("\"$clio\" record --server-file servers.json --clients 1 --ops 8 --think 1s -o run.jsonl "
                  "--faults restart,restart_every=500ms,restart_for=100ms"),
            0);
  EXPECT_TRUE(asked().starts_with("v^v^") && !asked().contains("vv")) << asked();
  expect_said("because another node is still shutting down");
}

TEST_F(ChangingServers, StallInOneSync) {
  ASSERT_EQ(record(R"({"fault": "stall", "node": 0, "at": 0, "until": 5000000, "amount": 1000000})"), 0) << said();
  expect_said("n0 begins a sync that takes 1000 ms");
  const std::string history = text_of(project_ / "run.jsonl");
  EXPECT_NE(history.find(R"("call":1000,"return":null)"), std::string::npos) << history;
  EXPECT_NE(history.find(R"("call":3000000,"return":300)"), std::string::npos) << history;
}

TEST_F(ChangingServers, AreWarnedOfAnUnfinishedUpgrade) {
  file_["versions"] = {{"order", {"a", "b"}}};
  add_helper("echo runs {version}; exec sleep 1000");
  const std::string two = entry("upgrade", 1, 100, 200) + "," + entry("upgrade", 2, 300, 400);
  ASSERT_EQ(record(two), 0) << said();
  expect_said("no run upgraded every node");
  ASSERT_EQ(record(two + "," + entry("upgrade", 0, 500, 600)), 0) << said();
  EXPECT_EQ(said().find("no run upgraded"), std::string::npos) << said();
}

TEST_F(ChangingServers, AreCountedByAGreenGateAndNamedByARedOne) {
  file_["versions"] = {{"order", {"a", "b"}}};
  file_["members"] = {{"add", "true"}, {"remove", "true"}};
  add_helper("echo runs {version}; exec sleep 1000");
  root_.write("a project/servers.json", file_.dump());
  subject().update({{"server_file", "servers.json"}, {"nodes", 3}});
  subject().erase("client");
  config_["faults"]["f"] = "members,versions,command_every=1s,command_for=200ms";
  ASSERT_EQ(gate("gate.json --verbose"), 0) << said();
  for (const char* text : {" done, 0 with an unknown outcome", "nodes ran different versions at the same time in 1 of 1 run",
                           "not tried: the disk faults \"corrupt\", \"io-error\" and \"full\""})
    expect_said(text);
  subject()["fail_on"] = {"runs b"};
  ASSERT_EQ(gate(), 1) << said();
  expect_said("the failure needs a change of versions");
  EXPECT_NE(failure().cause.find("The failure also occurs without a change of members."), std::string::npos) << failure().cause;
}

TEST_F(ChangingServers, AreRefusedWithTheMistakeInTheirFile) {
  const nlohmann::json plain = file_;
  for (const auto& [more, message] : {std::pair{R"({"versions": {"order": ["a", "b"]}})", "use {version} in the command"},
                                      {R"({"versions": {"order": ["a"]}})", "at least two versions"},
                                      {R"({"members": {"add": "true"}})", "members.remove is missing"},
                                      {R"({"members": {"add": "{members.prts}", "remove": "true"}})", "does not name a list"},
                                      {R"({"members": {"add": "a", "remove": "b"}, "faults": {"remove": "c"}})", "a different name"}}) {
    (file_ = plain).update(nlohmann::json::parse(more));
    EXPECT_EQ(record(""), 2) << more;
    expect_said(message);
  }
  file_ = plain;
  EXPECT_EQ(record(entry("remove", 1, 100)), 2);
  expect_said("the server file does not define \"members\"");
  file_["versions"] = {{"order", {"a", "b"}}};
  file_["processes"][0]["first_start"] = "{version}";
  EXPECT_EQ(record(""), 2);
  expect_said("does not use {version}");
}

TEST_F(ChangingServers, LeaveTheNewNamesToFilesThatHaveThem) {
  file_["faults"] = {{"restart", "printf R >>asked"}, {"members", "printf M >>asked"}};
  root_.write("a project/servers.json", file_.dump());
  ASSERT_EQ(shell("\"$clio\" record --server-file servers.json --nodes 1 --clients 1 --ops 30 --think 200ms -o run.jsonl "
                  "--faults restart,members,command_every=500ms,command_for=100ms"),
            0);
  EXPECT_TRUE(asked().contains('R') && asked().contains('M')) << said();
}

}  // namespace
}  // namespace clio::gate
