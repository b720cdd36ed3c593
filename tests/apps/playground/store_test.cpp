// What the page gets of a run by hand, and what it is told of a wrong question.

#include <gtest/gtest.h>

#include <map>

#include "tests/apps/playground/asking.hpp"

namespace clio::test {
namespace {

using nlohmann::json;

PageRun paxos_with_a_proposal() { return {{{"protocol", "paxos"}, {"nodes", 3}, {"clients", 2}}, {"propose c0 n0 1"}}; }

std::string problem_of(std::string_view question) { return json::parse(playground_store(question)).at("problem").at("message"); }

TEST(PlaygroundStore, OffersTheFirstStepsAndHasNoHistoryYet) {
  json start = paxos_with_a_proposal().at(0);
  EXPECT_EQ(start["position"], 0);
  EXPECT_EQ(start["length"], 1);
  EXPECT_EQ(start["byHand"], true);
  EXPECT_TRUE(start["story"].at(0).get<std::string>().starts_with("c0 asks n0 to propose 1. "));
  EXPECT_EQ(start["messages"], json::array());
  EXPECT_EQ(start["reached"], json::array());
  ASSERT_EQ(start["nodes"].size(), 3U);
  EXPECT_EQ(start["nodes"][1]["steps"], json({{"crash", "crash n1"}}));
  EXPECT_EQ(start["nodes"][1]["changed"], json::array());
  EXPECT_EQ(start["clients"][1], json::parse(R"({"name": "c1", "steps": {"read": ["read c1 n0", "read c1 n1", "read c1 n2"],
                                                 "propose": ["propose c1 n0 1", "propose c1 n1 1", "propose c1 n2 1"]}})"));
  for (const char* absent : {"history", "page", "next", "broken", "stuck"}) EXPECT_FALSE(start.contains(absent)) << absent;
}

TEST(PlaygroundStore, OffersACausalClientBothKeysAtItsOwnNode) {
  json now = PageRun{{{"protocol", "causal"}}, {"write c0 n1 7 k1"}}.end();
  EXPECT_EQ(now["clients"][0], json::parse(R"({"name": "c0", "last": "wrote 7 to k1", "steps": {
      "write k0": [null, "write c0 n1 1", null], "write k1": [null, "write c0 n1 1 k1", null],
      "read k0": [null, "read c0 n1", null], "read k1": [null, "read c0 n1 k1", null]}})"));
  EXPECT_EQ(now["messages"][0]["gist"], "k1 = 7, timestamp 1.1");
}

TEST(PlaygroundStore, ShowsMessagesInFlightAndTheClientThatWaits) {
  json now = paxos_with_a_proposal().take({"duplicate prepare n0 n1"}).end();
  ASSERT_EQ(now["messages"].size(), 3U);
  EXPECT_EQ(now["messages"][2], json::parse(R"({"id": "0-1-2", "from": 0, "to": 1, "name": "prepare", "gist": "ProposalSN 1.0", "steps":
      {"deliver": "deliver prepare n0 n1 2", "drop": "drop prepare n0 n1 2", "duplicate": "duplicate prepare n0 n1 2"}})"));
  EXPECT_EQ(now["next"], "deliver prepare n0 n1");
  EXPECT_EQ(now["clients"][0], json::parse(R"({"name": "c0", "waits": "propose 1 at n0", "steps": {"give-up": "give-up c0"}})"));
}

TEST(PlaygroundStore, MarksTheFactsThatTheLastStepHasChanged) {
  json nodes = paxos_with_a_proposal().take({"deliver prepare n0 n1"}).end()["nodes"];
  EXPECT_EQ(nodes[0]["changed"], json::array());
  ASSERT_EQ(nodes[1]["changed"].size(), 1U);
  EXPECT_EQ(nodes[1]["facts"][nodes[1]["changed"][0].get<std::size_t>()], json::array({"promised ProposalSN", "1.0"}));
}

TEST(PlaygroundStore, KeepsTheFactsOfACrashedNodeAndAsksItNothing) {
  const PageRun run = paxos_with_a_proposal().take({"deliver prepare n0 n1", "crash n1", "deliver prepare n0 n2"});
  json now = run.end();
  EXPECT_EQ(now["nodes"][1]["up"], false);
  EXPECT_EQ(now["nodes"][1]["facts"], run.at(2)["nodes"][1]["facts"]);
  EXPECT_EQ(now["nodes"][1]["steps"], json({{"restart", "restart n1"}}));
  EXPECT_EQ(now["clients"][1]["steps"]["read"], json({"read c1 n0", nullptr, "read c1 n2"}));
}

