// No verdict rests unseen on a word that Clio does not know.
#include <gtest/gtest.h>

#include <random>
#include <string>
#include <vector>

#include "adapters/load/weighing.hpp"
#include "tests/adapters/asked_tables.hpp"

namespace clio::test {
namespace {

std::string log_with(const std::string& column, const std::string& rows) { return "client,op,value,start,end," + column + "\n" + rows; }

/// A write skew, unless one of the commits has failed.
std::string skew_with(const std::string& column, const std::string& word) {
  return "session,op,key,value," + column +
         "\na,begin,,,\nb,begin,,,\na,read,p,,\nb,read,q,,\na,write,q,1,\nb,write,p,1,\na,commit,,,\nb,commit,,," + word + "\n";
}

TEST(UnknownWords, AreAskedAboutOnlyIfTheVerdictDependsOnThem) {
  for (const auto& [column, word] : {std::pair("err", "ErrNoKey"), {"status", "Z7"}, {"sqlstate", "02000"}, {"vendor_code", "Z7"}}) {
    const std::string asked = verdicts_of_readings(log_with(column, "a,put,1,1,2,\nb,get,,3,4," + std::string(word) + "\n"));
    EXPECT_TRUE(asked.starts_with("asks: satisfied violated") || asked == "asks: violated satisfied") << column << " " << asked;
    EXPECT_EQ(verdicts_of_readings(log_with(column, "b,get,,1,2," + std::string(word) + "\na,put,1,3,4,\n")), "satisfied") << column;
  }
  EXPECT_EQ(verdicts_of_readings(log_with("err", "a,put,1,1,2,\nb,get,,3,4,connection reset\n")), "satisfied");
}

TEST(UnknownWords, InAColumnOfErrorsLeaveTheOutcomeUnknownAndAreNamed) {
  for (const std::string word : {"Z7", "node is not the leader", "leader not found", "no such table: kv"}) {
    const TableAnswer answer = answer_to(log_with("err", "a,put,1,1,2,\nb,get,,3,4," + word + "\n"));
    EXPECT_EQ(answer.verdict, "satisfied") << word;
    EXPECT_TRUE(answer.says("the verdict assumes that '" + word + "'")) << answer.said;
  }
}

TEST(UnknownWords, RejectAFileOnlyForTheMeaningThatTheyIndicate) {
  EXPECT_EQ(verdicts_of_readings(log_with("timeout_ms", "a,put,1,1,2,500\nb,get,1,3,4,500\n")), "satisfied");
  EXPECT_EQ(verdicts_of_readings(log_with("error_count", "a,put,1,1,2,1\nb,get,1,3,4,0\nb,get,,5,6,2\n")), "violated");
  EXPECT_EQ(verdicts_of_readings(log_with("note", "a,put,1,1,2,retried after a timeout\nb,get,1,3,4,\n")), "satisfied");
  EXPECT_TRUE(verdicts_of_readings(log_with("sqlstate", "a,put,1,1,2,40001\nb,get,1,3,4,\n")).starts_with("asks: violated"));
}

TEST(UnknownWords, BesideACommitHaveEveryReading) {
  for (const auto& [column, word] : {std::pair("db_errno", "1205"), {"pgcode", "40003"}, {"note", "deadlock found"}})
    EXPECT_EQ(verdicts_of_readings(skew_with(column, word), kSerializable), "asks: satisfied violated satisfied violated") << column;
  for (const auto& [column, word] : {std::pair("result", "retry"), {"result", "1205 (HY000)"}, {"commit_status", "false"}})
    EXPECT_EQ(verdicts_of_readings(skew_with(column, word), kSerializable), "asks: satisfied satisfied violated violated") << column;
}

TEST(UnknownWords, ThatSuggestNoOutcomeAreNamedBesideTheVerdict) {
  const TableAnswer answer = answer_to(skew_with("colour", "teal"), {}, kSerializable);
  EXPECT_EQ(answer.verdict, "violated");
  EXPECT_TRUE(answer.says("the verdict assumes that 'teal' in the column 'colour' is not an error")) << answer.said;
  EXPECT_FALSE(answer_to(skew_with("colour", "teal"), {}, kSnapshotIsolation).says("assume"));
  EXPECT_FALSE(answer_to(skew_with("colour", "teal"), typed_options("ignore=colour"), kSerializable).says("assume"));
}

TEST(UnknownWords, StayOutOfTheExplanationOfAnotherViolation) {
  const TableAnswer answer = answer_to(log_with("rc", "a,put,71,1,2,9\nb,get,,3,4,\na,put,82,5,6,\nb,get,,7,8,\n"));
  EXPECT_EQ(answer.verdict, "violated");
  EXPECT_TRUE(answer.says("82") && !answer.says("71")) << answer.said;
}

TEST(UnknownWords, MayHideBehindAStatusOrAmongTheAnswers) {
  EXPECT_EQ(verdicts_of_readings(log_with("status,err", "a,put,1,1,2,ok,\nb,get,,3,4,error,NoSuchKey\n")), "asks: violated satisfied");
  EXPECT_EQ(verdicts_of_readings(log_with("result", "b,get,,1,2,NOT_FOUND\n")), "asks: satisfied satisfied violated");
  EXPECT_EQ(verdicts_of_readings(log_with("result", "b,get,,1,2,NOT_FOUND\na,put,NOT_FOUND,3,4,\n")), "violated");
}

TEST(UnknownWords, MayMeanNothingFoundWhateverStandsBesideThem) {
  for (const std::string columns : {"result,err", "status,reason"})
    EXPECT_TRUE(verdicts_of_readings(log_with(columns, "a,put,1,1,2,ok,\nb,get,,3,4,error,NoSuchKey\n")).starts_with("asks: violated"))
        << columns;
  EXPECT_EQ(verdicts_of_readings(R"({"client":1,"op":"get","value":"","start":0,"end":1,"err":"ErrAbsent"})"
                                 "\n"
                                 R"({"client":1,"op":"put","value":1,"start":-2,"end":-1})"),
            "asks: violated satisfied violated");
}

TEST(UnknownWords, AreNoNumbersForTheirFirstCharacter) {
  EXPECT_TRUE(answer_to(log_with("result", "a,incr,1,1,2,-ERR full\nb,get,,3,4,0\n")).says("found '-ERR full'"));
}

TEST(UnknownWords, AreNoReadsFromThinAir) {
  EXPECT_EQ(verdicts_of_readings(log_with("result", "b,get,,1,2,WRONGTYPE\n")), "asks: satisfied violated satisfied");
  EXPECT_TRUE(answer_to("A: W(x)1\nB: get x -> timeout\n").says("number the lines"));
  EXPECT_EQ(answer_to("A: put x 1\nB: get x -> timeout\n").verdict, "satisfied");
  EXPECT_EQ(answer_to("1. A: put x 1\n2. B: get x -> timeout\n").verdict, "satisfied");
  EXPECT_EQ(answer_to("A: put x timeout\nB: get x -> timeout\n").verdict, "satisfied");
}

TEST(UnknownWords, OfOneColumnCanBeMappedAtOnce) {
  std::string rows = "a,put,1,1,2,\n";
  for (int i = 0; i < 50; ++i) rows += std::to_string(i) + ",get,,3,4,key " + std::to_string(i) + " not found\n";
  EXPECT_TRUE(answer_to(log_with("err", rows)).says("unknown=err:*"));
  EXPECT_EQ(answer_to(log_with("err", rows), typed_options("unknown=err:*")).verdict, "satisfied");
  EXPECT_EQ(answer_to(log_with("err", rows), typed_options("no=err:*")).verdict, "violated");
}

TEST(UnknownWords, CostNothingIfThereAreNone) {
  int readings = 0;
  const auto read = [&](const ReadOptions& options) {
    ++readings;
    return load_bytes("t", log_with("status,rc", "a,put,1,1,2,200,0\nb,get,,3,4,timeout,7\n"), options);
  };
  EXPECT_TRUE(read_and_weigh({.asked = ReadOptions::Asked()}, read));
  EXPECT_EQ(readings, 1);
}

TEST(UnknownWords, NeverChangeAVerdictWithoutBeingNamed) {
  struct Style {
    std::string column;
    std::vector<std::string> outcomes;  // the first is success
  };
  const std::vector<Style> styles{{"status", {"ok", "fail", "timeout"}},
                                  {"err", {"", "timeout"}},
                                  {"result", {"OK", "failed", "timeout"}},
                                  {"code", {"200", "503"}},
                                  {"level", {"info", "error"}},
                                  {"fate", {"done", "failed", "timeout"}}};
  std::size_t changes = 0;
  for (unsigned seed = 0; seed < 1500; ++seed) {
    std::mt19937 random(seed);
    const Style& style = styles[seed % styles.size()];
    const std::string word = std::vector{"Zork", "E4711", "7719", "flurb it"}[random() % 4];
    const std::size_t count = 3 + random() % 5, replaced = random() % count;
    std::string rows, changed;
    for (std::size_t i = 0, last = 0; i < count; ++i) {
      const std::string& outcome = style.outcomes[random() % 3 == 0 ? random() % style.outcomes.size() : 0];
      const bool writes = random() % 2 == 0, is_ok = outcome == style.outcomes.front();
      if (writes && random() % 8 < (is_ok ? 7U : 3U)) last = i + 11;
      const std::string value = writes ? std::to_string(i + 11) : is_ok && last != 0 ? std::to_string(last) : "";
      const std::string row = "c" + std::to_string(i) + ",x," + (writes ? "put," : "get,") + value + "," + std::to_string(2 * i) + "," +
                              std::to_string(2 * i + 1) + ",";
      rows += row + outcome + "\n";
      changed += row + (i == replaced ? word : outcome) + "\n";
    }
    const std::string names = "client,key,op,value,start,end," + style.column + "\n";
    const TableAnswer before = answer_to(names + rows), after = answer_to(names + changed);
    if (before.verdict == "refused" || after.verdict == before.verdict) continue;
    if (after.says("may be the result of read")) continue;  // no verdict, but a question about a known word
    ++changes;
    ASSERT_TRUE(after.says(word)) << "seed " << seed << "\n" << names << changed << after.verdict << ": " << after.said;
  }
  EXPECT_GT(changes, 200U);
}

}  // namespace
}  // namespace clio::test
