// Runs `clio maelstrom test` on the rows of nodes/cases.txt. tests/benchmarks/maelstrom_seeds.py runs the same rows with more seeds.

#include <gtest/gtest.h>
#include <sys/wait.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>
#include <vector>

#include "base/text/shell_word.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/simulation.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

struct NodeCase {
  std::string node, workload, bug, finding, options;
  int line = 0;
};

std::ostream& operator<<(std::ostream& out, const NodeCase& row) { return out << row.node << ", line " << row.line << " of cases.txt"; }

template <class Wanted>
std::vector<NodeCase> node_cases(Wanted wanted) {
  std::vector<NodeCase> rows;
  std::ifstream table(source_dir() + "/tests/testing/maelstrom/nodes/cases.txt");
  std::string common;
  int number = 0;
  for (std::string line; std::getline(table, line);) {
    NodeCase row;
    row.line = ++number;
    std::istringstream words(line);
    if (line.starts_with('#') || !(words >> row.node >> row.workload >> row.bug >> row.finding)) continue;
    std::getline(words, row.options);
    if (row.node == "every") {
      common = row.options;
      continue;
    }
    row.options.insert(0, common);
    for (const std::string& node : row.node == "both" ? std::vector<std::string>{"python", "go"} : std::vector{row.node}) {
      row.node = node;
      if (wanted(row)) rows.push_back(row);
    }
  }
  return rows;
}

std::string node_case_name(const testing::TestParamInfo<NodeCase>& info) {
  const NodeCase& row = info.param;
  std::string name = row.node + "_" + row.workload + "_" + (row.bug == "-" ? "" : row.bug + "_") + std::to_string(info.index);
  std::ranges::replace(name, '-', '_');
  return name;
}

class NodeOfTheTable : public testing::TestWithParam<NodeCase> {
 protected:
  void SetUp() override {
    if (const std::string& why = why_no_simulator(); !why.empty()) GTEST_SKIP() << why;
    if (GetParam().node == "go" && !std::filesystem::exists(program())) GTEST_SKIP() << "there is no Go";
  }

  static std::string program() {
    if (GetParam().node == "go") return (std::filesystem::path(clio_program()).parent_path() / "clio-maelstrom-node-go").string();
    return source_dir() + (GetParam().node == "raft" ? "/docs/examples/maelstrom/raft.py" : "/tests/testing/maelstrom/nodes/node.py");
  }

  /// Returns the exit status.
  [[nodiscard]] int run(int seed) const {
    const NodeCase& row = GetParam();
    std::string arguments = row.node == "raft" ? "" : row.workload;
    if (row.bug != "-") arguments += (row.node == "raft" ? "--bug " : " ") + row.bug;
    const std::string command = "cd " + shell_quoted(folder_.path().string()) + " && PATH=/usr/bin:$PATH " + shell_quoted(clio_program()) +
                                " maelstrom test " + row.options + " -w " + row.workload + " --bin " + shell_quoted(program()) +
                                " --runtime sim --shrink-limit 0 --seed " + std::to_string(seed) + " -- " + arguments + " >output.log 2>&1";
    const int status = std::system(command.c_str());
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  }

  [[nodiscard]] std::string file(const std::string& name) const {
    std::ostringstream text;
    text << std::ifstream(folder_ / name).rdbuf();
    return text.str();
  }

 private:
  TemporaryFolder folder_;
};

class CorrectNode : public NodeOfTheTable {};
class NodeWithABug : public NodeOfTheTable {};
class NodeUnderOneSeed : public NodeOfTheTable {};

TEST_P(CorrectNode, IsValid) { EXPECT_EQ(run(1), 0) << file("output.log"); }

// Another build of Python or Go makes other runs of the same seeds, so each bug has up to 100 seeds.
TEST_P(NodeWithABug, IsCaught) {
  const std::string& expected = GetParam().finding;
  const bool stricter = expected.ends_with('!');
  const auto matches = [&](const nlohmann::json& finding) {
    return finding.at("valid") == false && finding.at("kind") == expected.substr(0, expected.find('!')) &&
           (!stricter || !finding.value("stricter", "").empty());
  };
  for (int seed = 1; seed <= 100; ++seed) {
    const int status = run(seed);
    ASSERT_TRUE(status == 0 || status == 1) << file("output.log");
    const nlohmann::json findings = nlohmann::json::parse(file("store/latest/results.json")).at("findings");
    if (status == 1 && std::ranges::any_of(findings, matches)) return;
  }
  FAIL() << "no seed gave the finding " << expected << "; the last one:\n" << file("output.log");
}

TEST_P(NodeUnderOneSeed, GivesTheSameBytes) {
  const auto files_of = [this](int seed) {
    EXPECT_EQ(run(seed), 0) << file("output.log");
    std::vector<std::string> texts;
    for (const std::string name : {"history.edn", "results.edn", "results.json", "trace.jsonl"}) {
      texts.push_back(file("store/latest/" + name));
      EXPECT_FALSE(texts.back().empty()) << name;
    }
    return texts;
  };
  const std::vector<std::string> first = files_of(2);
  EXPECT_TRUE(files_of(2) == first);
  EXPECT_NE(files_of(3).front(), first.front());
}

INSTANTIATE_TEST_SUITE_P(Maelstrom, CorrectNode, testing::ValuesIn(node_cases([](const NodeCase& row) { return row.bug == "-"; })),
                         node_case_name);
INSTANTIATE_TEST_SUITE_P(Maelstrom, NodeWithABug, testing::ValuesIn(node_cases([](const NodeCase& row) { return row.bug != "-"; })),
                         node_case_name);
INSTANTIATE_TEST_SUITE_P(Maelstrom, NodeUnderOneSeed,
                         testing::ValuesIn(node_cases([](const NodeCase& row) { return row.bug == "-" && row.workload == "broadcast"; })),
                         node_case_name);

}  // namespace
}  // namespace clio::test
