// The gate of programs that speak Maelstrom's protocol, as it runs in a project's folder. The node is
// tests/testing/maelstrom/nodes/node.py.
#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <nlohmann/json.hpp>

#include "base/text/shell_word.hpp"
#include "src/testing/gate/config/maelstrom_options.hpp"
#include "src/testing/gate/results/result.hpp"
#include "tests/analysis/report/json_schema.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/simulation.hpp"
#include "tests/testing/gate/files.hpp"

namespace clio::gate {
namespace {

namespace fs = std::filesystem;

bool mentions(const std::string& text, std::string_view part) { return text.contains(part); }

Result<Config, std::string> maelstrom_config(const std::string& subject, const std::string& others = "") {
  return read_config(R"({"clio_gate": 1, "workloads": {"fast": "--rate 100", "plain": {"ops": 10}},
                         "faults": {"none": "none", "some": "crash,loss"},)" +
                     others + R"("subjects": [{"name": "s", )" + subject + "}]}");
}

TEST(MaelstromSubject, GetsTheWorkloadsThatAreOptionsAndAllFaultSets) {
  const Config config = maelstrom_config(R"("maelstrom": "--bin ./n -- --seed 1")").value();
  ASSERT_EQ(config.cases.size(), 2U);
  EXPECT_EQ(config.cases[0].runs->describe(1).command, "--rate 100 --bin ./n -- --seed 1");
  EXPECT_EQ(config.cases[1].name(), "s / fast / some");
  EXPECT_EQ(config.cases[1].runs->describe(1).command, "--rate 100 --nemesis kill,loss --bin ./n -- --seed 1");
  ASSERT_EQ(config.warnings.size(), 1U);
  EXPECT_TRUE(config.warnings[0].starts_with("workloads.plain has no effect"));

  const Config other = maelstrom_config(R"("protocol": "quorum", "faults": ["none"])").value();
  ASSERT_EQ(other.cases.size(), 1U);
  EXPECT_EQ(other.cases[0].workload, "plain");
}

TEST(MaelstromSubject, GetsNoFaultSetIfItHasItsOwnNemesis) {
  const Config config = maelstrom_config(R"("maelstrom": "--bin ./n --nemesis=partition")").value();
  ASSERT_EQ(config.cases.size(), 1U);
  EXPECT_EQ(config.cases[0].name(), "s / fast");
  EXPECT_TRUE(config.warnings.at(0).starts_with("faults.none has no effect"));
}

TEST(MaelstromSubject, PassesWeakerModelsToLinKv) {
  const auto models_of = [](const std::string& options, const std::string& expectation) {
    const Config config = maelstrom_config(R"("maelstrom": "--bin ./n )" + options + "\", " + expectation).value();
    return MaelstromOptions{config.cases.at(0).runs->describe(1).command, ""}.value("--consistency-models").value_or("");
  };
  EXPECT_EQ(models_of("-w lin-kv", R"("keeps": ["causal", "sequential"])"), "sequential,causal");
  EXPECT_EQ(models_of("", R"("keeps": ["causal"], "caught": ["sequential"])"), "causal");
  EXPECT_EQ(models_of("", R"("canary": true, "caught": ["sequential"])"), "sequential");
  EXPECT_EQ(models_of("", R"("keeps": ["bounded-staleness"], "staleness": "1s")"), "none");
  EXPECT_EQ(models_of("--consistency-models pram", R"("keeps": ["causal"])"), "pram");
  EXPECT_EQ(models_of("", R"("keeps": ["causal", "linearizable"])"), "");
  for (const char* options : {"-w g-set", "$OPTIONS"}) EXPECT_EQ(models_of(options, R"("keeps": ["sequential"])"), "") << options;
}

