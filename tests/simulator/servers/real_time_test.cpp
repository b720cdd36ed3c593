// The user's own servers in real time: how they start, fail and are broken. Faults come from given schedules, and no test depends on how
// long anything takes.
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "base/text/shell_word.hpp"
#include "src/simulator/runtime/process_tree.hpp"
#include "src/simulator/servers/system_run.hpp"
#include "src/testing/record/child.hpp"
#include "src/testing/record/settings.hpp"
#include "tests/adapters/systems/record_system.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

class RealTime : public testing::Test {
 protected:
  using FaultKind = run::Fault::Kind;
  using What = run::TraceEvent::What;
  static constexpr store::Time kMs = store::kMillisecond;

  RealTime() {
    config_.nodes = 1;
    config_.workload = {.sessions = 1, .operations = 4, .keys = 1, .reads = 0, .think = 0};
    config_.settle = 0;
    config_.deadline = 60 * store::kSecond;
    config_.trace = true;
  }
  void SetUp() override {
    if (std::system((python_ + " -c '' 2>/dev/null").c_str()) != 0) GTEST_SKIP() << "python3 is not installed";
  }
  void TearDown() override { EXPECT_TRUE(children_of(getpid()).empty()) << "a process is left behind"; }

  /// Returns why there was no run, or nothing.
  std::string record() {
    Result<RecordedRun, std::string> run = record_system(config_, run_, files_ / ("history" + std::to_string(++runs_)));
    if (run) result_ = std::move(run->result);
    return run ? "" : run.error();
  }
  void schedule(FaultKind kind, std::size_t node, store::Time at, store::Time until) {
    if (!config_.schedule) config_.schedule.emplace();
    config_.schedule->push_back({.kind = kind, .at = at, .until = until, .nodes = {store::node_at(node)}});
  }
  /// One session that writes at these times.
  void plan_writes(const std::vector<store::Time>& times) {
    config_.plan.emplace();
    for (const store::Time at : times) config_.plan->push_back({.operation = store::Operation::write, .value = at + 1, .at = at});
  }
  void use_file(const std::string& json) {
    run_.servers.server.clear();
    run_.servers.server_file = files_.write("servers.json", json);
  }
  [[nodiscard]] std::string kept(const std::string& name) const {
    std::ifstream file(run_.folder + "/" + name);
    return {std::istreambuf_iterator<char>(file), {}};
  }
  [[nodiscard]] std::ptrdiff_t traced(What what, const std::string& text = "") const {
    return std::count_if(result_.trace.begin(), result_.trace.end(),
                         [&](const run::TraceEvent& event) { return event.what == what && has(event.text, text); });
  }
  static testing::AssertionResult has(const std::string& text, const std::string& part) {
    return testing::AssertionResult(text.contains(part)) << text;
  }

  test::TemporaryFolder files_;
  const std::string python_ = access("/usr/bin/python3", X_OK) == 0 ? "/usr/bin/python3 -S" : "python3 -S";
  const std::string tiny_ = python_ + " " + shell_quoted(test::source_dir() + "/tests/simulator/servers/stores/tiny.py");
  const std::string server_ = tiny_ + " {id} {folder} {ports}";
  run::Scenario config_ = default_system_config();
  SystemRun run_{.servers = {.server = server_, .client = tiny_ + " {ports}"}, .folder = files_ / "the run's folder"};
  ClientRunResult result_;
  int runs_ = 0;
};

TEST_F(RealTime, ServersReachEachOtherThroughProxiesThatTellTheTrace) {
  config_.nodes = 2;
  ASSERT_EQ(record(), "");
  EXPECT_EQ(result_.ok, 5u);
  EXPECT_EQ(kept("n1/k0"), kept("n0/k0"));
  EXPECT_EQ(traced(What::delivered, "bytes: {"), 10) << "each write, also the closing one, and its answer after the half-close";
  EXPECT_EQ(traced(What::invoked), 5);
  EXPECT_TRUE(std::ranges::is_sorted(result_.trace, [](const auto& one, const auto& other) { return one.at < other.at; }));
  EXPECT_EQ(kept("logs/n1-server.log"), "clio: started\nfound []\nclio: the run is over\n");
}

