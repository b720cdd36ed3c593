// A gate says what it has not run, and its commands judge what it has judged.

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <cstdlib>
#include <fstream>
#include <sstream>

#include "base/text/shell_word.hpp"
#include "src/testing/gate/gate.hpp"
#include "src/testing/gate/results/evidence.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/testing/gate/files.hpp"

namespace clio::gate {
namespace {

class OnlyWhatWasRun : public testing::Test {
 protected:
  [[nodiscard]] GateOptions into(const std::string& name) const {
    return {.folder = folder_.path() / name, .program = clio::test::clio_program(), .watch = {}};
  }
  /// A gate of one command that copies a file.
  [[nodiscard]] GateResult gate_of(const std::string& file, const std::string& subject, const std::string& members = "") const {
    const std::string text = R"({"clio_gate": 1, "seeds": {"count": 1}, )" + members + R"("subjects": [{"name": "ours", "command": "cp )" +
                             shell_quoted(file) + R"( {out}", "keeps": ["sequential"])" + subject + "}]}";
    return run_gate(read_config(text).value(), text, "gate.json", into("gate"));
  }
  [[nodiscard]] int status_of(const std::string& command) const {
    const std::string scratch = shell_quoted(folder_.path().string());
    const int status = std::system(("TMPDIR=" + scratch + " " + command + " >" + scratch + "/said 2>&1").c_str());
    return WEXITSTATUS(status);
  }

  clio::test::TemporaryFolder folder_;
};

TEST_F(OnlyWhatWasRun, EveryReportNamesFaultsThatNobodyGets) {
  const GateResult result =
      gate_of(folder_.write("run", "P1: W(x)1 R(x)1\n"), R"(, "format": "lecture")", R"("faults": {"storm": "all"}, )");
  EXPECT_EQ(exit_status_of(result), ExitStatus::undecided);
  for (const std::string& report : {text_report(result), markdown_report(result), junit_report(result), sarif_report(result)})
    EXPECT_NE(report.find("no run tested faults.storm"), std::string::npos) << report;
  for (const std::string& report : {text_report(result), markdown_report(result), junit_report(result), result_json(result)})
    EXPECT_NE(report.find("faults.storm has no effect"), std::string::npos) << report;
  EXPECT_EQ(read_result(result_json(result)).value().warnings, result.warnings);
}

TEST_F(OnlyWhatWasRun, AnInvariantThatNobodyCallsPreventsAPassUnlessItIsDisabled) {
  const std::string script = folder_.write("p.lua", R"(protocol = { guarantees = { "linearizable" } }
    function on_start(node) node.data = {} end
    function on_request(node, request)
      if request.op == "write" then node.data[request.key] = request.value end
      reply(request, { value = node.data[request.key] })
    end
    function invariant() return "broken" end)");
  const auto status_with = [&](const std::string& fields) {
    const std::string text =
        R"({"clio_gate": 1, "seeds": {"count": 1}, "faults": {"none": "none"}, "subjects": [{"name": "p", "protocol": ")" + script +
        R"(", "runtime": "tcp", "settings": {"ops": 30, "nodes": 1})" + fields + "}]}";
    return exit_status_of(run_gate(read_config(text).value(), text, "gate.json", into("gate")));
  };
  EXPECT_EQ(status_with(""), ExitStatus::undecided);
  EXPECT_EQ(status_with(R"(, "invariants": false)"), ExitStatus::holds);
}

TEST_F(OnlyWhatWasRun, AMutantWithoutKeepsHasTheGuaranteesOfItsProtocol) {
  const Config config = read_config(R"({"clio_gate": 1, "subjects": [{"name": "a", "protocol": "quorum"},
      {"name": "b", "protocol": "quorum", "settings": {"mutant": "no-read-write-back"}}]})")
                            .value();
  EXPECT_FALSE(config.cases.front().expect.keeps.empty());
  EXPECT_EQ(config.cases.back().expect.keeps, config.cases.front().expect.keeps);
}

TEST_F(OnlyWhatWasRun, OnlyTheDefaultDirectoryIgnoresItselfInGit) {
  for (const char* name : {"clio-gate", "baseline"}) const Evidence evidence(folder_.path() / name, "{}", "gate.json");
  EXPECT_EQ(text_of(folder_.path() / "clio-gate/.gitignore"), "*\n");
  EXPECT_FALSE(std::filesystem::exists(folder_.path() / "baseline/.gitignore"));
}

TEST_F(OnlyWhatWasRun, ARegressionOfARealRunNamesThatRunAlsoAfterAMerge) {
  const std::string file = folder_.write("run", "P1: W(x)1 R(x)1\nP2: W(x)2 R(x)2\n");
  const std::string text =
      R"({"clio_gate": 1, "seeds": {"count": 24}, "keep": {"sampled": 0}, "subjects": [{"name": "ours", "command": "cp )" +
      shell_quoted(file) + R"( {out}", "format": "lecture", "keeps": ["causal"]}]})";
  const Config config = read_config(text).value();
  const GateResult base = run_gate(config, text, "gate.json", into("base"));
  (void)folder_.write("run", "P1: W(x)1 R(x)2\nP2: W(x)2 R(x)1\n");
  GateOptions options = into("head");
  options.base = &base;
  const GateResult head = run_gate(config, text, "gate.json", options);
  ASSERT_FALSE(head.weakenings.empty()) << text_report(head);
  EXPECT_TRUE(head.weakenings[0].ends_with("runs/ours/seed-1")) << head.weakenings[0];
  EXPECT_EQ(status_of(shell_quoted(head.folder + "/runs/ours/seed-1/repro.sh")), 1) << text_of(folder_.path() / "said");
  EXPECT_FALSE(std::filesystem::exists(head.folder + "/runs/ours/seed-2"));

  const GateResult merged = merge_shards({run_shard(config, text, "gate.json", into("shards"), {1, 1}).folder.string()}, options).value();
  EXPECT_EQ(merged.weakenings.size(), head.weakenings.size());
  EXPECT_TRUE(std::filesystem::exists(merged.folder + "/summary.md"));
}