TEST(MaelstromSubject, IsRefusedWithTheReason) {
  for (const auto& [subject, message] : std::vector<std::pair<std::string, std::string>>{
           {R"("maelstrom": "--bin n --seed=3")", "subjects[0].maelstrom has --seed, which the gate sets itself"},
           {R"("maelstrom": "--bin n --test-count 3")", "remove it and set \"seeds\""},
           {R"("maelstrom": "--bin n --runtime real")", "set the subject's \"runtime\""},
           {R"("maelstrom": "./maelstrom test --bin n")", "begins with a command"},
           {R"("maelstrom": "-w echo")", "has no --bin"},
           {R"("maelstrom": "--bin n --rate 5")", "subjects[0].maelstrom and workloads.fast both set --rate"},
           {R"("maelstrom": "--bin n --nemesis kill", "faults": ["none"])", "but the Maelstrom options also choose faults with --nemesis"},
           {R"("maelstrom": "--bin n", "workloads": ["plain"])", "expected a string of Maelstrom's options"},
           {R"("maelstrom": "--bin n", "available": true)", "use its --availability option"},
           {R"("maelstrom": "--bin n", "nodes": 3)", "nodes"},
           {R"("maelstrom": "--bin n", "client": "c")", "exactly one of"}}) {
    const Result<Config, std::string> config = maelstrom_config(subject);
    ASSERT_FALSE(config) << subject;
    EXPECT_TRUE(mentions(config.error(), message)) << config.error();
  }
  const auto ratio = read_config(R"({"clio_gate": 1, "faults": {"f": "loss=0.1"}, "subjects": [{"name": "s", "maelstrom": "--bin n"}]})");
  ASSERT_FALSE(ratio);
  EXPECT_TRUE(mentions(ratio.error(), "faults.f is \"loss=0.1\"; expected none, all, swarm, or some of partition, kill")) << ratio.error();
}

class GateOfMaelstrom : public testing::Test {
 protected:
  void SetUp() override {
    if (!fs::exists("/usr/bin/python3")) GTEST_SKIP() << "/usr/bin/python3 is missing";
    if (!clio::test::why_no_simulator().empty()) GTEST_SKIP() << clio::test::why_no_simulator();
    root_.write("a project/node.py", text_of(clio::test::source_dir() + "/tests/testing/maelstrom/nodes/node.py"));
  }

  /// The project's program is ./node, which runs these lines of shell.
  void write_node(const std::string& lines) const {
    root_.write("a project/node", "#!/bin/sh\nnode() { exec /usr/bin/python3 -S \"${0%/*}/node.py\" \"$@\"; }\n" + lines + "\n");
    fs::permissions(project_ / "node", fs::perms::owner_all);
  }
  void set_options(const std::string& options) { subject()["maelstrom"] = "--bin ./node --time-limit 1 " + options; }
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
  int repro() const { return shell("clio-gate/latest/" + failure().folder + "/repro.sh"); }

  /// The result without its times and places.
  [[nodiscard]] std::string findings() const {
    GateResult all = result();
    all.folder.clear();
    all.elapsed_ms = 0;
    for (CaseResult& one : all.cases) {
      for (Failure& kept : one.failures) kept.command.clear();
    }
    return result_json(all);
  }

  clio::test::TemporaryFolder root_;
  fs::path project_ = root_.path() / "a project";
  nlohmann::json config_ = nlohmann::json::parse(R"({
    "clio_gate": 1, "seeds": {"count": 1}, "run_twice": 0, "keep": {"failing": 1, "sampled": 0}, "subjects": [{"name": "s"}]})");
};

