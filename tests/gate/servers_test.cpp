// The gate of the user's own servers, as the program runs it in a project's folder. The store is tests/gate/tiny_store.py.
#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <nlohmann/json.hpp>

#include "adapters/text/shell_word.hpp"
#include "src/gate/result.hpp"
#include "src/tracer/simulator.hpp"
#include "tests/gate/files.hpp"
#include "tests/report/json_schema.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

bool says(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

class GateOfServers : public testing::Test {
 protected:
  void SetUp() override {
    if (!fs::exists("/usr/bin/python3")) GTEST_SKIP() << "/usr/bin/python3 is missing";
    try {
      (void)tracer::Simulator::make(
          {.seed = 1, .data_folder = root_.path().string(), .fate = {}, .arrived = {}, .unlisted = {}, .call_log = {}});
    } catch (const tracer::Error& error) {
      GTEST_SKIP() << error.what();
    }
    root_.write("a project/tiny_store.py", text_of(clio::test::source_dir() + "/tests/gate/tiny_store.py"));
  }

  void set_flaws(const std::string& flaws) {
    subject()["server"] = "exec /usr/bin/python3 -S tiny_store.py server {port} {folder} " + flaws;
  }
  nlohmann::json& subject() { return config_["subjects"][0]; }

  /// Runs a command in the project. Its output goes to said().
  int shell(const std::string& command) const {
    const std::string line = "cd " + shell_quoted(project_.string()) + " && clio=" + shell_quoted(clio::test::clio_program()) + " && { " +
                             command + "\n} >" + shell_quoted(root_ / "said") + " 2>&1";
    const int status = std::system(line.c_str());
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  }
  [[nodiscard]] std::string said() const { return text_of(root_.path() / "said"); }

  int gate(const std::string& arguments = "gate.json") const {
    root_.write("a project/gate.json", config_.dump());
    return shell("\"$clio\" gate " + arguments);
  }
  [[nodiscard]] fs::path latest() const { return project_ / "clio-gate/latest"; }
  [[nodiscard]] GateResult result() const { return read_result(text_of(latest() / "result.json")).value(); }
  [[nodiscard]] Failure failure() const { return result().cases.at(0).failures.at(0); }

  /// The result without its times and places.
  [[nodiscard]] std::string findings() const {
    GateResult all = result();
    all.folder.clear(), all.elapsed_ms = 0;
    for (CaseResult& one : all.cases) {
      for (Failure& kept : one.failures) kept.command.clear();
    }
    return result_json(all);
  }

  clio::test::TemporaryFolder root_;
  fs::path project_ = root_.path() / "a project";
  nlohmann::json config_ = nlohmann::json::parse(R"({
    "clio_gate": 1, "seeds": {"count": 1}, "run_twice": 0, "keep": {"failing": 1, "sampled": 0},
    "workloads": {"w": {"ops": 20, "clients": 1, "keys": 2, "think": 200000}},
    "subjects": [{"name": "tiny", "client": "exec /usr/bin/python3 -S tiny_store.py client {ports}", "nodes": 1,
                  "keeps": ["linearizable"]}]})");
  static constexpr const char* kCrashes = "crash,pause,delay,disk,crash_every=1000000,crash_for=300000,pause_for=300000";
};

TEST_F(GateOfServers, ShrinksALostWriteNamesItsFaultsAndReplaysItElsewhere) {
  set_flaws("no-fsync");
  config_["faults"]["f"] = kCrashes;
  ASSERT_EQ(gate(), 1) << said();
  const Failure found = failure();
  EXPECT_EQ(found.grade, Grade::violated);
  EXPECT_EQ(found.operations_after, 2U);
  EXPECT_EQ(found.shrinking, "");
  ASSERT_EQ(found.needed_faults.size(), 2U) << said();
  EXPECT_TRUE(found.needed_faults[0].starts_with("crash of n0 from "));
  EXPECT_EQ(found.needed_faults[1], "disk");
  for (const std::string& report :
       {std::string("summary.md"), std::string("junit.xml"), std::string("results.sarif"), found.folder + "/report.html"})
    EXPECT_TRUE(says(text_of(latest() / report), "does not fail if any one of these faults is left out")) << report;
  for (const char* file : {"trace.jsonl", "logs/n0-server.log", "smallest-trace.jsonl", "smallest-logs/n0-server.log"})
    EXPECT_NE(text_of(latest() / found.folder / file), "") << file;
  const auto schema = nlohmann::json::parse(text_of(clio::test::source_dir() + "/docs/schema/gate-result.schema.json"));
  EXPECT_EQ(clio::test::schema_violation(schema, schema, nlohmann::json::parse(text_of(latest() / "result.json"))), "");

  fs::rename(project_, root_.path() / "moved");
  project_ = root_.path() / "moved";
  const std::string repro = "clio-gate/latest/" + found.folder + "/repro.sh";
  EXPECT_EQ(shell(repro), 1) << said();
  EXPECT_TRUE(says(said(), "The replay has the same bytes.") && says(said(), "linearizable is violated")) << said();
  EXPECT_EQ(shell("\"$clio\" gate --recheck clio-gate/latest"), 1) << said();
  EXPECT_EQ(shell("sed -i s/listening/waiting/ tiny_store.py && " + repro), 2) << said();
}

