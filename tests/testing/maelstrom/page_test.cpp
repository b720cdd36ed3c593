// What the page of a run holds. tests/browser/report_test.py looks at how it is drawn.
#include "src/testing/maelstrom/page.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "tests/support/temporary_folder.hpp"

namespace clio::maelstrom {
namespace {

/// The data of each run's page.
std::vector<nlohmann::json> pages_written(const Test& test, const std::vector<ShownRun>& runs) {
  std::ostringstream out;
  write_page(out, test, runs);
  const std::string html = out.str(), opening = "class=\"history\">";
  std::vector<nlohmann::json> pages;
  for (std::size_t at = html.find(opening); at != std::string::npos; at = html.find(opening, at)) {
    at += opening.size();
    pages.push_back(nlohmann::json::parse(html.substr(at, html.find("</script>", at) - at)));
  }
  return pages;
}

nlohmann::json page_written(const Test& test, const Run& run, const std::filesystem::path& folder = {}) {
  const Analysis analysis = analyze(test, run, Depth::everything);
  return pages_written(test, {{"The whole run", run, analysis, folder}}).at(0);
}

TEST(MaelstromPage, ShowsAMistakeOfARunWithoutAHistoryWithWhatItQuotes) {
  const Mistake crash{.kind = "exited", .weight = Mistake::Weight::crash, .node = "n1", .at = 7, .text = "exited:\n</script>"};
  const Mistake chatter{.kind = "not-json", .node = "n2", .at = 9, .text = "wrote hello", .count = 3};
  const nlohmann::json outcome = page_written({.workload = Workload::echo}, {.mistakes = {crash, chatter}})["outcome"];
  EXPECT_EQ(outcome["verdict"], "invalid");
  const nlohmann::json &first = outcome["findings"].front(), &last = outcome["findings"].back();
  EXPECT_EQ(first["text"], crash.sentence());
  EXPECT_EQ(first["weight"], "invalid");
  EXPECT_EQ(first["at"], 7000);
  EXPECT_EQ(last["weight"], "warning");
  EXPECT_EQ(last["remark"], "n2 did this 3 times.");
}

TEST(MaelstromPage, TiesAFindingToItsViolationAndToAllStepsOfItsTransactions) {
  const maelstrom::Run run{.history = R"({:index 0, :time 1000, :type :invoke, :process 0, :f :txn, :value [[:append 2 1] [:append 2 2]]}
{:index 1, :time 2000, :type :ok, :process 0, :f :txn, :value [[:append 2 1] [:append 2 2]]}
{:index 2, :time 3000, :type :invoke, :process 0, :f :txn, :value [[:append 1 1] [:append 3 1]]}
{:index 3, :time 4000, :type :ok, :process 0, :f :txn, :value [[:append 1 1] [:append 3 1]]}
{:index 4, :time 5000, :type :invoke, :process 1, :f :txn, :value [[:r 1 nil]]}
{:index 5, :time 6000, :type :ok, :process 1, :f :txn, :value [[:r 1 nil]]}
)"};
  const nlohmann::json page = page_written({.workload = Workload::txn_list_append}, run);
  const nlohmann::json& finding = page["outcome"]["findings"].at(0);
  EXPECT_EQ(finding["model"], page["models"].at(page["violations"].at(0)["models"].at(0).get<std::size_t>())["id"]);
  EXPECT_EQ(finding["requests"], nlohmann::json({1, 2}));
  EXPECT_EQ(finding["focus"], nlohmann::json({2, 3, 4}));
}

TEST(MaelstromPage, ShowsTheGradedFiguresAndSearchesForNoOthers) {
  const maelstrom::Run run{.history = R"({:index 0, :time 1000000, :type :invoke, :process 0, :f :broadcast, :value 0}
{:index 1, :time 2000000, :type :ok, :process 0, :f :broadcast, :value 0}
{:index 2, :time 9000000, :type :invoke, :process 0, :f :read, :value nil}
{:index 3, :time 10000000, :type :ok, :process 0, :f :read, :value []}
{:index 4, :time 20000000, :type :invoke, :process 0, :f :read, :value nil, :final? true}
{:index 5, :time 21000000, :type :ok, :process 0, :f :read, :value [0], :final? true}
)",
                           .traffic = Traffic{.clients = {6, 6}, .servers = {10, 10}}};
  const nlohmann::json page = page_written({.workload = Workload::broadcast, .nodes = {"n1"}, .concurrency = 1}, run);
  std::string figures;
  for (const nlohmann::json& number : page["outcome"]["numbers"]) {
    figures += number["label"].get<std::string>() + " " + number["lines"].at(0).get<std::string>() + "\n";
  }
  EXPECT_EQ(figures,
            "operations 3: 3 ok, 0 failed, 0 unknown\n"
            "availability 100 %\n"
            "msgs-per-op 3.33 between servers, 5.33 in total\n"
            "stable latency median 7 ms, maximum 7 ms\n");
  EXPECT_FALSE(page.contains("numbers"));
}

TEST(MaelstromPage, GivesEachRunItsOwnTraceAndSaysIfOneIsBroken) {
  const test::TemporaryFolder whole, torn;
  std::ofstream(std::filesystem::path(whole.path()) / "trace.jsonl") << R"({"at":0,"event":"named","node":0,"text":"n7"}
{"at":1,"event":"started","node":0}
)";
  std::ofstream(std::filesystem::path(torn.path()) / "trace.jsonl") << R"({"at":0,"eve)";
  const maelstrom::Run run;
  const Analysis analysis;
  const auto pages = pages_written({}, {{"Small", run, analysis, whole.path()}, {"Whole", run, analysis, torn.path()}});
  ASSERT_EQ(pages.size(), 2u);
  EXPECT_EQ(pages[0]["trace"]["nodes"], nlohmann::json({"n7"}));
  EXPECT_EQ(pages[1]["traceProblem"], "trace.jsonl (line 1): expected a JSON object that describes one trace event");
}

}  // namespace
}  // namespace clio::maelstrom