TEST(PlaygroundStore, AnEarlierPositionIsTheEndOfAShorterRun) {
  const PageRun whole = paxos_with_a_proposal().let_run();
  json earlier = whole.at(1), shorter = paxos_with_a_proposal().end();
  EXPECT_EQ(earlier["story"], whole.end()["story"]);
  for (const char* member : {"nodes", "messages", "clients", "next", "reached", "history"}) EXPECT_EQ(earlier[member], shorter[member]);
}

TEST(PlaygroundStore, JudgesTheHistoryAndShowsItsTrace) {
  PageRun run{{{"protocol", "async-primary-backup"}, {"reads", "any"}}, {"write c0 n0 7", "read c1 n1"}};
  json now = run.end();
  EXPECT_EQ(now["clients"][0]["last"], "wrote 7");
  EXPECT_EQ(now["clients"][1]["last"], "read nothing");
  EXPECT_EQ(now["nodes"][3]["manager"], true);
  EXPECT_EQ(now["nodes"][3]["steps"], json({{"wait", "wait"}}));
  std::map<std::string, std::string> verdicts;
  for (json& model : now["page"]["models"]) verdicts[model["id"]] = model["verdict"];
  EXPECT_EQ(verdicts["linearizable"], "violated");
  EXPECT_EQ(verdicts["sequential"], "satisfied");
  EXPECT_TRUE(now["page"].contains("trace"));
}

TEST(PlaygroundStore, TheHistoryNamesClientsAndRequestsAsTheSceneDoes) {
  json page = paxos_with_a_proposal().end()["page"];
  EXPECT_EQ(page["operations"]["names"]["processes"], json({"c0"}));
  EXPECT_EQ(page["trace"]["texts"][page["trace"]["exchanges"][0][4].get<std::size_t>()], "propose 1");
}

TEST(PlaygroundStore, OffersNothingAfterTheLongestRun) {
  PageRun run = paxos_with_a_proposal();
  while (run.steps.size() < 2000) run.take({"timer n0"});
  const std::string text = run.end().dump();
  EXPECT_NE(text.find("\"position\":2000"), std::string::npos);
  EXPECT_EQ(text.find("deliver prepare"), std::string::npos);
}

TEST(PlaygroundStore, NamesAStepThatIsNotPossible) {
  EXPECT_EQ(paxos_with_a_proposal().take({"deliver accept n0 n1"}).at(0)["problem"]["message"],
            "steps[1] is \"deliver accept n0 n1\", but no \"accept\" message from n0 to n1 is in flight; "
            "messages in flight: prepare n0 n1, prepare n0 n2");
}

TEST(PlaygroundStore, SaysWhatIsWrongWithAQuestion) {
  const std::string scenario = R"("scenario": {"settings": {"protocol": "paxos"}, "steps": []})";
  const std::vector<std::pair<std::string, std::string>> cases{
      {"[]", "the question"},
      {"{}", "scenario is missing"},
      {R"({"scenario": 3})", "the scenario"},
      {R"({"scenario": {"settings": {"protocol": "raft"}}})", "settings.protocol"},
      {R"({"scenario": {"settings": {"protocol": "multi-paxos"}, "steps": []}})", "cannot run step by step"},
      {R"({"scenario": {"settings": {"protocol": "paxos"}, "steps": ["jump"]}})", "steps[0]"},
      {"{" + scenario + R"(, "position": 1})", "position is 1"},
      {"{" + scenario + R"(, "position": -1})", "position is -1"},
      {"{" + scenario + R"(, "position": "end"})", "position is \"end\""},
      {"{" + scenario + R"(, "place": 0})", "place"}};
  for (const auto& [question, part] : cases) EXPECT_NE(problem_of(question).find(part), std::string::npos) << problem_of(question);
  EXPECT_NE(problem_of(std::string(100'000, '[')), "");
}

TEST(PlaygroundStore, AnswersWithJsonWhereverAQuestionIsCutOffOrSpoilt) {
  const std::string question =
      R"({"scenario":{"settings":{"protocol":"paxos","nodes":3},"steps":["propose c0 n0 1","drop prepare n0 n1"]}})";
  for (std::size_t i = 0; i < question.size(); ++i) {
    EXPECT_NE(problem_of(question.substr(0, i)), "");
    for (const char c : {'\x80', '\0', '1', '9', '-'}) {
      std::string spoilt = question;
      spoilt[i] = c;
      const json answer = json::parse(playground_store(spoilt));
      EXPECT_NE(answer.contains("problem"), answer.contains("nodes")) << spoilt;
    }
  }
}

}  // namespace
}  // namespace clio::test