TEST_F(GateOfMaelstrom, CountsEveryWorkloadAsMaelstromDoes) {
  write_node("node \"$1\"");
  config_["keep"]["sampled"] = 1;
  config_["subjects"].clear();
  for (const std::string name :
       {"echo", "unique-ids", "broadcast", "g-set", "g-counter", "pn-counter", "lin-kv", "txn-list-append", "txn-rw-register", "kafka"}) {
    const std::string options = "--bin ./node --node-count 1 --concurrency 2 --time-limit 1 --rate 60 -w " + name;
    config_["subjects"].push_back({{"name", name}, {"maelstrom", std::string(options).append(" -- ").append(name)}});
  }
  ASSERT_EQ(gate(), 0) << said();
  for (const CaseResult& one : result().cases) {
    const auto results = nlohmann::json::parse(text_of(latest() / "runs" / one.name / "seed-1/results.json"));
    EXPECT_EQ(one.operations, results["stats"]["count"]) << one.name;
    EXPECT_EQ(one.answered, results["stats"]["ok-count"]) << one.name;
    EXPECT_EQ(one.messages, results["net"]["servers"]["msg-count"]) << one.name;
    EXPECT_GT(one.latency.percentile(0.5), 100) << one.name;
    EXPECT_LT(one.latency.percentile(0.5), 100'000) << one.name;
  }
  EXPECT_EQ(gate("--recheck clio-gate/latest"), 0) << said();
  EXPECT_EQ(shell("clio-gate/latest/runs/echo/seed-1/repro.sh"), 0) << said();
  EXPECT_EQ(shell("echo >>clio-gate/latest/runs/echo/seed-1/history.edn && \"$clio\" gate --recheck clio-gate/latest"), 2) << said();
}

TEST_F(GateOfMaelstrom, FailsAChangeThatBreaksWhatItsBaseKept) {
  set_options("-w lin-kv --node-count 2 --concurrency 2n --rate 100");
  config_["seeds"]["from"] = 2;
  write_node("node lin-kv");
  ASSERT_EQ(gate("gate.json --out base"), 0) << said();
  ASSERT_EQ(gate("gate.json --base base/latest/result.json"), 0) << said();
  EXPECT_EQ(result().changes, std::vector<std::string>());

  write_node("node lin-kv seq-kv");
  ASSERT_EQ(gate("gate.json --base base/latest/result.json"), 1) << said();
  EXPECT_TRUE(result().changes.at(0).starts_with("s: the check \"has no invalid run\" was met before")) << said();
  const Failure found = failure();
  EXPECT_EQ(found.grade, Grade::invalid);
  EXPECT_EQ(found.model, &kLinearizable);
  EXPECT_EQ(found.history, "smallest/history.edn");
  EXPECT_LT(found.operations_after, found.operations_before);
  for (const char* report : {"summary.md", "junit.xml", "results.sarif"})
    EXPECT_TRUE(mentions(text_of(latest() / report), "linearizable is violated")) << report;
  for (const char* file : {"trace.jsonl", "node-logs/n1.log", "report.html", "smallest/scenario.json"})
    EXPECT_TRUE(fs::exists(latest() / found.folder / file)) << file;
  const auto schema = nlohmann::json::parse(text_of(clio::test::source_dir() + "/docs/schema/gate-result.schema.json"));
  EXPECT_EQ(clio::test::schema_violation(schema, schema, nlohmann::json::parse(text_of(latest() / "result.json"))), "");
  EXPECT_EQ(gate("--recheck clio-gate/latest"), 1) << said();

  EXPECT_EQ(shell("\"$clio\" debug clio-gate/latest/" + found.folder + " --node n1 --run 'test -d {folder} && echo at {id}'"), 0) << said();
  EXPECT_TRUE(said().ends_with("\nat n1\n")) << said();

  fs::rename(project_, root_.path() / "moved");
  project_ = root_.path() / "moved";
  EXPECT_EQ(repro(), 1) << said();
  EXPECT_TRUE(mentions(said(), "The replay has the same bytes.")) << said();
  fs::rename(project_, root_.path() / "a project");
  project_ = root_.path() / "a project";
  write_node("node lin-kv");
  EXPECT_EQ(repro(), 2) << said();
  EXPECT_TRUE(mentions(said(), "The replay of the smallest run passes, and differs from the kept smallest/history.edn.")) << said();
  EXPECT_TRUE(mentions(said(), "The replay of the whole run passes, and differs from the kept history.edn.")) << said();
  EXPECT_FALSE(mentions(said(), " differ: ")) << said();
}

TEST_F(GateOfMaelstrom, ShowsTheNodesOperationsAndFaultsOfAnInvalidRunOnOneClock) {
  write_node("node broadcast no-retry");
  set_options("-w broadcast --nodes left,right --rate 5 --nemesis partition");
  config_["seeds"]["count"] = 10;
  config_["stop"] = "first";
  ASSERT_EQ(gate(), 1) << said();
  const std::vector<std::string> timeline = failure().timeline;
  const auto row_with = [&](std::string_view part) {
    const auto found = std::ranges::find_if(timeline, [&](const std::string& line) { return mentions(line, part); });
    return found == timeline.end() ? "" : *found;
  };
  const std::string partition = row_with("partition: left | right"), update = row_with("history.edn");
  ASSERT_FALSE(partition.empty() || update.empty()) << said();
  EXPECT_TRUE(mentions(update, " at left ") || mentions(update, " at right ")) << said();
  EXPECT_LE(std::stod(partition), std::stod(update)) << said();
  EXPECT_GE(std::stod(partition.substr(partition.find(" to ") + 4)), std::stod(update)) << said();
}

TEST_F(GateOfMaelstrom, TakesAFolderAsItsBaseAndExplainsThatACommitIsNone) {
  write_node("node echo");
  set_options("-w echo --node-count 1");
  ASSERT_EQ(gate("gate.json --out base"), 0) << said();
  EXPECT_EQ(gate("gate.json --base base/latest"), 0) << said();
  EXPECT_EQ(result().cases.at(0).figures.at(0).operations, result().cases[0].operations);
  EXPECT_EQ(gate("gate.json --base base --from 2"), 1) << said();
  EXPECT_TRUE(mentions(said(), "no seed in common")) << said();
  EXPECT_EQ(gate("gate.json --base ."), 2);
  EXPECT_TRUE(mentions(said(), "this directory has no result.json")) << said();
  EXPECT_EQ(gate("gate.json --base HEAD"), 2);
  EXPECT_TRUE(mentions(said(), "--base takes the result of an earlier gate, not a commit")) << said();
}

TEST_F(GateOfMaelstrom, SeesAValidChangeThatCostsMore) {
  set_options("-w g-counter --node-count 1 --rate 20 --latency 5");
  config_["seeds"]["count"] = 24;
  write_node("node g-counter stale-read");  // on one node that is no bug, and it saves messages
  ASSERT_EQ(gate("gate.json --out base"), 0) << said();
  write_node("node g-counter");
  ASSERT_EQ(gate("gate.json --base base/latest/result.json"), 1) << said();
  EXPECT_TRUE(result().cases[0].passed());
  EXPECT_TRUE(mentions(result().weakenings.front(), "latency")) << said();
  EXPECT_TRUE(mentions(result().weakenings.back(), "messages per operation")) << said();
}

TEST_F(GateOfMaelstrom, SeesThatBroadcastsTakeLongerToSpread) {
  write_node("node broadcast");
  config_["seeds"]["count"] = 24;
  set_options("-w broadcast --node-count 2 --rate 50 --latency 100");
  ASSERT_EQ(gate("gate.json --out shards --shard 1/1"), 0) << said();
  ASSERT_EQ(gate("--merge shards --out base"), 0) << said();
  set_options("-w broadcast --node-count 2 --rate 50 --latency 200");
  ASSERT_EQ(gate("gate.json --base base/latest/result.json"), 1) << said();
  EXPECT_TRUE(mentions(text_of(latest() / "junit.xml"), "s: greatest stable latency")) << said();
  const auto schema = nlohmann::json::parse(text_of(clio::test::source_dir() + "/docs/schema/gate-result.schema.json"));
  EXPECT_EQ(clio::test::schema_violation(schema, schema, nlohmann::json::parse(text_of(latest() / "result.json"))), "");
}

TEST_F(GateOfMaelstrom, HoldsAValidRunToTheModelsThatItKeeps) {
  set_options("-w g-set --node-count 2 --rate 20 --latency 200");
  write_node("node g-set");
  subject().update({{"keeps", {"bounded-staleness"}}, {"staleness", "1s"}, {"caught", {"linearizable"}}});
  EXPECT_EQ(gate(), 0) << said();
  subject()["staleness"] = "10ms";
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().grade, Grade::violated);
  EXPECT_EQ(failure().history, "smallest/history.edn");
  EXPECT_EQ(repro(), 1) << said();
}

