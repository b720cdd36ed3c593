// `clio record --server` as a command: its header, summary, exit status and scenarios.
// tests/apps/cli/transcripts/record_servers.txt has the command lines that it refuses.

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <nlohmann/json.hpp>
#include <string>

#include "base/text/shell_word.hpp"
#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/runtime/own_output.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/testing/record/replay_options.hpp"
#include "src/testing/record/scenario_file.hpp"
#include "src/testing/record/settings.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

TEST(ScenarioOfServers, ReadsBackAsTheSameRun) {
  for (const std::size_t nodes : {1U, 2U, 5U}) {
    ServersScenario scenario;
    run::Scenario& config = scenario.config;
    config = default_system_config();
    config.nodes = nodes;
    config.duration = 60 * store::kSecond;
    config.faults = faults_of_servers("all,replace", RuntimeKind::sim).value();
    config.date = 1'896'048'000;
    config.schedule = schedule_of_servers(config);
    config.plan = plan_of_clients(config);

    const std::string json = scenario_json(scenario);
    const Result<ServersScenario, std::string> read = read_scenario_of_servers(json, RuntimeKind::sim);
    ASSERT_TRUE(read) << read.error();
    EXPECT_EQ(read->config.faults, config.faults);
    EXPECT_EQ(read->config.plan, config.plan);
    EXPECT_EQ(read->config.date, config.date);
    EXPECT_EQ(scenario_json(*read), json);
    EXPECT_NE(json.find(R"("fault":"reset")"), std::string::npos);
    EXPECT_NE(json.find(R"("amount":-)"), std::string::npos);
  }
}

TEST(ScenarioOfServers, AndThatOfTheStoreRefuseEachOthersFaults) {
  const auto with = [](const std::string& settings, const std::string& kind) {
    return R"({"settings": )" + settings + R"(, "schedule": [{"fault": ")" + kind + R"(", "node": 0, "at": 1, "until": 2}]})";
  };
  EXPECT_TRUE(read_scenario_of_servers(with("{}", "reset"), RuntimeKind::tcp));
  EXPECT_FALSE(read_scenario_of_servers(with("{}", "leave"), RuntimeKind::sim));
  EXPECT_FALSE(read_scenario(with(R"({"protocol": "quorum"})", "restart")));
}

TEST(ReplayOptions, NameTheOperationsWhereADurationWouldChooseThem) {
  TestDescription test = description_of({.server = "node {id}", .client = "./client"}, RuntimeKind::tcp);
  test.scenario.duration = 60 * run::kSecond;
  EXPECT_EQ(options_of(test, default_scenario(test)),
            "--server 'node {id}' --client ./client --runtime tcp --ops 2000 --seed 1 --duration 60000000");
}

TEST(ReplayOptions, NameTheKindsOfFaults) {
  TestDescription test = description_of({.server_file = "servers.json"}, RuntimeKind::sim);
  for (const std::string list : {"all", "all,replace", "partition,disk,loss=0.5", "reset,crash_every=1000000,crash_for=3000000"}) {
    test.scenario.faults = faults_of_servers(list, RuntimeKind::sim).value();
    EXPECT_EQ(options_of(test, default_scenario(test)), "--server-file servers.json --runtime sim --faults " + list + " --seed 1");
  }
}

TEST(OwnOutput, IsKnownByNameOrContent) {
  const TemporaryFolder folder;
  folder.write("run.jsonl.rec", "");
  folder.write("history", R"({"clio":1})");
  folder.write("kept/n0/data", "1");
  folder.write("kept/logs/n0-server.log", "");
  folder.write("results/7/report.html", "");
  for (const char* name : {"run.jsonl.rec", "history", "kept", "results", "__pycache__"}) EXPECT_TRUE(is_own_output(folder / name)) << name;

  folder.write("node.py", "import os");
  folder.write("package/index.html", "");
  folder.write("package/main.py", "");
  for (const char* name : {"node.py", "package"}) EXPECT_FALSE(is_own_output(folder / name)) << name;
}

/// Runs the small store in Python, from a copy of its folder.
class RecordServers : public testing::Test {
 protected:
  static constexpr const char* kStore = "python3 store.py {id} {folder} {ports}";
  static constexpr const char* kShort = " --nodes 2 --clients 1 --keys 1 --think 100ms";

  void SetUp() override {
    if (const auto made = simulated_runtime(folder_.path().string(), default_system_config()); !made) GTEST_SKIP() << made.error();
    if (shell("command -v python3") != 0) GTEST_SKIP() << "Python is not installed";
    std::filesystem::copy(source_dir() + "/tests/simulator/servers/stores", folder_ / "work");
  }