TEST_F(OnlyWhatWasRun, EachPartOfAConfigurationWithoutEffectIsNamed) {
  const auto parts = [](const std::string& members) {
    const Result<Config, std::string> config = read_config(R"({"clio_gate": 1, )" + members + "}");
    if (!config) return config.error();
    std::string all;
    for (const std::string& warning : config->warnings) all += warning.substr(0, warning.find(" has no effect")) + ";";
    return all;
  };
  const std::string workloads = R"("workloads": {"used": {"ops": 9, "nodes": 5}, "spare": {}}, )";
  EXPECT_EQ(parts(workloads + R"("subjects": [{"name": "q", "protocol": "quorum", "keeps": ["cache"], "settings": {"read-quorum": 2}}])"),
            "");
  EXPECT_EQ(parts(R"("limits": {"run": 5}, "subjects": [{"name": "c", "protocol": "primary-backup", "settings": {"read-quorum": 2}}])"),
            "settings.read-quorum of \"c\";limits.run;");
  EXPECT_EQ(parts(workloads + R"("run_twice": 0.5, "subjects": [{"name": "c", "client": "true", "keeps": ["causal"], "workloads": ["used"],
                                  "settings": {"ops": 5}}])"),
            "workloads.used.ops;workloads.used.nodes;workloads.spare;run_twice;");
}

TEST_F(OnlyWhatWasRun, TheScriptOfARealRunJudgesTheNewRun) {
  const auto reading = [](const std::string& value) {
    return "{\"wer\":0,\"op\":\"write\",\"value\":1}\n{\"wer\":0,\"op\":\"read\",\"value\":" + value + "}\n";
  };
  const GateResult result = gate_of(folder_.write("run", reading("1")), R"(, "columns": {"process": "wer"})");
  ASSERT_EQ(exit_status_of(result), ExitStatus::holds) << text_report(result);
  EXPECT_EQ(exit_status_of(recheck(result.folder, 1)), ExitStatus::holds) << "the kept history is native, and has no columns";
  const std::string script = shell_quoted(result.folder + "/runs/ours/seed-1/repro.sh");
  EXPECT_EQ(status_of(script), 0) << text_of(folder_.path() / "said");
  (void)folder_.write("run", reading("2"));
  EXPECT_EQ(status_of(script), 1) << text_of(folder_.path() / "said");
}

TEST_F(OnlyWhatWasRun, TheCommandOfAFailureNamesTheObject) {
  const std::string object = folder_.write("one.lua", "initial = {n = 1}\nfunction get(state) return state.n end\n");
  const GateResult result = gate_of(folder_.write("run", R"({"process":0,"op":"get","result":2})"), R"(, "object": ")" + object + "\"");
  ASSERT_EQ(exit_status_of(result), ExitStatus::violated) << text_report(result);
  EXPECT_EQ(status_of(result.cases[0].failures.at(0).command), 1) << text_of(folder_.path() / "said");
  EXPECT_NE(markdown_report(result).find(" --object "), std::string::npos);
  EXPECT_NE(recheck(result.folder, 1).cases[0].failures.at(0).command.find(" --object "), std::string::npos);
}

TEST_F(OnlyWhatWasRun, AShardWithALineMissingDoubledOrCutIsRefused) {
  const std::string text = R"({"clio_gate": 1, "seeds": {"count": 3}, "workloads": {"w": {"ops": 10}},
                               "subjects": [{"name": "q", "protocol": "quorum"}]})";
  const std::filesystem::path shard = run_shard(read_config(text).value(), text, "gate.json", into("shards"), {1, 1}).folder;
  std::vector<std::string> lines;
  std::istringstream whole(text_of(shard / ShardFile::kName));
  for (std::string line; std::getline(whole, line);) lines.push_back(line + "\n");
  const auto merges = [&](std::size_t changed, const std::string& instead) {
    std::string all;
    for (std::size_t i = 0; i < lines.size(); ++i) all += i == changed ? instead : lines[i];
    std::ofstream(shard / ShardFile::kName) << all;
    try {
      return merge_shards({shard.string()}, into("merged")).has_value();
    } catch (const UnwritableEvidence&) {
      return false;
    }
  };
  ASSERT_EQ(lines.size(), 5u);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    for (const std::string& instead : {std::string(), lines[i] + lines[i], lines[i].substr(0, 20) + "\n"})
      EXPECT_FALSE(merges(i, instead)) << i << ": " << instead;
  }
  EXPECT_FALSE(std::filesystem::exists(folder_.path() / "merged"));
  EXPECT_TRUE(merges(0, lines[0]));
}

}  // namespace
}  // namespace clio::gate