TEST_F(GateOfMaelstrom, FindsTheSameInParallelAndInShards) {
  write_node("node echo \"$@\"");
  set_options("-w echo --node-count 1 --rate 12");
  config_.update({{"seeds", {{"count", 2}}}, {"run_twice", 1}});
  const std::string bug = subject()["maelstrom"].get<std::string>() + " -- truncate";
  config_["subjects"].push_back({{"name", "bug"}, {"maelstrom", bug}});
  config_["subjects"].push_back({{"name", "canary"}, {"maelstrom", bug}, {"canary", true}});
  ASSERT_EQ(gate("gate.json --jobs 3"), 1) << said();
  const GateResult whole = result();
  const std::string expected = findings();
  EXPECT_EQ(whole.cases[0].run_twice, 2U);
  EXPECT_TRUE(whole.cases[0].passed() && whole.cases[2].passed()) << said();
  EXPECT_EQ(whole.cases[1].grades.at(Grade::invalid), whole.cases[1].broken);
  EXPECT_EQ(whole.cases[1].failures.at(0).operations_after, 1U);
  EXPECT_EQ(whole.cases[2].runs, 1U);
  for (const std::string shard : {"2/2", "1/2"}) ASSERT_EQ(gate("gate.json --out ../shards --shard " + shard), 0) << said();
  ASSERT_EQ(gate("--merge ../shards"), 1) << said();
  EXPECT_EQ(findings(), expected);
}

