// What the trace and the page of a run of servers hold. tests/browser/story_test.py looks at the page.
#include <set>
#include <sstream>

#include "src/analysis/report/html/trace.hpp"
#include "src/support/text/numbered_lines.hpp"
#include "src/testing/gate/usual_lines.hpp"
#include "tests/testing/gate/telling_store.hpp"

namespace clio::gate {
namespace {

using nlohmann::json;

std::vector<json> events_called(const std::string& trace, const std::string& what) {
  std::vector<json> events;
  std::istringstream lines(trace);
  for (std::string line; std::getline(lines, line);) {
    if (json event = json::parse(line); event["event"] == what) events.push_back(std::move(event));
  }
  return events;
}

std::vector<json> documents_of_page(const std::string& page) {
  const std::string mark = "class=\"history\">";
  std::vector<json> documents;
  for (std::size_t at = 0; (at = page.find(mark, at)) != std::string::npos;) {
    at += mark.size();
    documents.push_back(json::parse(page.substr(at, page.find("</script>", at) - at)));
  }
  return documents;
}

/// The lines that have this column of their note set.
std::set<std::string> lines_with(const json& trace, std::size_t column) {
  std::set<std::string> lines;
  for (const json& note : trace["notes"]) {
    if (note[column] > 0) lines.insert(trace["texts"][note[4].get<std::size_t>()]);
  }
  return lines;
}

TEST_F(GateOfTellingStore, TracesEachMessageWholeAndWithoutItsPassword) {
  ASSERT_EQ(record("--faults split=0.9 --trace trace.jsonl"), 0) << said();
  const std::string trace = text_of(project_ / "trace.jsonl");
  EXPECT_EQ(trace.find("nter2"), std::string::npos);
  std::size_t whole = 0, pieces = 0, binary = 0;
  for (const json& sent : events_called(trace, "sent")) {
    whole += sent.value("body", "").starts_with("POST") && sent.value("body", "").ends_with("\"last\":true}") ? 1U : 0U;
    pieces += sent.contains("continues") && !sent.contains("body") ? 1U : 0U;
    binary += sent.value("hex", "").starts_with("00ff6b") ? 1U : 0U;
  }
  EXPECT_GE(whole, 10U);
  EXPECT_GT(pieces, whole);
  EXPECT_EQ(binary, whole);
  EXPECT_EQ(events_called(trace, "completed").at(0)["nodes"], json::array({0}));
  EXPECT_TRUE(events_called(trace, "started").at(0).value("leads", false));
  EXPECT_FALSE(events_called(trace, "started").at(1).contains("leads"));
}

TEST_F(GateOfTellingStore, TracesWhenANodeAnswered) {
  ASSERT_EQ(record("--trace trace.jsonl"), 0) << said();
  const std::string trace = text_of(project_ / "trace.jsonl");
  const json completed = events_called(trace, "completed").at(0);
  EXPECT_EQ(completed["node"], 0);
  EXPECT_GT(completed["answered"], events_called(trace, "invoked").at(0)["at"]);
  EXPECT_LT(completed["answered"], completed["at"]);
}

TEST_F(GateOfTellingStore, TracesALineBeforeAMessageThatItsThreadSendsLater) {
  ASSERT_EQ(record("--trace trace.jsonl"), 0) << said();
  const std::string trace = text_of(project_ / "trace.jsonl");
  ASSERT_NE(trace.find("00ff6b"), std::string::npos);
  EXPECT_LT(trace.find("write 1 is"), trace.find("00ff6b"));
}

TEST(UsualLines, MarkLinesThatDisagreeOnlyIfTheirPatternNeverDid) {
  UsualLines usual;
  const auto disagreements_after = [&](const char* second) {
    NumberedLines lines;
    for (const char* line : {"slot 4: a", "slot 5: a"}) lines.add(0, line), lines.add(1, line);
    lines.add(0, "slot 1: a"), lines.add(1, second);
    std::vector<std::uint64_t> marks = lines.marks();
    usual.add(marks, true);
    Trace trace{.notes = {{.node = 0, .text = 1}, {.node = 1, .text = 2}}, .texts = {"logged", "slot 7: x", "slot 7: y"}};
    usual.mark_others(trace);
    return trace.disagreements.size();
  };
  EXPECT_EQ(disagreements_after("slot 2: b"), 0U);
  EXPECT_EQ(disagreements_after("slot 1: a"), 1U);
  EXPECT_EQ(disagreements_after("slot 1: b"), 0U);
}

TEST_F(GateOfTellingStore, QuotesTheLineThatRoundsFollow) {
  (void)record("--faults rounds,-crash,scale=100ms,slowest=1ms --object register --trace trace.jsonl");
  EXPECT_NE(said().find("during rounds, Clio recognised a new leader by the log text \"became leader in term #\" (1 time)\n"),
            std::string::npos)
      << said();
  EXPECT_EQ(said().find("n1 became leader"), std::string::npos) << said();
  ASSERT_LE(shell("\"$clio\" check --report page.html --trace trace.jsonl run.jsonl"), 1) << said();
  const json faults = documents_of_page(text_of(project_ / "page.html")).at(0)["trace"]["faults"];
  ASSERT_GT(faults.size(), 5U);
  for (const json& fault : faults) EXPECT_FALSE(fault["until"].is_null()) << "it has ended: " << fault;
}

TEST_F(GateOfTellingStore, MarksUnusualLinesAndTellsEachRunByItself) {
  constexpr std::size_t kQuoted = 7, kUnusual = 8;
  subject().update({{"nodes", 2}, {"client", kClient}, {"server", server()}});
  config_["subjects"].push_back(subject());
  config_["subjects"][1].update({{"name", "tripping"}, {"server", server("trips")}});
  ASSERT_EQ(gate(), 1) << said();
  const Failure failed = result().cases.at(1).failures.at(0);
  EXPECT_FALSE(std::filesystem::exists(latest() / failed.folder / "smallest.pcapng"));
  const std::vector<json> runs = documents_of_page(text_of(latest() / failed.folder / "report.html"));
  ASSERT_EQ(runs.size(), 2U);
  EXPECT_TRUE(failed.what.ends_with(runs[0]["story"]["failures"].back()["text"].get<std::string>())) << failed.what;
  EXPECT_FALSE(failed.what.ends_with(runs[1]["story"]["failures"].back()["text"].get<std::string>())) << failed.what;
  for (const json& run : runs) {
    const std::set<std::string> quoted = lines_with(run["trace"], kQuoted), unusual = lines_with(run["trace"], kUnusual);
    ASSERT_EQ(quoted.size(), 1U);
    EXPECT_TRUE(run["story"]["failures"].back()["text"].get<std::string>().ends_with(*quoted.begin()));
    EXPECT_TRUE(unusual.contains("the index looks odd"));
    for (const std::string& line : unusual) EXPECT_TRUE(line.starts_with("cannot write") || line.ends_with("odd")) << line;
  }

  ASSERT_LE(gate("gate.json --shard 1/1 --out shards"), 1) << said();
  ASSERT_EQ(gate("--merge shards"), 1) << said();
  EXPECT_EQ(documents_of_page(text_of(latest() / failed.folder / "report.html")).at(0)["trace"], runs[0]["trace"]);
}

}  // namespace
}  // namespace clio::gate