  /// The exit status. What the command printed is in `printed_`.
  int shell(const std::string& command) {
    std::filesystem::create_directories(folder_ / "work");
    const std::string programs = std::filesystem::path(clio_program()).parent_path().string();
    const std::string line = "cd " + shell_quoted(folder_ / "work") + "; PATH=" + shell_quoted(programs) +
                             ":/usr/bin:$PATH; TMPDIR=" + shell_quoted(folder_.path().string()) + " " + command + " >../printed 2>&1";
    const int status = std::system(line.c_str());
    printed_ = file("../printed");
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  }
  int record(const std::string& server, const std::string& options) {
    return shell("clio record --server " + shell_quoted(server) + " --client 'python3 client.py {ports}' " + options);
  }
  [[nodiscard]] std::string file(const std::string& name) const {
    std::ifstream in(folder_ / ("work/" + name));
    return {std::istreambuf_iterator<char>(in), {}};
  }
  [[nodiscard]] nlohmann::json header_of_file(const std::string& name) const {
    const std::string text = file(name);
    return nlohmann::json::parse(text.substr(0, text.find('\n')));
  }
  [[nodiscard]] bool printed(const std::string& words) const { return printed_.contains(words); }

  TemporaryFolder folder_;
  std::string printed_;
};

TEST_F(RecordServers, TheHeaderRepeatsTheRunBesideTheOutputOfTheFirst) {
  const std::string options = std::string(kShort) + " --faults crash,crash_every=1000000,crash_for=300000 --duration 3s";
  ASSERT_EQ(record(std::string("ls -a; ") + kStore, options + " -o first --trace first.trace --folder runs/1"), 0) << printed_;
  EXPECT_TRUE(printed("--runtime sim") && printed("--ops 30 ") && printed("of virtual time") && printed("runs/1/logs")) << printed_;

  ASSERT_EQ(shell(header_of_file("first")["about"].get<std::string>() + " -o second --trace second.trace --folder runs/2"), 0) << printed_;
  EXPECT_EQ(file("first"), file("second"));
  EXPECT_EQ(file("first.trace"), file("second.trace"));
  EXPECT_NE(file("runs/1/logs/n0-server.log").find("store.py"), std::string::npos);
  EXPECT_EQ(file("runs/1/logs/n0-server.log"), file("runs/2/logs/n0-server.log"));
}

TEST_F(RecordServers, SaysWhenTheOperationsEndALongRunEarly) {
  ASSERT_EQ(record(kStore, std::string(kShort) + " --ops 3 --duration 60s -o run.jsonl"), 0) << printed_;
  EXPECT_TRUE(printed("all operations finished before --duration elapsed; pass --ops 600 to fill the whole duration")) << printed_;
}

TEST_F(RecordServers, SaysThatADurationWithoutUnitIsInMicroseconds) {
  ASSERT_EQ(record(kStore, std::string(kShort) + " --ops 3 --faults crash --duration 10 -o run.jsonl"), 0) << printed_;
  EXPECT_TRUE(printed("A duration is in microseconds unless it has a unit")) << printed_;
}

TEST_F(RecordServers, PrintsWhenAFaultReallyEnded) {
  ASSERT_EQ(record(kStore, std::string(kShort) + " --ops 5 --faults clog,clog_every=100ms,clog_for=1h -o run.jsonl"), 0) << printed_;
  EXPECT_TRUE(printed("clog") && printed(" ms to ") && !printed("to 10000 ms")) << printed_;
}

TEST_F(RecordServers, LossEndsWithTheDuration) {
  const std::string options = " --nodes 1 --clients 1 --keys 1 --think 500ms --ops 20 --faults loss=1 --duration 1s";
  ASSERT_EQ(record(kStore, options + " -o run.jsonl"), 0) << printed_;
  EXPECT_TRUE(printed(" ok") && !printed(": 1 ok") && !printed(": 0 ok")) << printed_;
}

TEST_F(RecordServers, AServerThatEndsByItselfFailsTheRunWithoutShowingItsPassword) {
  const std::string server = std::string("PASSWORD=opensesame; ") + kStore + " & sleep 2; echo giving up on $PASSWORD; exit 3";
  ASSERT_EQ(record(server, std::string(kShort) + " --ops 30 -o run.jsonl --trace run.trace"), 1) << printed_;
  EXPECT_TRUE(printed("exited with status 3") && printed("giving up on ***") && printed("logs are in")) << printed_;
  EXPECT_NE(file("run.trace").find(R"("event":"stopped","node":0,"text":"exited with status 3")"), std::string::npos);
  EXPECT_NE(file("run.trace").find(R"("event":"logged","node":0,"text":"giving up on ***")"), std::string::npos);
  EXPECT_EQ((printed_ + file("run.jsonl") + file("run.trace")).find("opensesame"), std::string::npos);
}

