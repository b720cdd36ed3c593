// No verdict rests unseen on a word that Clio does not know.
#include "adapters/table/doubts.hpp"

#include <gtest/gtest.h>

#include <random>
#include <sstream>
#include <string>
#include <vector>

#include "adapters/load/weighing.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/table.hpp"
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

/// Returns a log with unrecognised values in the columns of errors, statuses and others, in one or in two rows for each operation.
std::string random_log(std::mt19937& random) {
  const auto one_of = [&](const std::vector<std::string>& words) { return words[random() % words.size()]; };
  const bool has_events = random() % 2 == 0, has_status = random() % 2 == 0;
  std::string log =
      std::string(has_events ? "time,type" : "start,end") + ",client,op,key,value,err,colour" + (has_status ? ",status\n" : "\n");
  for (int i = 0; i < 8; ++i) {
    const std::string op = one_of({"get", "put"}), value = one_of({"1", "2", "v"}), time = std::to_string(i);
    const std::string who = ",c" + std::to_string(i) + ",", key = one_of({",x,", ",y,"});
    if (has_events) log += time + ",invoke" + who + op + key + (op == "put" ? value : "") + ",," + (has_status ? ",\n" : "\n");
    log += has_events ? std::to_string(i + 1) + ",ok" : time + "," + one_of({"", std::to_string(i + 1), std::to_string(i + 3)});
    log += who + (has_events ? one_of({op, ""}) : op) + key + (op == "put" ? value : one_of({value, ""}));
    log += "," + one_of({"", "", "", "Z7", "ErrNoKey", "went away"}) + "," + one_of({"", "teal", "red"});
    log += has_status ? "," + one_of({"ok", "ok", "timeout", "fail", "Q9"}) + "\n" : "\n";
  }
  return log;
}

std::string operations_in(const HistoryOrErrors& history) {
  if (!history) return "rejected";
  std::ostringstream text;
  (void)format_named("native")->write(*history, text, {});
  return text.str();
}

TEST(UnknownWords, AreReinterpretedAsIfTheFileWereReadAgain) {
  std::size_t compared = 0;
  for (unsigned seed = 0; seed < 300; ++seed) {
    std::mt19937 random(seed);
    const std::string log = random_log(random);
    std::vector<table::Doubt> doubts, others;
    ReadOptions options = typed_options(seed % 3 == 0 ? "no=ErrNoKey" : "process=client");
    options.asked = ReadOptions::Asked{};
    options.doubts = &doubts;
    const auto first = load_bytes("t", log, options);
    if (!first) continue;
    options.doubts = &others;
    for (const table::Doubt& doubt : doubts) {
      ASSERT_TRUE(doubt.reinterpret) << log;
      for (const table::Doubt::Meaning meaning : doubt.meanings) {
        const table::Mapping mapping = doubt.mapping(meaning);
        auto again = load_bytes("t", log, table::with_mapping(options, mapping));
        const std::string expected = again ? operations_in(std::move(again->history)) : "rejected";
        ASSERT_EQ(operations_in(doubt.reinterpret(first->history, mapping)), expected) << log << table::mapping_text(options, mapping);
        compared += again ? 1 : 0;
      }
    }
  }
  EXPECT_GT(compared, 1000U);
}

}  // namespace
}  // namespace clio::test