TEST_F(RealTime, ANodeThatGoesRoundTheProxyIsNamed) {
  const auto bypasses = [&] {
    EXPECT_EQ(record(), "");
    std::string told;
    for (const Warning& remark : result_.remarks) told += remark.code == "bypassed-proxy" ? remark.text : "";
    return told;
  };
  config_.nodes = 2;
  schedule(FaultKind::partition, 0, 0, 50 * kMs);
  plan_writes({600 * kMs});
  EXPECT_EQ(bypasses(), "");
  ASSERT_EQ(mkfifo((files_ / "pipe").c_str(), 0600), 0);
  run_.servers.server = "TELLS_ITS_OWN_PORT=" + shell_quoted(files_ / "pipe") + " " + server_;
  const std::string told = bypasses();
  EXPECT_TRUE(has(told, "n1 connects directly to n0's own {port}"));
  EXPECT_TRUE(has(told, "{advertised_port}"));
}

TEST_F(RealTime, ACrashKeepsTheFolderWithOneServerAndWithTwo) {
  schedule(FaultKind::crash, 0, 0, 50 * kMs);
  plan_writes({});
  run_.servers.server = "touch {folder}/life$(ls {folder} | wc -l); " + server_;
  for (config_.nodes = 1; config_.nodes <= 2; ++config_.nodes) {
    ASSERT_EQ(record(), "");
    EXPECT_TRUE(has(kept("logs/n0-server.log"), "found ['life0']\nclio: crashed at "));
    EXPECT_EQ(traced(What::logged, "found ['life0', 'life1']"), 1);
    EXPECT_EQ(traced(What::stopped), 1);
    EXPECT_EQ(result_.faults.size(), 1u);
    EXPECT_TRUE(result_.exits.empty());
    EXPECT_EQ(result_.unavailable, "");
  }
}

TEST_F(RealTime, AServerThatIsDownRefusesConnections) {
  schedule(FaultKind::crash, 0, 0, 60 * store::kSecond);
  config_.duration = 0;
  config_.workload.think = 10 * kMs;
  ASSERT_EQ(record(), "");
  EXPECT_GE(result_.failed, 2u);
}

TEST_F(RealTime, FaultsOfOneNodeMayOverlap) {
  plan_writes({});
  schedule(FaultKind::pause, 0, 0, 30 * kMs);
  schedule(FaultKind::pause, 0, 5 * kMs, 10 * kMs);
  schedule(FaultKind::crash, 0, 15 * kMs, 40 * kMs);
  schedule(FaultKind::crash, 0, 20 * kMs, 50 * kMs);
  schedule(FaultKind::pause, 0, 45 * kMs, 60 * kMs);
  ASSERT_EQ(record(), "");
  EXPECT_EQ(traced(What::stopped), 1);
  EXPECT_EQ(traced(What::started), 2);
  EXPECT_EQ(result_.unavailable, "");
}

TEST_F(RealTime, ReplaceEmptiesTheFolderAndSetsItUpAgain) {
  use_file(R"({"setup": "cp {folder}/conf/a {folder}/$COPY", "environment": {"COPY": "copy{id}"}, "ready": "test -e {folder}/old",
    "processes": [{"files": {"conf/a": ["node {id}"]}, "command": "ls {folder} | xargs; touch {folder}/old; )" +
           server_ + R"("}]})");
  plan_writes({});
  schedule(FaultKind::replace, 0, 0, 10 * kMs);
  ASSERT_EQ(record(), "");
  EXPECT_EQ(traced(What::logged, "server: conf copy0"), 1);
  EXPECT_EQ(traced(What::logged, "copy0 old"), 0);
  EXPECT_EQ(kept("n0/copy0"), "node 0\n");
}

