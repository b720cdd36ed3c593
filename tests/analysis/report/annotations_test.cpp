// Which annotations a violation shows, and in which words.

#include "src/analysis/judgement/annotations.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "src/analysis/report/html/document.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/junit.hpp"
#include "src/analysis/report/text.hpp"
#include "src/support/text/words.hpp"
#include "tests/adapters/native_text.hpp"

namespace clio::test {
namespace {

/// n0 acknowledges a write at 1000 to 1010 ms, and n1 misses it at 1100 to 1110 ms.
History stale_read_with(const std::string& annotations) {
  return native(R"({"clio":1,"time_unit":"ms"}
{"process":1,"op":"write","key":"x","value":1,"call":1000,"return":1010,"node":"n0"}
{"process":2,"op":"read","key":"x","value":null,"call":1100,"return":1110,"node":"n1"}
)" + annotations);
}

std::string annotation_line(const std::string& text, Time begin, Time end = kNever, const std::string& node = {}) {
  nlohmann::json json{{"annotation", text}, {"begin", begin}};
  if (end != kNever) json["end"] = end;
  if (!node.empty()) json["node"] = node;
  return json.dump() + "\n";
}

std::string meanwhile(const std::string& annotations) {
  const History history = stale_read_with(annotations);
  return meanwhile_text(history, *check(history, kLinearizable).counterexample);
}

TEST(NearbyAnnotations, SayWhenTheyWereInForce) {
  EXPECT_EQ(meanwhile(annotation_line("crash of n0", 1088)), "crash of n0, 12 ms before the read");
  EXPECT_EQ(meanwhile(annotation_line("partition", 0, 5000)), "partition, ongoing since 1.1 s before the read");
  EXPECT_EQ(meanwhile(annotation_line("crash of n0", 1011, 5000)), "crash of n0, ongoing since 89 ms before the read");
  EXPECT_EQ(meanwhile(annotation_line("crash of n0", 1105, 5000)), "crash of n0, during the read");
  EXPECT_EQ(meanwhile(annotation_line("partition", 0, 1005)), "partition, ongoing since 1 s before the write");
  EXPECT_EQ(meanwhile(annotation_line("pause", 900, 980, "n1")), "pause at n1, ended 20 ms before the write");
  EXPECT_EQ(meanwhile(annotation_line("pause", 1013, 1020)), "pause, began 3 ms after the write");
}

TEST(NearbyAnnotations, LeaveOutWhatEndedLongBeforeOrBeganAfterwards) {
  EXPECT_EQ(meanwhile(annotation_line("crash of n0", 100, 200) + annotation_line("crash of n1", 1111, 1200)), "");
}

TEST(NearbyAnnotations, AreAtMostThreeWithThoseOfTheReplicasFirst) {
  EXPECT_EQ(meanwhile(annotation_line("slow", 1100, 1110, "n10") + annotation_line("backup", 1100, 1110) +
                      annotation_line("crash of n1", 1090, 1090) + annotation_line("deploy", 1080, 1080)),
            "crash of n1, 10 ms before the read; backup, during the read; deploy, 20 ms before the read");
}

TEST(NearbyAnnotations, JoinAStepOfTheNemesisAndTheStepThatUndoesIt) {
  for (const auto& [begins, ends] : {std::pair{"start-partition", "stop-partition"},
                                     {"kill", "start"},
                                     {"pause", "resume"},
                                     {"stop-node", "start-node"},
                                     {"bump-clock", "reset-clock"}}) {
    const std::string first = annotation_line(begins, 10, 20);
    EXPECT_EQ(meanwhile(first + annotation_line(ends, 2000, 2010)), std::string(begins) + ", ongoing since 1.1 s before the read");
    EXPECT_EQ(meanwhile(first + annotation_line(ends, 30, 40)), "") << begins;
    EXPECT_EQ(meanwhile(first), "") << "without its counterpart, " << begins << " keeps its own end";
  }
  EXPECT_EQ(meanwhile(annotation_line("start", 10, 20) + annotation_line("stop", 2000, 2010)),
            "nemesis start, ongoing since 1.1 s before the read");
  EXPECT_EQ(meanwhile(annotation_line("pause", 10, 20, "n0") + annotation_line("pause", 10, 20, "n1") +
                      annotation_line("resume", 30, 40, "n0") + annotation_line("resume", 2000, 2010, "n1")),
            "pause at n1, ongoing since 1.1 s before the read");
}

TEST(NearbyAnnotations, AreNotEndedByAStepAboutAnotherNode) {
  EXPECT_EQ(meanwhile(annotation_line("kill n1", 0) + annotation_line("kill n2", 10) + annotation_line("restart n1", 20) +
                      annotation_line("restart n2", 2000)),
            "kill n2, ongoing since 1.1 s before the read");
}

TEST(NearbyAnnotations, InPlainWordsKeepTheirOwnEnd) {
  EXPECT_EQ(meanwhile(annotation_line("pause of n1", 900, 980, "n1") + annotation_line("resume compaction", 2000, 2001)),
            "pause of n1, ended 20 ms before the write");
}

TEST(NearbyAnnotations, CallJepsensStartTheNemesis) {
  EXPECT_EQ(meanwhile(annotation_line("start Cut off {:n1 #{:n2}}", 10, 20) + annotation_line("stop fully connected", 2000, 2010)),
            "nemesis: Cut off {:n1 #{:n2}}, ongoing since 1.1 s before the read");
  EXPECT_EQ(meanwhile(annotation_line("start backup", 10, 2000)), "start backup, ongoing since 1.1 s before the read");
}

TEST(NearbyAnnotations, AreShortAndPrintable) {
  std::string annotations;
  for (const char* letter : {"\x1b", "\n", "漢"}) {
    std::string text;
    for (int i = 0; i < 500; ++i) text += letter;
    annotations += annotation_line(text, 0, 5000);
  }
  const std::string text = meanwhile(annotations);
  EXPECT_EQ(printable(text), text);
  EXPECT_LE(columns(text), 140u);
  EXPECT_TRUE(text.ends_with("…, ongoing since 1.1 s before the read")) << text;
}

TEST(NearbyAnnotations, AreFoundAmongAHundredThousand) {
  std::string annotations;
  for (Time i = 0; i < 100'000; ++i) annotations += R"({"annotation":"tick","begin":)" + std::to_string(i) + "}\n";
  EXPECT_EQ(meanwhile(annotations), "tick, during the read");
}

TEST(NearbyAnnotations, StandInTheTextInJUnitAndOnThePage) {
  const History history = stale_read_with(annotation_line("crash of n0", 1088) + annotation_line("backup", 5, 6));
  const Judgement judgement = judge("h", history, {.models = {&kLinearizable}});
  for (const std::string& report : {judgement_text(judgement, TextOptions()), junit_suite(judgement)}) {
    EXPECT_NE(report.find("meanwhile: crash of n0, 12 ms before the read\n"), std::string::npos) << report;
  }
  const auto page = nlohmann::json::parse(page_document(judgement, {}));
  EXPECT_EQ(page.at("violations").at(0).at("meanwhile").at(0).at("phrase"), "crash of n0, 12 ms before the read");
  EXPECT_EQ(page.at("annotations").dump(), R"([[5,6,"backup"],[1088,null,"crash of n0"]])");
}

TEST(NearbyAnnotations, StandInTheJsonWithTheirWholeText) {
  const std::string text(200, 'a');
  const History history = stale_read_with(annotation_line(text, 1050, 1200, "n1"));
  const auto json = nlohmann::json::parse(judgement_json(judge("h", history, {.models = {&kLinearizable}})));
  const nlohmann::json& nearby = json.at("results").at(0).at("violation").at("meanwhile").at(0);
  EXPECT_EQ(nearby.at("annotation"), text);
  EXPECT_EQ(nearby.at("begin"), 1050);
  EXPECT_EQ(nearby.at("end"), 1200);
  EXPECT_EQ(nearby.at("node"), "n1");
}

}  // namespace
}  // namespace clio::test