TEST_F(GateOfServers, FindsTheSameInParallelAndInShards) {
  set_flaws("");
  config_.update({{"seeds", {{"count", 4}}}, {"run_twice", 0.5}, {"faults", {{"f", kCrashes}}}});
  config_["subjects"].push_back(subject());
  config_["subjects"][1].update({{"name", "absent"}, {"server", "echo no such store; exit 3"}});
  ASSERT_EQ(gate("gate.json --jobs 1"), 2) << said();
  const std::string serial = findings();
  EXPECT_EQ(result().cases[0].grades.at(Grade::passed), 4U);
  EXPECT_GT(result().cases[0].run_twice, 0U);
  EXPECT_FALSE(fs::exists(latest() / "runs" / fs::path(result().cases[1].failures.at(0).folder).parent_path().filename() / "seed-2"));
  ASSERT_EQ(gate("gate.json --jobs 3"), 2) << said();
  EXPECT_EQ(findings(), serial);
  for (const std::string shard : {"2/2", "1/2"}) ASSERT_EQ(gate("gate.json --out ../shards --shard " + shard), 0) << said();
  ASSERT_EQ(gate("--merge ../shards"), 2) << said();
  EXPECT_EQ(findings(), serial);
}

TEST_F(GateOfServers, SaysOnceWhyNothingCanBeRun) {
  subject()["server"] = "echo no such store; exit 3";
  config_.update({{"seeds", {{"count", 100}}}, {"faults", {{"none", "none"}, {"all", "all"}}}});
  ASSERT_EQ(gate(), 2) << said();
  EXPECT_EQ(result().runs, 2U);
  EXPECT_TRUE(says(failure().output, "no such store")) << said();
  EXPECT_EQ(result().cases[1].failures.at(0).what, "it cannot be run, for the same reason as \"tiny / w / all\"");
}

TEST_F(GateOfServers, ExplainsButDoesNotShrinkARunThatCannotBeRepeated) {
  set_flaws("forgets counts");
  config_["faults"]["f"] = kCrashes;
  ASSERT_EQ(gate(), 1) << said();
  const Failure found = failure();
  EXPECT_EQ(found.grade, Grade::violated);
  EXPECT_NE(found.explanation, "");
  EXPECT_TRUE(says(found.difference, " of logs/n0-server.log, at ") && says(found.difference, "The first has `run 1`")) << said();
  EXPECT_TRUE(says(said(), "not repeatable: ")) << said();
  EXPECT_EQ(found.cause, "");
  EXPECT_TRUE(fs::exists(latest() / found.folder / "again/trace.jsonl"));
  EXPECT_FALSE(fs::exists(latest() / found.folder / "smallest.json"));
}

TEST_F(GateOfServers, FailsASampledRunThatDiffersAndPassesOnRemarks) {
  set_flaws("counts sigio");
  config_["run_twice"] = 1;
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().grade, Grade::not_the_same);
  EXPECT_TRUE(says(failure().difference, "the second has `run 2`")) << said();
  EXPECT_TRUE(says(said(), "SIGIO") && says(text_of(latest() / "summary.md"), "SIGIO")) << said();
}

TEST_F(GateOfServers, ShrinksTheRunOfAServerThatExits) {
  set_flaws("exits");
  config_["faults"]["f"] = "delay";
  ASSERT_EQ(gate(), 1) << said();
  const Failure found = failure();
  EXPECT_EQ(found.grade, Grade::server_exited);
  EXPECT_TRUE(found.what.starts_with("the server of n0 exited with status 1 at ")) << found.what;
  EXPECT_TRUE(found.output.ends_with("cannot write k1\n")) << found.output;
  EXPECT_EQ(found.operations_after, 1U);
  EXPECT_EQ(found.cause, "It fails without any fault.");
  EXPECT_EQ(shell(found.command), 1) << said();
}

TEST_F(GateOfServers, FailsAServerThatListensButNeverAnswersAgain) {
  config_.update({{"faults", {{"f", kCrashes}}}, {"limits", {{"shrink", 1}}}});
  set_flaws("hangs");
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(result().cases[0].grades.at(Grade::not_available), 1U);
  set_flaws("slow");
  EXPECT_EQ(gate(), 0) << said();
}

