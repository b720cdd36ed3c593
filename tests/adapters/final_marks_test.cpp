// Final reads, the time unit and the staleness bound in Clio's own formats and in tables.
#include <gtest/gtest.h>

#include "adapters/lint.hpp"
#include "adapters/objects/shipped.hpp"
#include "checker/history/digest.hpp"
#include "checker/history/final_reads.hpp"
#include "tests/adapters/marked_text.hpp"

namespace clio {
namespace {

using test::error_in;
using test::has_note;
using test::history_in;
using test::marks_of;
using test::text_in;

const std::string kOneMarkedRead = R"({"process":0,"op":"write","key":0,"value":1,"call":0,"return":15}
{"process":0,"op":"read","key":0,"value":1,"call":20,"return":35}
{"process":1,"op":"read","key":0,"value":1,"call":40,"return":55,"final":true}
)";
const std::string kHeaderWithBound = "{\"clio\":1,\"time_unit\":\"ms\",\"staleness\":7}\n";

Duration typed_duration(std::string_view text) { return duration_of(text).value(); }

std::string objections_of(std::string_view format, const History& history) {
  std::ostringstream out;
  std::string all;
  for (const std::string& problem : format_named(format)->write(history, out, {})) all += problem + "; ";
  return all;
}

TEST(FinalMarks, TheNativeFormatWritesWhatItRead) {
  EXPECT_EQ(text_in("native", history_in("native", kHeaderWithBound + kOneMarkedRead)), kHeaderWithBound + kOneMarkedRead);
}

TEST(FinalMarks, AContainsCoversOnlyItsElement) {
  const std::string set = R"({"clio":1,"object":"set"}
{"process":0,"op":"add","value":1}
{"process":0,"op":"add","value":2}
{"process":1,"op":"contains","value":1,"success":true,"final":true}
)";
  const auto unread = [&](const std::string& more) { return final_reads(history_in("native", set + more)).unread.size(); };
  EXPECT_EQ(unread(""), 1u);
  EXPECT_EQ(unread(R"({"process":1,"op":"contains","value":2,"success":true,"final":true})"), 0u);
  EXPECT_EQ(unread(R"({"process":1,"op":"read","value":[1,2],"final":true})"), 0u);
}

TEST(FinalMarks, LintNamesAReaderThatNeverAnswered) {
  const auto warns = [](const std::string& more) {
    const std::vector<LintFinding> findings = lint(history_in("native", kOneMarkedRead + more));
    return std::ranges::any_of(findings, [](const LintFinding& one) { return one.rule == "unanswered-final-reads"; });
  };
  EXPECT_TRUE(warns(R"({"process":2,"op":"read","key":0,"call":60,"return":65,"status":"fail","final":true})"));
  EXPECT_FALSE(warns(R"({"process":1,"op":"read","key":0,"call":60,"return":65,"status":"fail","final":true})"));
}

TEST(FinalMarks, DurationsAreRefusedWhereBreakingTiesMovedTheTimes) {
  std::string table = "process,type,op,key,value,time_ms\n", edn;
  for (int i = 0; i < 40; ++i) {
    const std::string value = std::to_string(i), time = std::to_string(i / 10);
    for (const char* type : {"invoke", "ok"}) {
      table.append("0,").append(type).append(",write,x,").append(value).append(",").append(time).append("\n");
      edn.append("{:process 0 :f :write :type :")
          .append(type)
          .append(" :value ")
          .append(value)
          .append(" :time ")
          .append(time)
          .append("}\n");
    }
  }
  ReadOptions options{.staleness = typed_duration("5")};
  EXPECT_NE(error_in("csv", table, options).find("shifted times by up to 36ms"), std::string::npos);
  EXPECT_NE(error_in("jepsen-edn", edn, options).find("shifted times by up to 36,"), std::string::npos);
  EXPECT_FALSE(history_in("csv", table).header().time_unit.exponent) << "a converted file must not state the unit";
  options.columns["ties"] = "concurrent";
  EXPECT_EQ(history_in("csv", table, options).header().staleness, 5);
}