TEST_F(RealTime, AResetEndsTheConnectionsOfClients) {
  schedule(FaultKind::reset, 0, 0, 0);
  plan_writes({20 * kMs, 30 * kMs});
  ASSERT_EQ(record(), "");
  ASSERT_EQ(result_.notes.size(), 1u);
  EXPECT_TRUE(has(result_.notes[0], "ConnectionResetError"));
  EXPECT_EQ(result_.ok, 2u);
}

TEST_F(RealTime, APartitionCutsASingleServerOffFromItsClients) {
  config_.schedule = {{.kind = FaultKind::partition, .at = 0, .until = 200 * kMs, .side = store::NodeSet::first(1)}};
  plan_writes({10 * kMs});
  ASSERT_EQ(record(), "");
  const auto completed = std::ranges::find_if(result_.trace, [](const auto& event) { return event.what == What::completed; });
  ASSERT_NE(completed, result_.trace.end());
  EXPECT_GE(completed->at, 199 * kMs);
}

TEST_F(RealTime, AServerThatDoesNotStartIsReportedWithItsOutputAndAdvice) {
  const std::pair<std::string, std::string> cases[] = {
      {"./no-such-server", "not found\nThe shell did not find the command."},
      {"echo one; echo no {folder}/x >&2; exit 3", "server of n0 exited with status 3\n  one\n  no " + run_.folder + "/n0/x\n"},
      {"sleep 60 &", "server of n0 exited with status 0\nA server must stay in the foreground"},
      {"serve {prot}", "{prot} is not a placeholder; expected {id}, "},
  };
  for (const auto& [command, message] : cases) {
    run_.servers.server = command;
    EXPECT_TRUE(has(record(), message));
  }
  use_file(R"({"setup": "echo no disk; false", "processes": [{"command": "sleep 60"}]})");
  EXPECT_TRUE(has(record(), "setup of n0 exited with status 1\n  no disk"));
}

TEST_F(RealTime, ServersThatNeverGetReadyAreReported) {
  config_.liveness = 50 * kMs;
  run_.servers.server = "sleep 60";
  const std::string message = record();
  EXPECT_TRUE(has(message, "the servers are not ready after 50 ms: n0 does not listen on its port "));
  EXPECT_TRUE(has(message, "raise --liveness"));
  use_file(R"({"ready": "sleep 60", "processes": [{"command": "sleep 60"}]})");
  EXPECT_TRUE(has(record(), "the ready command has not ended"));
}

TEST_F(RealTime, AServerThatKeepsEndingIsReportedOnceAndStartedAgain) {
  run_.servers.server =
      "touch {folder}/life$(ls {folder} | wc -l); case $(ls {folder} | wc -l) in 2|3) echo corrupt; exit 7;; esac; " + server_;
  plan_writes({});
  schedule(FaultKind::crash, 0, 0, 10 * kMs);
  ASSERT_EQ(record(), "");
  ASSERT_EQ(result_.exits.size(), 1u);
  EXPECT_TRUE(has(result_.exits[0].text(), "server of n0 exited with status 7 at "));
  EXPECT_TRUE(has(result_.exits[0].text(), "; Clio restarts it (this happened 2 times; the first is shown)\n  corrupt"));
  EXPECT_EQ(traced(What::stopped, "exited with status 7"), 2);
  EXPECT_EQ(result_.unavailable, "");
}

