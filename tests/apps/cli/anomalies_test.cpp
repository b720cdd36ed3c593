// clio check --anomalies, and the counts in the other outputs.

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>
#include <vector>

#include "tests/apps/cli/run_clio.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio::test {
namespace {

// The reads in lines 4 and 7 are stale. The one in line 7 only conflicts with the read in line 6, because the write of 3 timed out.
constexpr const char* kTwoStaleReads = R"({"clio":1,"time_unit":"ms"}
{"process":"ann","op":"write","key":"=x","value":1,"call":0,"return":1,"node":"n0"}
{"process":"ann","op":"write","key":"=x","value":2,"call":2,"return":3,"node":"n0"}
{"process":"b\"o,b","op":"read","key":"=x","value":1,"call":8,"return":9,"node":"n1"}
{"process":"ann","op":"write","key":"=x","value":3,"call":10,"return":null}
{"process":"cy","op":"read","key":"=x","value":3,"call":11,"return":12,"node":"n0"}
{"process":"dee","op":"read","key":"=x","value":2,"call":13,"return":14,"node":"n1"}
)";

class AnomaliesOption : public testing::Test {
 protected:
  [[nodiscard]] std::string contents(const std::string& name) const {
    std::ifstream file(folder_ / name);
    return {std::istreambuf_iterator<char>(file), {}};
  }
  /// Returns the rows for a history.
  [[nodiscard]] std::vector<nlohmann::json> rows_of(const std::string& history, std::vector<std::string> arguments) const {
    arguments.insert(arguments.begin(), {"check", folder_.write("other.txt", history), "--anomalies", folder_ / "rows.jsonl"});
    const Said said = run_clio(arguments);
    EXPECT_LE(said.status, 1) << said.text;
    std::vector<nlohmann::json> rows;
    std::istringstream lines(contents("rows.jsonl"));
    for (std::string line; std::getline(lines, line);) rows.push_back(nlohmann::json::parse(line));
    return rows;
  }

  TemporaryFolder folder_;
  std::string history_ = folder_.write("history.jsonl", kTwoStaleReads);
};

TEST_F(AnomaliesOption, WritesARowForEachReadAndModel) {
  const std::vector<nlohmann::json> rows = rows_of(kTwoStaleReads, {"-m", "linearizable,regular,sequential"});
  ASSERT_EQ(rows.size(), 3U);
  const auto expected = nlohmann::json::parse(R"({"model":"linearizable","anomaly":"stale-read","exact":true,"line":4,"operation":2,
      "process":"b\"o,b","node":"n1","op":"read","key":"=x","value":1,"call":8,"return":9,"time_unit":"ms","missed_line":3,
      "missed_value":2,"missed_age":5,"elapsed_seconds":0.008,"conflicting_lines":[]})");
  for (const auto& [name, value] : expected.items()) EXPECT_EQ(rows[0].at(name), value) << name;
  EXPECT_EQ(rows[1].at("line"), 7);
  EXPECT_EQ(rows[1].at("conflicting_lines"), nlohmann::json::array({6}));
  EXPECT_EQ(rows[2].at("model"), "regular");
}