TEST(FinalMarks, EveryReaderOfNativeLinesTakesThem) {
  const std::string lines = R"({"process":0,"op":"write","value":1,"final":false}
{"process":0,"op":"read","value":1,"final":true}
{"process": 0, "op": "read", "value": 1, "final": true}
{"process":0,"op":"read","value":1.5,"final":true}
)";
  std::string text, marks;
  for (int i = 0; i < 50; ++i) text += lines, marks += ".FFF";
  EXPECT_EQ(marks_of(history_in("native", text)), marks);
  EXPECT_EQ(marks_of(history_in("native", text, {.jobs = 2, .bytes_a_thread = 120})), marks);
}

TEST(FinalMarks, AWriterKeepsMarksAndBoundOrSaysThatItCannot) {
  const History history = history_in("native", kHeaderWithBound + kOneMarkedRead);
  for (const Format& format : formats()) {
    if (format.write == nullptr) continue;
    const History again = history_in(format.id, text_in(format.id, history));
    const std::string objections = objections_of(format.id, history);
    EXPECT_NE(marks_of(again) == "..F", objections.contains("final")) << format.id;
    EXPECT_NE(again.header().staleness == 7, objections.contains("staleness")) << format.id;
  }
  EXPECT_EQ(history_in("columnar", text_in("columnar", history)).header().time_unit.exponent, -3);
}

TEST(FinalMarks, TheDigestDependsOnNoneOfThem) {
  std::string unmarked = kOneMarkedRead;
  unmarked.erase(unmarked.find(",\"final\":true"), 13);
  EXPECT_EQ(digest(history_in("native", kHeaderWithBound + kOneMarkedRead)), digest(history_in("native", unmarked)));
  const std::string get = "{\"object\":\"sorted-map\"}\n{\"process\":0,\"op\":\"get\",\"key\":1";
  EXPECT_EQ(digest(history_in("native", get + ",\"final\":true}")), digest(history_in("native", get + "}")));
}

TEST(FinalMarks, TheHeaderTakesUnitsAndDurations) {
  const History history = history_in("native", R"({"staleness":"0.5s","time_unit":"100us"})");
  EXPECT_EQ(history.header().staleness, 5000);
  EXPECT_EQ(text_in("native", history), "{\"clio\":1,\"time_unit\":\"100us\",\"staleness\":5000}\n");
}

TEST(FinalMarks, OnlyTheReadsOfAScriptCanBeMarked) {
  const ReadOptions map{.object = shipped_object("sorted-map")};
  const std::string get = R"({"process":0,"op":"get","key":1,"final":true})"
                          "\n";
  const History history = history_in("native", get + get, map);
  EXPECT_EQ(marks_of(history), "FF");
  for (const char* format : {"native", "csv", "jepsen-edn"})
    EXPECT_EQ(marks_of(history_in(format, text_in(format, history), map)), "FF") << format;
  EXPECT_EQ(
      error_in("native", R"({"process":0,"op":"put","key":1,"value":2,"final":true})", map),
      "found an operation marked as a final read, but the object sorted-map does not list \"put\" in `reads`; only reads can be final");
  EXPECT_EQ(marks_of(history_in("native", R"({"process":0,"op":"put","key":1,"value":2,"final":"draft"})", map)), ".");
}

TEST(FinalMarks, ARecordingHasThemOnEitherEvent) {
  const std::string text = R"({"clio_recording":1,"time_unit":"us"}
{"invoke":0,"process":0,"op":"read","key":1,"final":true,"time":1}
{"complete":0,"status":"ok","value":null,"time":2}
{"invoke":1,"process":0,"op":"read","key":1,"time":3}
{"complete":1,"status":"ok","value":null,"final":true,"time":4}
{"invoke":2,"process":0,"op":"read","key":1,"time":5}
{"complete":2,"status":"ok","value":null,"time":6}
)";
  EXPECT_EQ(marks_of(history_in("recording", text)), "FF.");
  EXPECT_EQ(history_in("recording", text).header().time_unit.exponent, -6);
  EXPECT_EQ(marks_of(history_in("recording", text, {.object = shipped_object("tally")})), "FF.");
}

TEST(FinalMarks, TheLectureNotationHasThemBehindTheAnswer) {
  const std::string text = "# object: set\n# staleness: 3\nP1: A(s)1--- H(s)2:no:final R(s)-:final\nP2:   R(s)[1]:final-- R(s):final?\n";
  const History history = history_in("lecture", text);
  EXPECT_EQ(marks_of(history), ".FFFF");
  EXPECT_EQ(text_in("lecture", history), text);
  const History brief = history_in("native", "{\"staleness\":1}\n{\"process\":0,\"op\":\"read\",\"value\":1,\"call\":0,\"return\":1}");
  EXPECT_EQ(objections_of("lecture", brief), "the staleness bound, because the times cannot be used unchanged as column numbers; ");
}

