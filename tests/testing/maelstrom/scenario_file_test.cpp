#include "src/testing/maelstrom/scenario_file.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <sstream>

#include "base/json/configuration_text.hpp"
#include "src/testing/maelstrom/nemesis.hpp"
#include "tests/support/paths.hpp"
#include "tests/testing/maelstrom/planned.hpp"

namespace clio::maelstrom {
namespace {

class ScenarioFile : public testing::Test {
 protected:
  static std::string source(const std::string& path) {
    return *configuration_text((std::filesystem::path(test::source_dir()) / path).string());
  }
  static std::string changed(std::string text, const std::string& old, const std::string& fresh) {
    return text.replace(text.find(old), old.size(), fresh);
  }
  [[nodiscard]] std::string refusal(const std::string& text) const {
    const Result<Scenario, std::string> read = read_scenario(text, test_);
    return read ? "accepted" : read.error();
  }

  maelstrom::Test test_{.bin = "node", .nodes = {"n0", "n1", "n2"}, .concurrency = 6};
  const std::string every_fault_ = source("tests/fuzz/corpus/maelstrom_scenario/every_fault.json");
};

TEST_F(ScenarioFile, OfVersionOneIsReadAndWrittenAgainByteForByte) {
  const Result<Scenario, std::string> read = read_scenario(every_fault_, test_);
  ASSERT_TRUE(read) << read.error();
  const Scenario expected =
      scenario_of(test_, 9'000'001,
                  {{.at = 0, .worker = 0, .f = "cas", .value = Value::Array{0, Value::Array{1, 2}}},
                   {.at = 1'250'000, .worker = 5, .f = "read", .value = nullptr}},
                  {{.kind = Fault::Kind::partition, .at = 0, .until = kSecond, .blocked = {{kN0, kN1}, {kN1, kN0}, {kN1, kN2}, {kN2, kN1}}},
                   {.kind = Fault::Kind::partition, .at = kSecond, .until = 2 * kSecond, .blocked = {{kN0, kN1}, {kN2, kN0}}},
                   {.kind = Fault::Kind::crash, .at = 2 * kSecond, .until = 3 * kSecond, .nodes = {kN1}},
                   {.kind = Fault::Kind::pause, .at = 3 * kSecond, .until = 4 * kSecond, .nodes = {kN0, kN2}},
                   {.kind = Fault::Kind::loss, .at = 4 * kSecond, .until = 5 * kSecond, .ratio = 0.05},
                   {.kind = Fault::Kind::duplication, .at = 5 * kSecond, .until = 6 * kSecond, .ratio = 1},
                   {.kind = Fault::Kind::clock, .at = 6 * kSecond, .until = 10 * kSecond, .nodes = {kN2}, .amount = -64 * kMillisecond}});
  EXPECT_TRUE(*read == expected);
  EXPECT_EQ(scenario_text(expected, test_), every_fault_);
}

TEST_F(ScenarioFile, KeepsHolds) {
  const Scenario held = scenario_of(test_, kSecond, {},
                                    {{.kind = Fault::Kind::hold, .at = 0, .until = 5, .blocked = {{kN0, kN1}, {kN0, kN2}}},
                                     {.kind = Fault::Kind::hold, .at = 4, .until = 9, .blocked = {{kN0, kN1}}, .overtaken = true}});
  EXPECT_TRUE(read_scenario(scenario_text(held, test_), test_).value() == held);
}

TEST_F(ScenarioFile, KeepsEveryFaultThatTheNemesisDraws) {
  test_.nemeses = {Fault::Kind::partition, Fault::Kind::crash,       Fault::Kind::pause,
                   Fault::Kind::loss,      Fault::Kind::duplication, Fault::Kind::clock};
  test_.nemesis_interval = 2 * kSecond;
  for (test_.nodes.clear(); test_.nodes.size() < 8; ++test_.seed) {
    test_.nodes.push_back("n" + std::to_string(test_.nodes.size()));
    const Scenario drawn = scenario_of(test_, test_.time_limit, {}, faults_of(test_));
    const Result<Scenario, std::string> read = read_scenario(scenario_text(drawn, test_), test_);
    ASSERT_TRUE(read) << read.error();
    EXPECT_TRUE(*read == drawn) << test_.nodes.size() << " nodes";
  }
}

TEST_F(ScenarioFile, MayHaveAByteOrderMarkAndCarriageReturnsAndAnyOrder) {
  const Result<Scenario, std::string> read = read_scenario(
      "\xEF\xBB\xBF{\"format\": \"clio-maelstrom-scenario\", \"version\": 1, \"about\": \"two reads\", \"duration\": 2,\r\n"
      "\"operations\": [{\"at\": 2, \"worker\": 0, \"f\": \"read\"},\r\n{\"at\": 1e-1, \"worker\": 1, \"f\": \"read\"}]}\r\n",
      test_);
  ASSERT_TRUE(read) << read.error();
  ASSERT_EQ(read->plan->size(), 2U);
  EXPECT_EQ(read->plan->front().at, 100 * kMillisecond);
}

TEST_F(ScenarioFile, IsAsItsPageSays) {
  std::istringstream page(source("docs/formats/maelstrom-scenario.md"));
  std::string example;
  std::size_t rows = 0;
  bool malformed = false;
  for (std::string line; std::getline(page, line);) {
    if (line.starts_with("    ")) example += line.substr(4) + "\n";
    malformed |= line == "## Malformed scenarios";
    if (!malformed || !line.starts_with("| `")) continue;
    std::istringstream row(line);
    std::vector<std::string> cells;
    for (std::string cell; std::getline(row, cell, '`');) cells.push_back(cell);
    EXPECT_EQ(refusal(changed(example, cells.at(1), cells.at(3))), cells.at(5));
    ++rows;
  }
  EXPECT_GT(rows, 5U);
  ASSERT_EQ(refusal(example), "accepted");
  EXPECT_EQ(scenario_text(*read_scenario(example, test_), test_), example);
}

TEST_F(ScenarioFile, NamesWhatIsWrong) {
  const auto with = [&](const std::string& old, const std::string& fresh) { return refusal(changed(every_fault_, old, fresh)); };
  EXPECT_EQ(refusal("{"), "line 1: the text is not valid JSON: unexpected end of input (was the file truncated?)");
  EXPECT_EQ(refusal("[]"), "the scenario is []; expected an object");
  EXPECT_EQ(refusal(R"({"plan": []})"),
            "format is missing; expected \"clio-maelstrom-scenario\" (scenarios of `clio record` have a different format)");
  EXPECT_EQ(with("9.000001", R"("9s")"), R"(duration is "9s"; expected a number of seconds from 0 to 1000000000)");
  EXPECT_EQ(with(R"("until": 3)", R"("until": 1)"), "faults[2].until is 1; expected a number of seconds from 2 to 1000000000");
  EXPECT_EQ(with(R"(, "f": "read")", ""), "operations[1].f is missing");
  EXPECT_EQ(with(R"(, "ratio": 0.05)", ""), "faults[4].ratio is missing");
  EXPECT_EQ(with("0.05", "5"), "faults[4].ratio is 5; expected a number from 0 to 1");
  EXPECT_EQ(with(R"("nodes": ["n1"])", R"("nodes": [])"), "faults[2].nodes is []; expected at least one node");
  EXPECT_EQ(with(R"("nodes": ["n1"])", R"("nodes": ["n1", "n1"])"), "faults[2].nodes has n1 twice");
  EXPECT_EQ(with(R"("nodes": ["n1"])", R"("nodes": ["n1"], "ratio": 1)"), "unknown field faults[2].ratio");
  EXPECT_EQ(with(R"(["n2", "n0"])", R"(["n2"])"), R"(faults[1].blocked[1] is ["n2"]; expected a sender and a receiver)");
  EXPECT_EQ(with(R"(["n1"]])", R"(["n1", "n0"]])"), "faults[0].groups[1] has n0, which is also in another group");
  EXPECT_EQ(with("groups", "sides"), R"(faults[0].fault is "partition", which needs exactly one of the fields "groups" and "blocked")");
}

}  // namespace
}  // namespace clio::maelstrom