TEST_F(RecordServers, NamesTheCallThatWasRefusedBeforeAProgramFailed) {
  const std::string ring = "python3 -c 'import ctypes, sys; sys.exit(-ctypes.CDLL(None).syscall(425, 8, 0))'";
  const std::string options = " --nodes 1 --clients 1 --keys 1 --think 100ms --ops 30 --liveness 10s -o run.jsonl";
  const std::string refused = "the simulator refused io_uring_setup (ENOSYS) ";
  EXPECT_EQ(record(ring, options), 2);
  EXPECT_TRUE(printed(refused + "just before the server of n0 exited. This limitation of the simulator")) << printed_;
  EXPECT_EQ(record(ring + "; sleep 99", options), 2);
  EXPECT_TRUE(printed(refused + "before the server of n0 failed to respond")) << printed_;
  EXPECT_EQ(record(std::string(kStore) + " & sleep 2; " + ring, options), 2);
  EXPECT_TRUE(printed(refused + "just before the server of n0 exited")) << printed_;
  EXPECT_EQ(shell("rm run.jsonl.rec"), 0);  // as at every limit, the recording stays
  EXPECT_EQ(shell("clio record --server " + shell_quoted(kStore) + " --client " + shell_quoted(ring) + options), 2);
  EXPECT_TRUE(printed(refused + "just before the client of session 0 exited")) << printed_;

  const std::string fails_each_request =
      "python3 -c 'import ctypes, socket\nserver = socket.create_server((\"127.0.0.1\", {port}))\n"
      "while True: server.accept()[0].close(), ctypes.CDLL(None).syscall(425, 8, 0)'";
  EXPECT_EQ(record(fails_each_request, options), 2);
  EXPECT_TRUE(printed(refused + "before the server of n0 failed to respond")) << printed_;

  EXPECT_EQ(record(ring + "; sleep 8; exit 3", options), 2);
  EXPECT_FALSE(printed("refused")) << printed_;
}

TEST_F(RecordServers, NamesTheDateWhenACertificateIsNotYetValid) {
  const std::string server = std::string("[ $(date +%Y) -gt 2024 ] || { echo certificate is not yet valid; exit 1; }; ") + kStore;
  const std::string options = std::string(kShort) + " --ops 3 -o run.jsonl";
  EXPECT_EQ(record(server, options), 2);
  EXPECT_TRUE(printed("The simulated date is 2023-11-14T22:13:20Z; for a later date, pass --date tomorrow")) << printed_;
  EXPECT_EQ(record(server, options + " --date tomorrow"), 0) << printed_;
  EXPECT_NE(header_of_file("run.jsonl")["about"].get<std::string>().find(" --date 20"), std::string::npos);
  EXPECT_EQ(record(server, options + " --date tomorrow --runtime tcp"), 2);
  EXPECT_TRUE(printed("--date needs --runtime sim")) << printed_;
}

TEST_F(RecordServers, HostsHaveThreeCoresUnlessASettingOrAScenarioSaysOtherwise) {
  const auto needing = [](const std::string& cores) { return "test $(nproc) = " + cores + " && " + kStore; };
  const std::string options = std::string(kShort) + " --ops 3 -o run.jsonl";
  EXPECT_EQ(record(needing("3"), options), 0) << printed_;
  EXPECT_EQ(record(needing("1"), options + " --start-seed 2"), 0) << printed_;
  EXPECT_EQ(record(needing("3"), options + " --start-seed 2 --faults threads"), 0) << printed_;
  EXPECT_EQ(record(needing("8"), options + " --cores 8"), 0) << printed_;
  EXPECT_EQ(record(needing("8"), options + " --cores 8 --runtime tcp"), 2);
  EXPECT_TRUE(printed("--cores needs --runtime sim")) << printed_;
  folder_.write("work/old.json", R"({"settings": {"nodes": 1, "ops": 3}})");
  EXPECT_EQ(record(needing("1"), "--scenario old.json -o run.jsonl"), 0) << printed_;
  folder_.write("work/new.json", R"({"settings": {"nodes": 1, "ops": 3, "cores": 2}})");
  EXPECT_EQ(record(needing("2"), "--scenario new.json -o run.jsonl"), 0) << printed_;
}

TEST_F(RecordServers, AScenarioIsComparedWithWhatItExpects) {
  const auto expecting = [&](const std::string& holds) {
    folder_.write("work/one.json", R"({"settings": {"nodes": 1, "clients": 1, "keys": 1},
      "plan": [{"session": 0, "op": "write", "at": 1000}],
      "schedule": [{"fault": "crash", "node": 0, "at": 200000, "until": 400000}], "expect": {"linearizable": )" +
                                       holds + "}}");
    return record(kStore, "--scenario one.json -o run.jsonl");
  };
  EXPECT_EQ(expecting("true"), 0) << printed_;
  EXPECT_TRUE(printed("crash of n0")) << printed_;
  EXPECT_EQ(header_of_file("run.jsonl")["expect"]["linearizable"], true);
  EXPECT_EQ(expecting("false"), 1) << printed_;
  EXPECT_TRUE(printed("FAILED: the scenario requires")) << printed_;
}

TEST_F(RecordServers, TheLimitOnSpinningCanBeSet) {
  const std::string spinning = " clio record --server 'while :; do :; done' --nodes 1 --client cat -o run.jsonl";
  EXPECT_EQ(shell("CLIO_SPIN_LIMIT=100ms" + spinning), 2);
  EXPECT_TRUE(printed("CPU")) << printed_;
  EXPECT_EQ(shell("CLIO_SPIN_LIMIT=soon" + spinning), 2);
  EXPECT_TRUE(printed("CLIO_SPIN_LIMIT is \"soon\"; expected a duration")) << printed_;
}

}  // namespace
}  // namespace clio::test
