// The gate of the user's own servers, as the program runs it in a project's folder.
#include "tests/analysis/report/json_schema.hpp"
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

bool says(const std::string& text, std::string_view part) { return text.contains(part); }

TEST_F(GateOfServers, ShrinksALostWriteNamesItsFaultsAndReplaysItElsewhere) {
  set_flaws("no-fsync");
  config_["faults"]["f"] = kCrashes;
  ASSERT_EQ(gate(), 1) << said();
  const Failure found = failure();
  EXPECT_EQ(found.grade, Grade::violated);
  EXPECT_EQ(found.operations_after, 2U);
  EXPECT_EQ(found.shrinking, "");
  ASSERT_EQ(found.needed_faults.size(), 2U) << said();
  EXPECT_TRUE(found.needed_faults[0].starts_with("power failure of n0 "));
  EXPECT_EQ(found.needed_faults[1], "disk");
  for (const std::string& report :
       {std::string("summary.md"), std::string("junit.xml"), std::string("results.sarif"), found.folder + "/report.html"})
    EXPECT_TRUE(says(text_of(latest() / report), "the smallest run needs all of these faults")) << report;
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
  EXPECT_EQ(result().cases[1].failures.at(0).what, "this case cannot be run, for the same reason as \"tiny / w / all\"");
}

TEST_F(GateOfServers, ExplainsButDoesNotShrinkARunThatCannotBeRepeated) {
  set_flaws("forgets counts");
  config_["faults"]["f"] = kCrashes;
  ASSERT_EQ(gate(), 1) << said();
  const Failure found = failure();
  EXPECT_EQ(found.grade, Grade::violated);
  EXPECT_NE(found.explanation, "");
  EXPECT_TRUE(says(found.difference, " of logs/n0-server.log, at ") && says(found.difference, "The first run has `run 1`")) << said();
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
  EXPECT_TRUE(says(failure().difference, "the second run has `run 2`")) << said();
  EXPECT_TRUE(says(said(), "SIGIO") && says(text_of(latest() / "summary.md"), "SIGIO")) << said();
}

TEST_F(GateOfServers, ShrinksTheRunOfAServerThatExits) {
  set_flaws("exits");
  config_["faults"]["f"] = "delay";
  ASSERT_EQ(gate(), 1) << said();
  const Failure found = failure();
  EXPECT_EQ(found.grade, Grade::server_exited);
  EXPECT_TRUE(found.what.starts_with("the server of n0 exited with status 1 at ")) << found.what;
  EXPECT_EQ(found.ending, run::Ending{.number = 1});
  EXPECT_TRUE(found.output.ends_with("cannot write k1\n")) << found.output;
  EXPECT_EQ(found.operations_after, 1U);
  EXPECT_EQ(found.cause, "The run fails without any fault.");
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
  EXPECT_TRUE(says(text_of(latest() / "summary.md"), "the disk fault loses data only in a crash")) << said();
  EXPECT_EQ(result().cases[0].remarks.at(0).code, "disk-without-crash");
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
  EXPECT_TRUE(server.simulated_servers() && server.expect.available);
  EXPECT_EQ(server.runs->draw(1).nodes, 2U);
  EXPECT_EQ(server.runs->draw(1).workload.operations, 250U);
  EXPECT_TRUE(read(R"("server_file": "s.json")").value().cases[0].runs->describe(1).options.starts_with("--server-file s.json"));
  EXPECT_FALSE(read(R"("system": "redis")").value().cases[0].simulated_servers());
  EXPECT_TRUE(read(R"("system": "redis", "runtime": "sim")").value().cases[0].simulated_servers());

  EXPECT_TRUE(says(read(R"("server": "s")").error(), R"(subjects[0]: "server" needs "client")"));
  EXPECT_EQ(read(R"("server": "s", "client": "c", "runtime": "tcp")", "disk").error(), "faults.f: the \"disk\" fault needs --runtime sim");
  EXPECT_TRUE(says(read(R"("server": "s", "server_file": "f", "client": "c")").error(), "must have exactly one of"));
  EXPECT_TRUE(says(read(R"("server": "s", "client": "c", "nodes": 0)").error(), "subjects[0].nodes is 0"));
  EXPECT_TRUE(says(read(R"("server": "s", "client": "c", "nodes": 1, "settings": {"nodes": 2})").error(), "expected only one of them"));
  EXPECT_FALSE(read(R"("client": "c", "runtime": "sim")"));
}

}  // namespace
}  // namespace clio::gate
