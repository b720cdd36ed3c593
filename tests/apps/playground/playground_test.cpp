// What the page gets: the report's data, where each operation stands in the text, and what is wrong with a text.

#include "src/apps/playground/playground.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <sstream>

#include "adapters/format.hpp"
#include "src/analysis/judgement/judgement.hpp"
#include "src/analysis/report/html/document.hpp"

namespace clio {
namespace {

using Json = nlohmann::json;

Json typed(std::string_view text) { return Json::parse(playground_answer("", text)); }
Json dropped(std::string_view name, std::string_view bytes) { return Json::parse(playground_answer(name, bytes)); }

std::string verdict(const Json& answer, std::string_view id) {
  for (const Json& model : answer.at("page").at("models")) {
    if (model.at("id") == id) return model.at("verdict");
  }
  return "no such model";
}

TEST(Playground, JudgesWhatIsTyped) {
  const std::string text = "P1: W(x)a     W(x)b\nP2:               R(x)a--\n";
  const Json answer = typed(text);
  EXPECT_EQ(answer["text"], text);
  EXPECT_EQ(verdict(answer, "linearizable"), "satisfied");  // the read begins where the write ends
  const Json later = typed("P1: W(x)a     W(x)b\nP2:                R(x)a--\n");
  EXPECT_EQ(verdict(later, "linearizable"), "violated");
  EXPECT_EQ(verdict(later, "sequential"), "satisfied");
  EXPECT_EQ(later["page"]["violations"][0]["anomaly"], "stale-read");
}

TEST(Playground, GivesThePageThatAReportHas) {
  const std::string text = "P1: W(x)1 W(x)2\nP2:      R(x)2 R(x)1\n";
  Json page = typed(text)["page"];
  Json report = Json::parse(page_document(judge("", load_bytes("", text).value().history, {.measure_staleness = true})));
  for (Json* each : {&page, &report}) {
    for (Json& model : (*each)["models"]) model.erase("seconds");
  }
  EXPECT_EQ(page, report);
}

TEST(Playground, JudgesTheAsynchronousRowsThatTheTextAsksFor) {
  const Json answer = typed("# expect: regular=yes\nP1: W(x)1\nP2:        R(x)- R(x)1:final\n");
  EXPECT_EQ(verdict(answer, "eventual"), "satisfied");
  EXPECT_EQ(verdict(answer, "regular"), "violated");
  EXPECT_EQ(verdict(answer, "bounded-staleness"), "not-asked");
  EXPECT_EQ(verdict(typed("P1: W(x)1 R(x)1\n"), "regular"), "no such model");
}

TEST(Playground, GivesOtherSpellingsInItsOwnForEditing) {
  EXPECT_FALSE(typed("P1: W(x)1\n").contains("plain"));
  const Json answer = typed("w1(x)=1 r2(x)=NIL w1(x)=2\n");
  EXPECT_EQ(answer["operations"][1]["value"], Json::array({15, 18}));
  EXPECT_EQ(answer["plain"]["text"], "# initial: NIL\nP1: W(x)1         W(x)2\nP2:       R(x)NIL\n");
  EXPECT_EQ(answer["plain"]["operations"][1]["line"], 3);
  EXPECT_EQ(answer["plain"]["operations"][2]["line"], 2);
}

TEST(Playground, SaysWhereOperationsStand) {
  const std::string text = "# object: register\nP\u00e4: W(\u00e9)\u00fc--  C(x)1>2:no?\nP2: [W(x)10 R(x)] ?\n";
  const Json wrong = typed(text);
  EXPECT_EQ(wrong["problem"]["line"], 3);

  const Json answer = typed("# object: register\nP\u00e4: W(\u00e9)\u00fc--  C(x)1>2:no\n0:  [W(x)10 R(x)]?  R(x)--- R(y)?\n");
  const Json expected = Json::parse(R"([
    {"id": 0, "line": 2, "begin": 5, "end": 12, "value": [9, 10]},
    {"id": 1, "line": 2, "begin": 14, "end": 24, "value": [18, 21]},
    {"id": 2, "line": 3, "begin": 6, "end": 12, "value": [10, 12], "whole": [5, 19]},
    {"id": 3, "line": 3, "begin": 13, "end": 17, "value": [17, 17], "whole": [5, 19]},
    {"id": 4, "line": 3, "begin": 21, "end": 28, "value": [25, 26]},
    {"id": 5, "line": 3, "begin": 29, "end": 34, "value": [33, 33]}])");
  EXPECT_EQ(answer["operations"], expected);
}

TEST(Playground, ListsWhatReadsWithoutAnAnswerMayReturn) {
  const Json asked = typed("A: W(x)1 R(y)?\nB: W(y)1 R(x)?\n");
  EXPECT_NE(asked["outcomes"].get<std::string>().find("sequential allows 3 and forbids 1"), std::string::npos) << asked["outcomes"];
  EXPECT_TRUE(asked.contains("page"));  // it is also a history in which two reads timed out
  EXPECT_EQ(typed("A: W(x)1 R(y)\nB: W(y)1 R(x)\n"), Json({{"outcomes", asked["outcomes"]}}));
  EXPECT_FALSE(typed("A: W(x)1 R(x)1?\n").contains("outcomes"));
}

TEST(Playground, DoesNotListTooManyOutcomes) {
  std::string text = "A: W(x)1 W(x)2 W(x)3\nB:";
  for (int i = 0; i < 10; ++i) text += " R(x)?";
  EXPECT_TRUE(typed(text)["outcomes"].get<std::string>().starts_with(
      "This history is too large for this page to list the possible results of its reads."));
}

TEST(Playground, ReadsATypedScheduleAsOne) {
  const Json answer = typed("r1[x=0] r2[x=0] w1[x=1] w2[x=2] c1 c2\n");
  EXPECT_EQ(verdict(answer, "serializable"), "violated");
  EXPECT_FALSE(answer.contains("operations"));
}

TEST(Playground, SaysWhereATextIsWrong) {
  EXPECT_EQ(typed("P1: W(x)1\nP2: R(x)1 Z(x)1\n"), Json::parse(R"({"problem": {"line": 2, "column": 11, "message":
    "found 'Z(x)1'; expected an operation of a register: W (write), R (read), C (cas) or D (delete), followed by its key in parentheses; a correct line looks like \"P1: W(x)1 R(x)1\""}})"));
  // Two operations of a process that overlap are wrong together, at no column.
  const Json overlap = typed("P1: W(x)1---\nP1:      W(x)2\n");
  EXPECT_EQ(overlap["problem"]["line"], 2);
  EXPECT_FALSE(overlap["problem"].contains("column"));
}

