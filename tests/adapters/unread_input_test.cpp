// Input that may hold a violation must not pass because a reader left it out or guessed at it.
#include <gtest/gtest.h>

#include <map>
#include <string>

#include "adapters/format.hpp"
#include "adapters/lint.hpp"
#include "adapters/load/folder_contents.hpp"
#include "checker/check.hpp"
#include "tests/support/temporary_folder.hpp"

namespace clio {
namespace {

/// The verdict, or the line and the message of the refusal.
std::string outcome_of_text(const std::string& text, ReadOptions options = {}, const Model& model = kLinearizable) {
  options.allow_untested = true;  // these logs are too short to have a read
  const auto loaded = load_bytes("run.log", text, options);
  if (!loaded) return std::to_string(loaded.error().front().line) + ": " + loaded.error().front().message;
  return std::string(name_of(check(loaded->history, model).answer));
}

ReadOptions mapping_of(const std::string& clio, const std::string& word) { return {.columns = {{clio, word}}}; }

testing::AssertionResult begins_with(const std::string& text, const std::string& beginning) {
  return text.starts_with(beginning) ? testing::AssertionSuccess() : testing::AssertionFailure() << text;
}

const std::string kPutAsPairs = "client=a op=put key=door value=1 start=1 end=2\n";
const std::string kPutAsObject = R"({"client":"a","op":"put","key":"door","value":1,"start":1,"end":2})"
                                 "\n";

TEST(UnreadInput, ALineThatMayBeAnOperationIsRefused) {
  for (const std::string& log : {kPutAsPairs, "INFO " + kPutAsObject}) {
    for (const char* line :
         {"b get door nil 8 9\n", "b: door.get() = nil\n", "who=b what=get item=door\n", "{:process 2, :f :get, :value [gate nil]}\n"}) {
      EXPECT_TRUE(begins_with(outcome_of_text(log + line), "2: found 'get'")) << line;
      EXPECT_EQ(outcome_of_text(log + line, mapping_of("ignore", "get")), "satisfied") << line;
    }
  }
  EXPECT_TRUE(begins_with(outcome_of_text(kPutAsPairs + kPutAsObject), "2: found "));
  EXPECT_TRUE(begins_with(outcome_of_text(kPutAsObject + R"({"msg":"b get door -> nil"})"), "2: found 'get' next to 'door'"));
  EXPECT_TRUE(begins_with(outcome_of_text("INFO jepsen.util - 0\t:invoke\t:read\tnil\nINFO jepsen.util - 0\t:ok\t:read\tnil\n"
                                          "WARN disk is full1\t:ok\t:read\t4\n"),
                          "3: found a line that seems to mix an event"));
}

TEST(UnreadInput, OtherLinesOfALogAreLeftOut) {
  const std::string others =
      "starting the store on 3 nodes\nWARN read timeout is 5 s\nclient a connected\nTraceback (most recent call last):\n  load()\n";
  EXPECT_EQ(outcome_of_text(others + kPutAsPairs + others.substr(0, 60) + "\n"), "satisfied");
  EXPECT_EQ(outcome_of_text(others + "INFO " + kPutAsObject), "satisfied");
}

TEST(UnreadInput, AManualIsNoHistory) {
  for (const std::string& manual : {"# Doors\n\n    " + kPutAsObject, "This is how it looks:\n```\n" + kPutAsPairs + "```\n",
                                    "We tried it last week.\nIt went well for us.\n" + kPutAsObject})
    EXPECT_TRUE(begins_with(outcome_of_text(manual), "1: found what looks like documentation with example operations")) << manual;
}

TEST(UnreadInput, TwoSpellingsOfANameAreRefused) {
  for (const std::string other : {"\"7\"", "'7'", "07"}) {
    const std::string log =
        "process=0 op=write key=7 value=5 call=0 return=5\nprocess=1 op=read key=" + other + " value=null call=7 return=9\n";
    EXPECT_TRUE(begins_with(outcome_of_text(log), "2: found \"")) << other;
    EXPECT_EQ(outcome_of_text(log, mapping_of("loose", "key")), "violated") << other;
    EXPECT_EQ(outcome_of_text(log, mapping_of("exact", "key")), "satisfied") << other;
  }
  const std::string log = "process=1 op=write key=x value=5\nprocess=\"1\" op=read key=x value=null\n";
  EXPECT_TRUE(begins_with(outcome_of_text(log, {}, kSequential), "2: found \"1\" and 1"));
  EXPECT_EQ(outcome_of_text(log, mapping_of("loose", "process"), kSequential), "violated");
}

TEST(UnreadInput, AnEventThatSaysFalseIsNoSuccess) {
  const auto events = [](const std::string& operation, const std::string& member) {
    return "{:type :invoke, :process 0, " + operation + "}\n{:type :ok, :process 0, " + operation + ", " + member + "}\n";
  };
  const std::string cas = ":f :cas, :value [nil 2]";
  EXPECT_EQ(outcome_of_text(events(cas, ":success false")), "violated");
  EXPECT_EQ(outcome_of_text(events(cas, ":success true")), "satisfied");
  EXPECT_TRUE(begins_with(outcome_of_text(events(cas, ":won? false")), "2: found :won? set to false in an event of type :ok"));
  EXPECT_EQ(outcome_of_text(events(cas, ":won? false"), mapping_of("success", "won?")), "violated");
  EXPECT_EQ(outcome_of_text(events(cas, ":won? false"), mapping_of("ignore", "won?")), "satisfied");
  EXPECT_TRUE(
      begins_with(outcome_of_text(events(":f :write, :value 2", ":ok? false")), "2: found :ok? set to false in an event of type :ok"));
}

TEST(UnreadInput, ARowThatSaysFalseIsNoSuccess) {
  const std::string log = kPutAsPairs + "client=a op=cas key=door expected=1 value=2 won=false start=3 end=4\n";
  EXPECT_TRUE(begins_with(outcome_of_text(log), "2: found 'false' for a cas"));
  EXPECT_EQ(outcome_of_text(log, mapping_of("success", "won")), "violated");
}

TEST(UnreadInput, ADoubtfulUnitTakesNoDuration) {
  const auto events = [](Time latency) {
    std::string text;
    int number = 0;
    for (const Time call : {Time{0}, Time{2'000'000'000}}) {
      for (const bool ok : {false, true}) {
        text += "{:index " + std::to_string(number++) + (ok ? ", :type :ok" : ", :type :invoke") + ", :process 0, :f :read, :time " +
                std::to_string(call + (ok ? latency : 0)) + "}\n";
      }
    }
    return text;
  };
  ReadOptions options{.staleness = duration_of("1s").value()};
  EXPECT_TRUE(begins_with(outcome_of_text(events(90'000), options), "0: --staleness cannot be applied"));
  EXPECT_NE(find_note(load_bytes("run.edn", events(2'000'000), options)->history.header(), "assumed-unit"), nullptr);
  options.columns = {{"time_us", "time"}};
  EXPECT_EQ(outcome_of_text(events(90'000), options), "satisfied");
}

TEST(UnreadInput, AFileOfAnUnknownFormatMayHoldOperations) {
  const test::TemporaryFolder folder;
  EXPECT_EQ(may_hold_operations(folder.write("b.log", "hello\nb fetch door nil 8 9\n")).value_or(InputError{}).line, 2U);
  EXPECT_FALSE(may_hold_operations(folder.write("notes.txt", "a run with 3 clients\n")));
  EXPECT_FALSE(may_hold_operations(folder.write("README.md", "read 1 of 2\n")));
}

TEST(CallsAndAnswers, InLinesOfTheirOwnGiveRealTime) {
  EXPECT_EQ(outcome_of_text("A: r.write(1)\nA: r:void\nB: r.read()\nB: r:0\n"), "violated");
  EXPECT_EQ(outcome_of_text("A: r.write(1)\nB: r.read()\nA: r:void\nB: r:0\n"), "satisfied");
  EXPECT_EQ(outcome_of_text("A q.enq(3)\nB q.deq()\nB q:3\n"), "satisfied") << "a call without an answer may take effect";
  EXPECT_EQ(outcome_of_text("A q.enq(3)\nA q:void\nB q.deq()\nB q:empty\n"), "violated");
  EXPECT_TRUE(begins_with(outcome_of_text("A: r.write(1)\nA: r:void\nB: r:0\n"), "3: found \"B: r:0\"; expected a call"));
  EXPECT_TRUE(begins_with(outcome_of_text("A: r.write(1)\nA: r:void\nB: R(r)0\n"), "3: found \"B: R(r)0\"; expected a call"));
}

TEST(DeadEnds, SayWhatIsWrong) {
  EXPECT_TRUE(outcome_of_text("{:process 0, :type :invoke, :f :send, :value [[:send 1 2] [:send 1 3]]}\n")
                  .ends_with("expected one send per operation; Clio does not check operations that contain several"));
  EXPECT_TRUE(begins_with(outcome_of_text("INFO [main] jepsen.core: Setting up\n"), "0: found no operation in this Jepsen log"));
}

TEST(InitialValue, IsSuggestedIfItsOnlyWriteFailedAfterTheRead) {
  const auto rules = [](const std::string& text) {
    std::string all;
    for (const LintFinding& finding : lint(load_bytes("a.history", text)->history)) all += std::string(finding.rule) + " ";
    return all;
  };
  EXPECT_EQ(rules("P1: R(x)5\nP2:       W(x)5!\n"), "unwritten-values initial-value ");
  EXPECT_EQ(rules("P1:        R(x)5\nP2: W(x)5!\n"), "failed-writes-observed ");
}

}  // namespace
}  // namespace clio