TEST_F(GateOfServers, FailsAnExitThatIsInNoTraceEvenIfAvailabilityIsNotAsked) {
  root_.write("a project/servers.json", R"({"processes": [{"command": "/usr/bin/python3 -S tiny_store.py server {port} {folder}"},
                                                          {"name": "manager", "node": "none", "command": "sleep 3; exit 3"}]})");
  subject().update({{"server_file", "servers.json"}, {"available", false}});
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().grade, Grade::server_exited);
  EXPECT_TRUE(failure().what.starts_with("the manager exited with status 3 at ")) << failure().what;
}

TEST_F(GateOfServers, WarnsOfFaultsThatTestedNothing) {
  set_flaws("no-fsync");
  config_["faults"]["f"] = "disk";
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_TRUE(says(text_of(latest() / "summary.md"), "the fault disk loses nothing without a crash")) << said();
}

TEST_F(GateOfServers, PassesOnTheVariablesThatACommandNames) {
  subject()["server"] = R"(echo "[$NAMED ${BRACED} $PWD]"; env | grep OTHER; exit 3)";
  root_.write("a project/gate.json", config_.dump());
  ASSERT_EQ(shell("NAMED=1 BRACED=2 OTHER=3 \"$clio\" gate gate.json"), 2) << said();
  EXPECT_TRUE(says(failure().output, "[1 2 ") && !says(failure().output, "OTHER=")) << said();
}

TEST_F(GateOfServers, KeepsLogsAndTraceInRealTimeWithoutPasswords) {
  set_flaws("exits --password hunter2");
  subject().update({{"runtime", "tcp"}, {"settings", {{"think", 1000}, {"settle", 1000}, {"liveness", 2000000}}}});
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().grade, Grade::server_exited);
  EXPECT_TRUE(says(text_of(latest() / failure().folder / "logs/n0-server.log"), "--password ***"));
  EXPECT_TRUE(says(text_of(latest() / failure().folder / "trace.jsonl"), "cannot write k1"));
  EXPECT_EQ(shell("grep -r hunter2 clio-gate"), 1) << said();
}

TEST_F(GateOfServers, LeavesNoProcessWhenItIsKilled) {
  // Only this test's processes have the project as their working folder. The gate is killed once its server runs.
  set_flaws("counts");
  config_["workloads"]["w"]["ops"] = 100000;
  root_.write("a project/gate.json", config_.dump());
  EXPECT_EQ(shell(R"sh("$clio" gate gate.json & gate=$!
                       project=$(pwd -P); cd /
                       timeout 100 sh -c 'until [ -e "$0/counter" ]; do :; done' "$project" || exit 3
                       kill -KILL $gate
                       timeout 100 sh -c 'while readlink /proc/[0-9]*/cwd | grep -qxF "$0"; do :; done' "$project")sh"),
            0)
      << said();
}

TEST(ConfigurationOfServers, HasDefaultsAndRefusesWhatDoesNotFit) {
  const auto read = [](const std::string& members, const std::string& faults = "crash") {
    return read_config(R"({"clio_gate": 1, "faults": {"f": ")" + faults + R"("}, "subjects": [{"name": "s", "keeps": ["causal"], )" +
                       members + "}]}");
  };
  const Case server = read(R"("server": "s {id}", "client": "c", "nodes": 2, "settings": {"duration": 1000000})", "disk").value().cases[0];
  EXPECT_TRUE(server.simulated_servers && server.expect.available);
  EXPECT_EQ(server.config.options.nodes, 2U);
  EXPECT_EQ(server.config.workload.operations, 250U);
  EXPECT_TRUE(read(R"("server_file": "s.json")").value().cases[0].server_file);
  EXPECT_FALSE(read(R"("system": "redis")").value().cases[0].simulated_servers);
  EXPECT_TRUE(read(R"("system": "redis", "runtime": "sim")").value().cases[0].simulated_servers);

  EXPECT_EQ(read(R"("server": "s")").error(), "subjects[0].client is missing; expected the command of the server's client");
  EXPECT_EQ(read(R"("server": "s", "client": "c", "runtime": "tcp")", "disk").error(), "faults.f: the fault disk needs --runtime sim");
  EXPECT_TRUE(says(read(R"("server": "s", "server_file": "f", "client": "c")").error(), "must have exactly one of"));
  EXPECT_TRUE(says(read(R"("server": "s", "client": "c", "nodes": 0)").error(), "subjects[0].nodes is 0"));
  EXPECT_TRUE(says(read(R"("server": "s", "client": "c", "nodes": 1, "settings": {"nodes": 2})").error(), "expected one of them"));
  EXPECT_FALSE(read(R"("client": "c", "runtime": "sim")"));
}

}  // namespace
}  // namespace clio::gate