TEST(Playground, TakesFilesOfAnyFormat) {
  const Json answer = dropped("a.jsonl", R"({"process":0,"op":"write","key":"x","value":1,"call":0,"return":5,"node":"n1"}
{"process":1,"op":"read","key":"x","value":null,"call":6,"return":9}
)");
  EXPECT_EQ(verdict(answer, "linearizable"), "violated");
  EXPECT_EQ(answer["page"]["path"], "a.jsonl");
  EXPECT_EQ(answer["text"], "0: W(x)1\n1:       R(x)-\n");
  EXPECT_EQ(answer["leftOut"], Json::parse(R"(["the nodes that responded"])"));
  EXPECT_FALSE(answer.contains("operations"));
  EXPECT_EQ(verdict(typed(answer["text"].get<std::string>()), "linearizable"), "violated");

  const std::string notation = "# mine\nP2:   R(x)-\nP1: W(x)1\n";  // as somebody has laid it out
  EXPECT_EQ(dropped("a.history", notation)["text"], notation);

  EXPECT_EQ(dropped("a.jsonl", "{\"process\":0,\"op\":\"wr").at("problem").at("line"), 1);
  EXPECT_FALSE(dropped("photo.png", "\x89PNG\r\n").at("problem").contains("line"));
}

TEST(Playground, SaysWhatToTypeForLargeFiles) {
  std::string text;
  for (int i = 0; i <= 100'000; ++i) text += "{\"process\":0,\"op\":\"write\",\"key\":\"x\",\"value\":" + std::to_string(i) + "}\n";
  EXPECT_EQ(dropped("a large one.jsonl", text),
            Json::parse(R"({"too_large": {"operations": 100001, "command": "clio check 'a large one.jsonl'"}})"));
}

}  // namespace
}  // namespace clio