TEST(FinalMarks, ATableHasThemInAColumn) {
  EXPECT_EQ(marks_of(history_in("csv", "process,op,value,Final\n0,write,1,no\n0,read,1,\n0,read,1,yes\n")), "..F");
  EXPECT_EQ(marks_of(history_in("csv", "process,type,op,value,final\n0,invoke,read,,1\n0,ok,,,\n0,invoke,read,,\n0,ok,,,1\n")), "FF");
  EXPECT_EQ(marks_of(history_in("json", R"([{"client":0,"op":"put","value":1},{"client":0,"op":"get","value":1,"final":true}])")), ".F");
  EXPECT_EQ(marks_of(history_in("json", "client=0 op=put value=1\nclient=0 op=get value=1 final=true\n")), ".F");
}

TEST(FinalMarks, TheMappingNamesTheirColumn) {
  const std::string text = "process,op,value,Final read?\n0,write,1,\n0,read,1,no\n0,read,1,";
  const ReadOptions mapped{.columns = {{"final", "Final read?"}}};
  EXPECT_EQ(marks_of(history_in("csv", text + "x\n", mapped)), "..F");
  EXPECT_EQ(error_in("csv", text + "last\n", mapped),
            "the column 'Final read?' cannot mark final reads: it contains 'last'; expected true, yes, 1 or x for a final read, and "
            "otherwise false, no, 0 or an empty cell");
  EXPECT_EQ(error_in("csv", "process,op,value\n0,write,1\n", mapped),
            "found no column 'Final read?', which --columns specifies as the column that marks final reads");
}

TEST(FinalMarks, AColumnOfThatNameWithOtherContentIsLeftOut) {
  for (const char* rows : {"0,write,x,1,draft\n0,read,x,1,true\n", "0,write,x,1,true\n0,read,x,1,true\n"}) {
    const History history = history_in("csv", std::string("process,op,key,value,final\n") + rows);
    EXPECT_EQ(marks_of(history), "..");
    EXPECT_TRUE(has_note(history, "was ignored")) << rows;
  }
  EXPECT_EQ(recognise("a.jsonl", R"({"process":0,"op":"read","value":1,"final":"draft"})")->id, "json");
  EXPECT_EQ(recognise("a.jsonl", R"({"process":0,"op":"read","value":1,"final":true})")->id, "native");
}

TEST(TimeUnits, ATableKnowsItsUnitFromNamesCellsAndDates) {
  const auto unit = [](const std::string& names, const std::string& times) {
    return history_in("csv", "process,op,value," + names + "\n0,write,1," + times + "\n").header().time_unit;
  };
  EXPECT_EQ(unit("call,return", "1,2"), TimeUnit{});
  EXPECT_EQ(unit("call,return", "1.25,2"), (TimeUnit{.exponent = std::nullopt, .decimals = 2}));
  EXPECT_EQ(unit("start_ms,end_ms", "1,2"), TimeUnit{.exponent = -3});
  EXPECT_EQ(unit("start_ms,end_ms", "1.5,2"), (TimeUnit{.exponent = -4, .decimals = 1}));
  EXPECT_EQ(unit("start_ms,end_us", "1,2000"), TimeUnit{.exponent = -6});
  EXPECT_EQ(unit("call,return", "1ms,2ms"), TimeUnit{.exponent = -3});
  EXPECT_EQ(unit("start_s,duration_ms", "1,2"), (TimeUnit{.exponent = -3, .decimals = 3}));
  EXPECT_EQ(unit("call,return", "2024-05-31T12:00:00Z,2024-05-31T12:00:01Z"), TimeUnit{.exponent = -9});
}

TEST(TimeUnits, TheBoundOfATableIsScaledWithItsTimes) {
  const std::string rows = R"("operations":[{"client":0,"op":"put","value":1,"start":0.25,"end":1}]})";
  EXPECT_EQ(history_in("json", "{\"staleness\":2," + rows).header().staleness, 200);
  EXPECT_EQ(history_in("json", "{\"time_unit\":\"s\"," + rows, {.staleness = typed_duration("500ms")}).header().staleness, 50);
  EXPECT_TRUE(has_note(history_in("json", "{\"time_unit\":\"ticks\"," + rows), "ignored these fields"));
  EXPECT_EQ(history_in("json", "{" + rows, {.staleness = typed_duration("0.5")}).header().staleness, 50);
}