TEST_F(GateOfMaelstrom, TakesNeitherAValidRunNorACrashForACaughtCanary) {
  set_options("-w echo --node-count 1 -- --password hunter2");
  subject()["canary"] = true;
  write_node("node echo");
  EXPECT_EQ(gate(), 1) << said();
  EXPECT_TRUE(mentions(said(), "the canary survives: no run was invalid")) << said();
  write_node("echo \"no such option: $*\" >&2; exit 3");
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().grade, Grade::server_exited);
  EXPECT_TRUE(mentions(failure().output, "no such option")) << said();
  EXPECT_EQ(shell("grep -r hunter2 clio-gate"), 1) << said();
}

TEST_F(GateOfMaelstrom, DoesNotPassAnUnknownVerdict) {
  write_node("node echo");
  set_options("-w echo --node-count 1 --rate 0");
  ASSERT_EQ(gate(), 3) << said();
  EXPECT_EQ(failure().grade, Grade::nothing_done);
  EXPECT_EQ(repro(), 3) << said();
}

TEST_F(GateOfMaelstrom, NamesWhereASecondRunDiffers) {
  write_node(R"(echo >>"${0%/*}/starts"; wc -l <"${0%/*}/starts" >&2; node echo)");
  set_options("-w echo --node-count 1");
  config_["run_twice"] = 1;
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_EQ(failure().grade, Grade::not_the_same);
  EXPECT_TRUE(mentions(failure().difference, "of trace.jsonl")) << said();
  EXPECT_TRUE(fs::exists(latest() / failure().folder / "again/node-logs/n0.log"));
}

TEST_F(GateOfMaelstrom, RefusesBadOptionsBeforeTheFirstSeed) {
  write_node("node echo");
  set_options("-w echo --node-cuont 1");
  EXPECT_EQ(gate(), 2);
  EXPECT_TRUE(mentions(said(), "\"s\" cannot be run: unknown option --node-cuont")) << said();
  set_options("-w 'echo");
  EXPECT_EQ(gate("gate.json --shard 1/2"), 2);
  EXPECT_FALSE(fs::exists(project_ / "clio-gate"));

  set_options("-w echo --node-count 1 '--seed' 5");  // only the shell sees this one
  config_["seeds"]["count"] = 100;
  EXPECT_EQ(gate("gate.json --jobs 1"), 2) << said();
  EXPECT_EQ(result().runs, 1U);
}

TEST_F(GateOfMaelstrom, RunsInRealTimeOnRequest) {
  write_node("node echo truncate");
  set_options("-w echo --node-count 1 --rate 20");
  subject()["runtime"] = "tcp";
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_FALSE(result().cases[0].repeatable());
  EXPECT_EQ(failure().grade, Grade::invalid);
  EXPECT_EQ(failure().history, "history.edn");
}

}  // namespace
}  // namespace clio::gate