TEST_F(AnomaliesOption, KeepsTextAsTextInCsv) {
  EXPECT_EQ(run_clio({"check", "-m", "linearizable", history_, "--anomalies", folder_ / "rows.CSV"}).status, 1);
  const std::string csv = contents("rows.CSV");
  EXPECT_TRUE(csv.starts_with("model,anomaly,cause,exact,history,line,")) << csv;
  EXPECT_NE(csv.find(R"(,4,2,"b""o,b","n1","read","'=x",,1,8,9,)"), std::string::npos) << csv;
}

TEST_F(AnomaliesOption, ReplacesOnlyAnEarlierList) {
  for (const std::string name : {"rows.csv", "rows.csv", "rows.jsonl", "rows.jsonl"}) {
    EXPECT_EQ(run_clio({"check", "-m", "linearizable", history_, "--anomalies", folder_ / name}).status, 1) << name;
  }
  const Said said = run_clio({"check", "--anomalies", folder_.write("second.jsonl", kTwoStaleReads), history_});
  EXPECT_EQ(said.status, 2);
  EXPECT_EQ(contents("second.jsonl"), kTwoStaleReads) << said.text;
}

TEST_F(AnomaliesOption, KeepsTheOldListAfterATimeout) {
  for (const std::string name : {"rows.csv", "rows.jsonl"}) {
    const std::vector<std::string> hurried{"check",       "-m",          "sequential,linearizable", "--timeout", "1e-9", history_,
                                           "--anomalies", folder_ / name};
    EXPECT_NE(run_clio(hurried).text.find("not written"), std::string::npos);
    EXPECT_FALSE(std::filesystem::exists(folder_ / name));
    EXPECT_EQ(run_clio({"check", "-m", "linearizable", history_, "--anomalies", folder_ / name}).status, 1);
    const std::string complete = contents(name);
    (void)run_clio(hurried);
    EXPECT_EQ(contents(name), complete);
  }
}

TEST_F(AnomaliesOption, IsNeverCheckedAsAHistory) {
  const std::string directory = folder_.path().string();
  for (const std::string name : {"rows.csv", "rows.csv", "rows.jsonl", "rows.jsonl"}) {
    const Said said = run_clio({"check", "-m", "linearizable", "--anomalies", folder_ / name, directory});
    EXPECT_EQ(said.status, 1) << said.text;
    EXPECT_NE(run_clio({"check", folder_ / name}).text.find("found a list that --anomalies wrote"), std::string::npos);
  }
  (void)folder_.write("history.jsonl", "P1: W(x)1\nP2:        R(x)1\n");
  EXPECT_EQ(run_clio({"check", "-m", "linearizable", directory}).status, 0);
  for (int round = 0; round < 2; ++round)  // the list is now empty
    EXPECT_EQ(run_clio({"check", "-m", "linearizable", "--anomalies", folder_ / "rows.jsonl", directory}).status, 0);
}

TEST_F(AnomaliesOption, GivesTheTimesOfTheFileIfEventsWereShifted) {
  std::string log = "time_ms,client,type,op,key,value\n";
  for (const char* row : {"a,invoke,put,x,1", "a,ok,put,x,1", "a,invoke,put,x,2", "a,ok,put,x,2", "b,invoke,get,x,", "b,ok,get,x,1"})
    log += std::string("500,") + row + "\n";
  const std::vector<nlohmann::json> rows = rows_of(log, {"-m", "linearizable"});
  ASSERT_EQ(rows.size(), 1U);
  const auto expected = nlohmann::json::parse(R"({"call":500,"return":500,"missed_age":0,"elapsed_seconds":0.0})");
  for (const auto& [name, value] : expected.items()) EXPECT_EQ(rows[0].at(name), value) << name;
}

TEST_F(AnomaliesOption, NamesTheFileOfTheMissedUpdate) {
  const std::string writer = folder_.write("ann.csv", "client,op,key,value,start,end\nann,put,x,1,1010,1020\n");
  const std::vector<nlohmann::json> rows =
      rows_of("client,op,key,value,start,end\nbob,get,x,,1030,1040\n", {"-m", "linearizable", "--join", writer});
  ASSERT_EQ(rows.size(), 1U);
  EXPECT_EQ(rows[0].at("history"), folder_ / "other.txt");
  EXPECT_EQ(rows[0].at("missed_history"), writer);
}

TEST_F(AnomaliesOption, EscapesControlCharactersInCsv) {
  const std::string history = folder_.write("odd.jsonl", R"({"process":0,"op":"read","key":"\u0000=x","value":"\u001b[2J"})");
  EXPECT_EQ(run_clio({"check", "-m", "sequential", history, "--anomalies", folder_ / "rows.csv"}).status, 1);
  EXPECT_NE(contents("rows.csv").find(R"("\u0000=x",,"\u001b[2J")"), std::string::npos) << contents("rows.csv");
}

TEST_F(AnomaliesOption, WritesNoListForAnUnreadableHistory) {
  EXPECT_EQ(run_clio({"check", folder_.write("broken.jsonl", "{\"process\":"), "--anomalies", folder_ / "rows.csv"}).status, 2);
  EXPECT_FALSE(std::filesystem::exists(folder_ / "rows.csv"));
}

TEST_F(AnomaliesOption, CallsTheValueOfAFailedWriteAborted) {
  const std::vector<nlohmann::json> rows = rows_of(R"({"process":0,"op":"write","key":"x","value":1,"call":0,"return":1,"status":"fail"}
{"process":1,"op":"read","key":"x","value":1,"call":2,"return":3}
{"process":1,"op":"read","key":"x","value":9,"call":4,"return":5}
)",
                                                   {"-m", "sequential"});
  ASSERT_EQ(rows.size(), 2U);
  EXPECT_EQ(rows[0].at("anomaly"), "aborted-read");
  EXPECT_EQ(rows[1].at("anomaly"), "thin-air-read");
}

TEST_F(AnomaliesOption, SaysAtLeastIfTheUpdatesAloneViolateTheModel) {
  const std::string twice = "# object: queue\nP1: E(q)1 Q(q)1 Q(q)1 E(r)2 Q(r)2 Q(r)2\n";
  const std::vector<nlohmann::json> rows = rows_of(twice, {"-m", "sequential"});
  ASSERT_EQ(rows.size(), 2U);
  EXPECT_EQ(rows[0].at("exact"), false);
  const Said said = run_clio({"check", "-m", "sequential", folder_ / "other.txt"});
  EXPECT_NE(said.text.find("anomalous: at least 2 operations\n"), std::string::npos) << said.text;
}

TEST_F(AnomaliesOption, IsNotNeededForTheCounts) {
  const std::string line = "anomalous: 2 of 3 reads (67 %), all at n1, from 9 ms to 14 ms";
  EXPECT_NE(run_clio({"check", history_}).text.find(line), std::string::npos);
  EXPECT_EQ(run_clio({"check", "--no-counts", history_}).text.find("anomalous"), std::string::npos);
  nlohmann::json counts =
      nlohmann::json::parse(run_clio({"check", "-m", "linearizable", "--json", history_}).text)["results"][0]["anomalies"];
  counts.erase("causes");
  EXPECT_EQ(counts, nlohmann::json::parse(R"({"count":2,"exact":true,"reads":3,"decided_reads":3,"first":9,"last":14,
      "nodes":[{"node":"n1","count":2}]})"));
}

}  // namespace
}  // namespace clio::test