TEST(AskedDurations, TheyOverrideTheBoundAndAddMarks) {
  const std::string text = kHeaderWithBound + kOneMarkedRead;
  EXPECT_EQ(history_in("native", text, {.staleness = typed_duration("2.9ms")}).header().staleness, 2);
  EXPECT_EQ(marks_of(history_in("native", text, {.settled_after = typed_duration("5ms")})), ".FF");
  EXPECT_EQ(marks_of(history_in("native", text, {.settled_after = typed_duration("5.1ms")})), "..F");
  EXPECT_TRUE(has_note(history_in("native", text, {.settled_after = typed_duration("1s")}), "; lower the option to 25ms to mark a read"));
  const History plain = history_in("native", text, {.settled_after = typed_duration("5")});
  EXPECT_TRUE(has_note(plain, "time unit, as 5ms"));
  EXPECT_EQ(marks_of(plain), ".FF");
}

TEST(AskedDurations, WhatWasLikelyMeantInAnotherUnitIsRefused) {
  const std::string text = kHeaderWithBound + kOneMarkedRead;
  const std::string finer = " cannot be applied: the value is more precise than the history's times, whose resolution is 1ms; ";
  EXPECT_EQ(error_in("native", text, {.staleness = typed_duration("0.5")}), "--staleness" + finer + "add a unit, as in 0.5s or 500ms");
  EXPECT_EQ(error_in("native", text, {.staleness = typed_duration("500us")}),
            "--staleness" + finer + "use 0, or a value no smaller than the resolution");
  EXPECT_EQ(error_in("native", text, {.settled_after = typed_duration("1.5")}),
            "--settled-after" + finer + "add a unit, as in 0.5s or 500ms");
  EXPECT_EQ(history_in("native", text, {.staleness = typed_duration("0.0")}).header().staleness, 0);
}

TEST(AskedDurations, AnUnknownUnitIsAskedForInTheWayOfTheFormat) {
  const auto says = [](const char* format, const std::string& text, const char* how) {
    return error_in(format, text, {.staleness = typed_duration("5ms")}).contains(how);
  };
  EXPECT_TRUE(says("native", kOneMarkedRead, R"("time_unit":"ms")"));
  EXPECT_TRUE(says("csv", "process,op,value,Start,End\n0,write,1,10,20\n", "--columns call_ms=Start,return_ms=End"));
  EXPECT_TRUE(says("jepsen-edn",
                   "{:process 0 :type :invoke :f :write :value 1 :time 70}\n{:process 0 :type :ok :f :write :value 1 :time 90}",
                   "--columns time_ns=time"));
}

TEST(AskedDurations, TheyNeedTimesOfAClock) {
  const ReadOptions five{.staleness = typed_duration("5")};
  EXPECT_EQ(error_in("native", R"({"process":0,"op":"read","value":1})", five), "--staleness cannot be applied: the history has no times");
  EXPECT_EQ(error_in("jepsen-edn", "{:process 0 :type :invoke :f :read}", five),
            "--staleness cannot be applied: the history has no clock times, only the order of its events (no event has a :time)");
}

TEST(FinalMarks, LintNamesEarlyReadsUnreadKeysAndALongBound) {
  const auto rules = [](const std::string& text) {
    std::string all;
    for (const LintFinding& finding : lint(history_in("lecture", text))) all += std::string(finding.rule) + " ";
    return all;
  };
  EXPECT_EQ(rules("# staleness: 9\nP1: W(x)1 R(x)1          R(x)1:final"), "");
  EXPECT_EQ(rules("# staleness: 10\nP1: W(x)1 R(x)1          R(x)1:final"), "long-staleness ");
  EXPECT_EQ(rules("P1: W(y)1 W(x)1 R(x)1:final"), "no-final-read ");
  EXPECT_EQ(rules("P1: W(x)1 R(x)1 R(x):final!"), "no-final-read ");
  EXPECT_EQ(rules("P1: R(x)-:final W(x)1 R(x)1:final"), "early-final-reads ");
}

}  // namespace
}  // namespace clio
