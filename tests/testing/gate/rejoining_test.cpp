// Every node must come back after the faults. The store is that of the manual.
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class Rejoining : public GateOfServers {
 protected:
  Rejoining() {
    for (const std::string file : {"node.py", "client.py"})
      root_.write("a project/" + file, text_of(clio::test::source_dir() + "/docs/examples/store/" + file));
    root_.write("a project/deaf.py",
                "import socket, sys, time\ns = socket.create_server(('127.0.0.1', int(sys.argv[1])))\ntime.sleep(1e6)\n");
    subject().update({{"server", kServer}, {"client", "exec /usr/bin/python3 -S client.py {ports}"}, {"nodes", 3}});
    config_.update({{"limits", {{"shrink", 1}}}, {"workloads", {{"w", {{"clients", 2}, {"keys", 1}, {"ops", 20}, {"liveness", "5s"}}}}}});
  }

  static constexpr const char* kServer = "exec /usr/bin/python3 -S node.py {id} {folder} {ports}";
  const std::string deaf_ = std::string("[ {id} = 2 ] && ! mkdir {folder}/up && exec /usr/bin/python3 -S deaf.py {port}; ") + kServer;
};

TEST_F(Rejoining, NamesTheNodeThatStaysDeaf) {
  root_.write("a project/restart.json", R"({"settings": {"nodes": 3, "clients": 2, "keys": 1, "liveness": "5s", "rejoin": "yes"},
                                            "plan": [{"session": 0, "op": "write", "key": 0, "value": 1, "at": 2000000}],
                                            "schedule": [{"fault": "crash", "node": 2, "at": 100000, "until": 200000}]})");
  const auto status_with = [&](const std::string& server) {
    return shell("\"$clio\" record --scenario restart.json -o run.jsonl --server " + shell_quoted(server) + " --client " +
                 shell_quoted(subject()["client"].get<std::string>()));
  };
  EXPECT_EQ(status_with(kServer), 0) << said();
  EXPECT_EQ(status_with(deaf_), 1);
  EXPECT_NE(said().find("n2 has not rejoined the cluster: no update succeeded for 5000 ms while only n"), std::string::npos) << said();
}

TEST_F(Rejoining, IsAskedOfASwarmUnlessTheSubjectOptsOut) {
  subject()["server"] = deaf_;
  config_["faults"]["f"] = "swarm,-disk,scale=500ms,slowest=1ms,crash_every=500ms,crash_for=100ms,down_max=1";
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().bug, run::kNotBack);
  subject().update(
      {{"server", "echo ERROR no metrics; " + deaf_}, {"fail_on", {"ERROR"}}, {"known", {{{"name", "#7"}, {"as", {"assertion"}}}}}});
  ASSERT_EQ(gate(), 1) << "a known failure switches nothing off\n" << said();
  EXPECT_EQ(failure().bug, run::kNotBack);
  subject()["settings"] = {{"rejoin", "no"}};
  EXPECT_EQ(gate(), 0) << said();
  EXPECT_TRUE(has_said("not checked in 1 run: whether every node rejoins the cluster, because the setting \"rejoin\" is not enabled"))
      << said();
}

TEST_F(Rejoining, PausesTheLeaderLast) {
  for (const auto& [leader, order] : {std::pair{"0", "120"}, {"1", "201"}}) {
    const std::string store = "exec /usr/bin/python3 -S tiny_store.py ";
    ASSERT_EQ(
        shell(std::string("\"$clio\" record --nodes 3 --clients 3 --ops 6 --read-ratio 0 --rejoin yes -o run.jsonl --trace trace.jsonl") +
              " --server '[ {id} = " + leader + " ] && echo became leader; " + store + "server {port} {folder}' --client '" + store +
              "client {port}' >/dev/null 2>&1; grep -o 'pause of n., to check' trace.jsonl | uniq | tr -dc 0-9"),
        0);
    EXPECT_EQ(said(), order);
  }
}

TEST_F(Rejoining, FailsTheGateIfItsCalibrationRunFails) {
  subject().update({{"server", std::string("(while [ ! -s {folder}/log ]; do sleep 1; done; echo ERROR late) & ") +
                                   "exec /usr/bin/python3 -S tiny_store.py server {port} {folder}"},
                    {"client", "exec /usr/bin/python3 -S tiny_store.py client {ports[0]}"},
                    {"fail_on", {"ERROR"}}});
  config_["faults"]["f"] = "swarm,scale=500ms,slowest=1ms";
  config_["workloads"]["w"].update({{"object", "register"}, {"cas-ratio", 0}, {"opening-reads", "yes"}});  // no other one is needed
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_TRUE(result().cases.at(0).survey_failure.ends_with("ERROR late")) << said();
  EXPECT_EQ(result().cases.at(0).bugs.size(), 1U) << "it may need n0\n" << said();
}

TEST_F(Rejoining, IsNotAskedOfAStoreThatNeedsANodeAnyway) {
  set_flaws("");
  subject()["client"] = "exec /usr/bin/python3 -S tiny_store.py client {ports[0]}";
  config_["faults"]["f"] = "swarm,scale=500ms,slowest=1ms";
  config_["seeds"]["count"] = 2;  // the first seed aims its faults at messages between nodes, and these nodes send none
  config_["workloads"]["w"].update({{"object", "register"}, {"cas-ratio", 0}});
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_EQ(result().cases.at(0).coverage.rejoined.asked, 0U);
  EXPECT_TRUE(has_said("whether every node rejoins the cluster, because updates stop while a minority is paused")) << said();

  subject()["settings"] = {{"rejoin", "yes"}};
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_NE(said().find("even without faults"), std::string::npos) << said();
}

}  // namespace
}  // namespace clio::gate
