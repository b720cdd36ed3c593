// The SARIF report: what the standard requires (tests/testing/gate/schemas/sarif.schema.json), where results stand, and what identifies them.

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>

#include "src/analysis/report/version.hpp"
#include "tests/testing/gate/made_result.hpp"
#include "tests/analysis/report/json_schema.hpp"
#include "tests/support/paths.hpp"

namespace clio::gate {
namespace {

using SarifJson = nlohmann::json;

SarifJson report_of(const GateResult& result) {
  const SarifJson schema = SarifJson::parse(std::ifstream(clio::test::source_dir() + "/tests/testing/gate/schemas/sarif.schema.json"));
  SarifJson report = SarifJson::parse(sarif_report(result));
  EXPECT_EQ(clio::test::schema_violation(schema, schema, report), "");
  return report;
}

SarifJson results_of(const GateResult& result) { return report_of(result)["runs"][0]["results"]; }

TEST(SarifReport, TellsOneOfEverything) {
  std::string text = sarif_report(test::made_result());
  const std::string version = std::string("\"version\": \"") + kVersion + "\"";
  const std::size_t at = text.find(version);
  ASSERT_NE(at, std::string::npos);
  test::expect_golden("report.sarif", text.replace(at, version.size(), "\"version\": \"VERSION\""));
}

TEST(SarifReport, HasWhatTheStandardRequires) {
  GateResult result = test::made_result();
  for (CaseResult& one : result.cases) one.name = test::kHostile;
  result.weakenings = {test::kHostile};
  result.configuration = result.folder = test::kHostile;
  const SarifJson run = report_of(result)["runs"][0];
  const SarifJson& rules = run["tool"]["driver"]["rules"];
  std::set<std::string> ids;
  for (const SarifJson& rule : rules) EXPECT_TRUE(ids.insert(rule["id"]).second) << rule["id"];
  for (const SarifJson& one : run["results"]) {
    EXPECT_EQ(rules[one["ruleIndex"].get<std::size_t>()]["id"], one["ruleId"]);
    EXPECT_FALSE(one["message"]["text"].get<std::string>().empty());
    for (const SarifJson& location : one["locations"]) {
      const std::string uri = location["physicalLocation"]["artifactLocation"]["uri"];
      EXPECT_EQ(uri.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~/%"), std::string::npos) << uri;
    }
  }
  for (const auto& [name, base] : run["originalUriBaseIds"].items()) {
    if (base.contains("uri")) {
      EXPECT_TRUE(base["uri"].get<std::string>().ends_with('/')) << name;
    }
  }
  (void)report_of(GateResult{});
}

TEST(SarifReport, PutsAResultAtItsSubjectAndItsOperationsInTheHistory) {
  const SarifJson result = results_of(test::made_result())[0];
  EXPECT_EQ(result["ruleId"], "violated/linearizable");
  EXPECT_EQ(result["locations"], SarifJson::parse(R"([{"physicalLocation":{"artifactLocation":{"uri":"ci/gate.json","uriBaseId":"%SRCROOT%"},"region":{"startLine":12}}}])"));
  const SarifJson& history = result["relatedLocations"];
  ASSERT_EQ(history.size(), 2u);
  EXPECT_EQ(history[1]["physicalLocation"], SarifJson::parse(R"({"artifactLocation":{"uri":"runs/async/17/history.jsonl","uriBaseId":"GATE"},"region":{"startLine":7}})"));
  EXPECT_EQ(history[1]["message"]["text"], "operation 5");
}

TEST(SarifReport, NamesTheHistoryWhereLinesAreNotKnown) {
  GateResult result = test::made_result();
  result.cases[1].failures[0].lines.clear();
  const SarifJson history = results_of(result)[0]["relatedLocations"];
  ASSERT_EQ(history.size(), 1u);
  EXPECT_FALSE(history[0]["physicalLocation"].contains("region"));
}

TEST(SarifReport, IdentifiesTheSameTroubleUnderAnotherSeed) {
  GateResult result = test::made_result();
  const SarifJson before = results_of(result)[0]["partialFingerprints"];
  result.cases[1].failures[0].seed = 99;
  result.cases[1].failures[0].operations = {1, 3};
  result.cases[1].failures[0].folder = "runs/async/99";
  EXPECT_EQ(results_of(result)[0]["partialFingerprints"], before);
  result.cases[1].failures[0].model = &kSequential;
  EXPECT_NE(results_of(result)[0]["partialFingerprints"], before);
}

/// GitHub takes two results for one alert where rule and hash are the same.
TEST(SarifReport, GivesEachFindingAFingerprintThatCodeScanningUses) {
  GateResult result = test::made_result();
  CaseResult other = result.cases[1];  // the same subject and line under another fault set
  other.name += ", later", other.failures.push_back(other.failures[0]);
  result.cases.push_back(other);
  const auto hashes = [&] {
    std::vector<std::string> all;
    for (const SarifJson& one : results_of(result)) all.push_back(one["partialFingerprints"]["primaryLocationLineHash"]);
    return all;
  };
  const std::vector<std::string> before = hashes();
  EXPECT_EQ(std::set<std::string>(before.begin(), before.end()).size(), before.size());
  EXPECT_EQ(before.back().substr(16), ":2") << "16 digits, and the second of its kind";
  for (CaseResult& one : result.cases) one.line += 3;
  EXPECT_EQ(hashes(), before) << "lines move";
}

/// What GitHub's page on SARIF calls required of a rule, and how long it may be.
TEST(SarifReport, DescribesItsRulesAsCodeScanningNeedsThem) {
  const SarifJson rules = report_of(GateResult{})["runs"][0]["tool"]["driver"]["rules"];
  ASSERT_FALSE(rules.empty());
  for (const SarifJson& rule : rules) {
    for (const char* text : {"shortDescription", "fullDescription", "help"}) {
      const std::string said = rule[text]["text"];
      EXPECT_FALSE(said.empty()) << rule["id"];
      EXPECT_LE(said.size(), 1024u) << rule["id"];
    }
    EXPECT_TRUE(rule["fullDescription"]["text"].get<std::string>().starts_with(rule["shortDescription"]["text"].get<std::string>())) << rule["id"];
  }
}

TEST(SarifReport, NamesFilesFromTheRepositorysRoot) {
  GateResult result = test::made_result();
  const std::filesystem::path here = std::filesystem::current_path();
  const SarifJson run = SarifJson::parse(sarif_report(result, here.parent_path()))["runs"][0];
  const std::string below = here.filename().string();
  EXPECT_EQ(run["results"][0]["locations"][0]["physicalLocation"]["artifactLocation"], (SarifJson{{"uri", below + "/ci/gate.json"}, {"uriBaseId", "%SRCROOT%"}}));
  EXPECT_EQ(run["originalUriBaseIds"]["GATE"]["uri"], below + "/clio-gate/");
  result.folder = "../../elsewhere";  // no ".." may stand in a base
  EXPECT_EQ(SarifJson::parse(sarif_report(result, here))["runs"][0]["originalUriBaseIds"]["GATE"]["uri"], "file://" + (here.parent_path().parent_path() / "elsewhere/").string());
}

TEST(SarifReport, HasAResultForEverythingThatFailsTheGate) {
  const auto rules = [](const GateResult& result) {
    std::multiset<std::string> all;
    for (const SarifJson& one : results_of(result)) all.insert(one["ruleId"].get<std::string>());
    return all;
  };
  GateResult result = test::made_result();
  EXPECT_TRUE(rules({.cases = {result.cases[0], result.cases[2]}}).empty());
  EXPECT_EQ(rules({.cases = {result.cases[3]}}), (std::multiset<std::string>{"not-caught"}));
  EXPECT_EQ(rules({.cases = {result.cases[4]}}), (std::multiset<std::string>{"undecided"}));
  EXPECT_EQ(rules({.cases = {result.cases[5]}}), (std::multiset<std::string>{"not-available"}));
  EXPECT_EQ(rules({.cases = {result.cases[6]}}), (std::multiset<std::string>{"cut-short", "not-judged", "not-judged", "not-run", "nothing-done"}));
  EXPECT_FALSE(rules({.cases = {result.cases[7]}}).empty());
  result.cases = {result.cases[0]};
  result.weakenings = {"quorum: less"};
  EXPECT_EQ(rules(result), (std::multiset<std::string>{"weakened"}));
}

TEST(SarifReport, KnowsAWeakeningByItsCaseWhateverItSays) {
  const auto fingerprints = [](const std::string& name, const std::string& text) {
    GateResult result;
    result.weakenings = {text}, result.weakened_cases = {name};
    return results_of(result).at(0).at("partialFingerprints");
  };
  EXPECT_EQ(fingerprints("quorum", "quorum: less"), fingerprints("quorum", "less in quorum"));
  EXPECT_NE(fingerprints("quorum", "less"), fingerprints("chain", "less"));
}

TEST(SarifReport, OpensNoAlertForAKnownFailure) {
  GateResult result = test::made_result();
  const SarifJson before = results_of(result);
  result.cases[0].known.push_back({.name = "#412", .runs = 3, .first_seed = 7});
  EXPECT_EQ(results_of(result), before);
  EXPECT_EQ(report_of(result)["runs"][0]["properties"]["known"][result.cases[0].name]["#412"], (SarifJson{{"runs", 3}, {"first_seed", 7}}));
}

TEST(SarifReport, SaysHowTheGateEnded) {
  GateResult result = test::made_result();
  const SarifJson interrupted = report_of(result)["runs"][0]["invocations"][0];
  EXPECT_EQ(interrupted["executionSuccessful"], false);
  EXPECT_EQ(interrupted["exitCode"], 2);
  EXPECT_EQ(interrupted["toolExecutionNotifications"].size(), 1u);
  result.interrupted = false;
  result.cases = {result.cases[1]};
  const SarifJson violated = report_of(result)["runs"][0]["invocations"][0];
  EXPECT_EQ(violated, SarifJson::parse(R"({"executionSuccessful":true,"exitCode":1})"));
}

TEST(SarifReport, EscapesWhatItsMessagesWouldReadAsPlaceholdersAndLinks) {
  GateResult result = test::made_result();
  result.cases[1].failures[0].what = "{0} and [a](b)";
  const std::string text = results_of(result)[0]["message"]["text"];
  EXPECT_NE(text.find("{{0}} and \\[a](b)"), std::string::npos) << text;
}

TEST(SarifReport, GivesAbsolutePathsAsFileUris) {
  GateResult result = test::made_result();
  result.configuration = "/home/me/a b.json";
  const SarifJson file = results_of(result)[0]["locations"][0]["physicalLocation"]["artifactLocation"];
  EXPECT_EQ(file, SarifJson::parse(R"({"uri":"file:///home/me/a%20b.json"})"));
}

}  // namespace
}  // namespace clio::gate