TEST_F(RealTime, ATranslatedPortGetsTheAddressThatLeadsThroughTheProxy) {
  const std::string tell = files_.write("tell.py", R"(import socket, sys
own, advertised = sys.argv[1:]
listener = socket.create_server(("127.0.0.1", int(own)))
socket.create_connection(("127.0.0.1", int(advertised))).sendall(f"call 127.0.0.1:{own}".encode())
sys.exit(listener.accept()[0].recv(100).decode().replace(advertised, "advertised"))
)");
  use_file(R"({"translated_ports": ["peer"], "processes": [{"command": ")" + python_ + " " + tell +
           R"( {peer_port} {advertised_peer_port}"}]})");
  EXPECT_TRUE(has(record(), "\n  call 127.0.0.1:advertised\n"));
}

TEST_F(RealTime, OnlySigkillOfAFencedServerIsNoFailure) {
  const std::string lives = "touch {folder}/life$(ls {folder} | wc -l); case $(ls {folder} | wc -l) in 2) kill -9 $$;; 3) exit 7;; esac; ";
  use_file(R"({"processes": [{"fenced": true, "command": ")" + lives + server_ + R"("}]})");
  plan_writes({});
  schedule(FaultKind::crash, 0, 0, 10 * kMs);
  ASSERT_EQ(record(), "");
  ASSERT_EQ(result_.exits.size(), 1u);
  EXPECT_TRUE(has(result_.exits[0].text(), "server of n0 exited with status 7 at "));
  EXPECT_TRUE(has(testing::PrintToString(result_.events), "server of n0 was fenced at "));
  EXPECT_EQ(traced(What::stopped, "signal"), 0);
}

TEST_F(RealTime, DatagramsAskForTheSimulator) {
  config_.nodes = 2;
  run_.servers.server =
      python_ + R"( -c 'import socket; socket.socket(type=socket.SOCK_DGRAM).sendto(b"x", ("127.0.0.1", {ports[1]}))'; sleep 60)";
  EXPECT_TRUE(has(record(), "a UDP datagram was sent to n1, but --runtime tcp supports only TCP; use --runtime sim"));
}

TEST_F(RealTime, LogsOfAFailedStartOutliveTheTemporaryFolder) {
  run_.folder.clear();
  run_.servers.server = "echo why; false";
  const std::string message = record(), before = "\nthe servers' logs are in ";
  ASSERT_TRUE(has(message, before));
  run_.folder = message.substr(message.find(before) + before.size());
  EXPECT_EQ(kept("n0-server.log"), "clio: started\nwhy\nclio: exited with status 1\n");
  std::filesystem::remove(run_.folder + "/n0-server.log");
  EXPECT_TRUE(std::filesystem::remove(run_.folder));
}

TEST_F(RealTime, OnlyWhatClioHasMadeInAFolderIsDeleted) {
  run_.servers.server = "ls {folder} | wc -l; touch {folder}/old; false";
  files_.write("the run's folder/n1/precious", "kept");
  for (int run = 0; run < 2; ++run) EXPECT_TRUE(has(record(), "exited with status 1\n  0\n"));
  config_.nodes = 2;
  EXPECT_TRUE(has(record(), "the directory contains n1, which Clio did not create; remove it, or pass a different directory"));
  EXPECT_EQ(kept("n1/precious"), "kept");
}

TEST_F(RealTime, NoServerOutlivesAKilledClio) {
  const std::string fifo = files_ / "fifo";  // its end shows that the server and its child are gone
  ASSERT_EQ(mkfifo(fifo.c_str(), S_IRUSR | S_IWUSR), 0);
  const std::string server = "exec >" + shell_quoted(fifo) + "; setsid sleep 600 & echo runs; sleep 600";
  Result<Child, std::string> clio = Child::start(test::clio_program(), {"record", "--runtime", "tcp", "--nodes", "1", "--server", server,
                                                                        "--client", "cat", "--folder", run_.folder, "-o", files_ / "out"});
  ASSERT_TRUE(clio.has_value());
  std::ifstream from_server(fifo);
  std::string line;
  ASSERT_TRUE(std::getline(from_server, line));
  clio->kill_and_wait();
  EXPECT_FALSE(std::getline(from_server, line));
}

}  // namespace
}  // namespace clio
