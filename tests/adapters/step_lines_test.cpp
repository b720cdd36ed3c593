#include <gtest/gtest.h>

#include <string>

#include "adapters/format.hpp"
#include "adapters/lint.hpp"
#include "checker/wording/describe.hpp"
#include "tests/adapters/asked_tables.hpp"

namespace clio {
namespace {

/// The operations of a text whose format is not given, or its first error.
std::string reported_steps(const std::string& text) {
  const auto loaded = load_bytes("report.txt", text);
  if (!loaded) return "refused: " + loaded.error().front().message;
  std::string all;
  for (std::size_t i = 0; i < loaded->history.size(); ++i) all += (i == 0 ? "" : "; ") + describe(loaded->history, id_at<OpId>(i));
  return all;
}

testing::AssertionResult report_is_refused(const std::string& text, const std::string& advice) {
  const std::string said = reported_steps(text);
  return testing::AssertionResult(said.starts_with("refused") && said.contains(advice)) << text << "\n" << said;
}

TEST(StepLines, OneReportInManySpellings) {
  for (const char* text :
       {"A: put x 1\nB: get x -> 1\nB: get x -> nil", "1. A: put(x, 1) -> OK\n2. B: get(x) returns 1\n3. B: get(x) -> not found",
        "1) A put x=1\r\n2) B get x => 1\r\n10) B get x => (nil)\r\n",
        "- **A:** `SET x 1`\n- **B:** `GET x` → 1\n- **B:** `GET x` → null  # stale",
        "```\nStep 1: A writes x = 1.\nStep 2: B reads x, got 1.\nStep 3: B reads x: None.\n```",
        "A:\tx.write(1) -> \"\"\n\nB:\tx.read()->1\nB:\tx.read() -> <nil>", "1 A: put x 1 OK\n2 B: get x = 1\n3 B: get x = nil",
        "A: W(x)1\nB: R(x)1\nB: R(x)-"}) {
    EXPECT_EQ(reported_steps(text), "A W(x)1; B R(x)1; B R(x)-") << text;
  }
  EXPECT_EQ(reported_steps("1. client 2 SET user:1 v-1\n2. c3 GET user:1 -> 'v-1'"),
            R"x("client 2" W("user:1")"v-1"; c3 R("user:1")"v-1")x");
  EXPECT_EQ(reported_steps("A: write 1\nA: read -> 1"), "A W()1; A R()1");
  EXPECT_EQ(reported_steps("A: put x a\nA: append x b -> \"\"\nA: get x -> ab"), "A W(x)a; A A(x)b; A R(x)ab");
  EXPECT_EQ(reported_steps("1. A: put x 1 (timed out)\n2. A: put x 2 -> no effect\n3. A: cas x 1 3 -> false"),
            "A W(x)1?; A W(x)2!; A C(x)1>3:no");
}

TEST(StepLines, TheLinesAreRealTimeUnlessTheyAreADiagram) {
  const History steps = load_bytes("report.txt", "1. A: put x 1\n2. B: get x -> nil").value().history;
  EXPECT_LT(steps.response(OpId{0}), steps.call(OpId{1}));
  EXPECT_EQ(lint(steps).at(0).rule, "order-for-times");
  for (const char* diagram :
       {"A: W(x)1\nB: R(x)0", "A: w(x,1)\nB: r(x)=0", "A: W(x)1\nB: read(x)=0", "A: |--put x 1--|\nB: |--get x -> nil--|"}) {
    const History rows = load_bytes("report.txt", diagram).value().history;
    EXPECT_EQ(rows.call(OpId{0}), rows.call(OpId{1})) << diagram;
  }
  EXPECT_TRUE(report_is_refused("A: W(x)1\nA:   W(x)2", "number the lines"));
  EXPECT_TRUE(report_is_refused("A: W(x)1 W(x)2\nA: W(x)3", "# untimed"));
}

std::string step_warning(const std::string& text, std::string_view code) {
  const History history = load_bytes("report.txt", text).value().history;
  for (const Warning& note : history.header().notes) {
    if (note.code == code) return note.text;
  }
  return {};
}

TEST(StepLines, EachClientMayHaveOnlyOne) {
  for (const char* text :
       {"Client A: put x 1 -> OK\nClient B: get x -> nil", "Alice: write(x,1)\nBob:   read(x) = 0", "A: enq(p)\nB: deq() -> empty"}) {
    const History steps = load_bytes("report.txt", text).value().history;
    EXPECT_LT(steps.response(OpId{0}), steps.call(OpId{1})) << text;
    EXPECT_NE(step_warning(text, "steps-or-diagram"), "") << text;
  }
  EXPECT_FALSE(load_bytes("report.txt", "# untimed\nA: put x 1\nB: get x -> nil").value().history.timed());
}

TEST(StepLines, ReadsCanBeFinal) {
  for (const std::string read : {"get x -> a:final", "get x -> a (final)", "final get x -> a", "R(x)a:final"}) {
    const History steps = load_bytes("report.txt", "1. A: put x a\n2. B: get x -> a\n3. B: " + read).value().history;
    EXPECT_FALSE(steps.marked_final(OpId{1})) << read;
    EXPECT_TRUE(steps.marked_final(OpId{2})) << read;
    EXPECT_EQ(steps.value(OpId{2}), steps.value(OpId{0})) << read;
  }
}

TEST(StepLines, NamesBeforeADotAreObjectsOnlyIfTheirReadsFitTheirOwnWrites) {
  EXPECT_EQ(reported_steps("x.write(4)\ny.write(9)\nx.read() -> 4"), "client W(x)4; client W(y)9; client R(x)4");
  for (const char* text : {"x.write(4)\ny.read() -> nil", "a.write(4)\nb.write(9)\na.read() -> 4\nb.read() -> 9",
                           "x.add(1)\ny.add(5)\nx.add(2)\nx.read() -> 3"})
    EXPECT_NE(step_warning(text, "object-or-client").find("read as objects"), std::string::npos) << text;
  for (const char* text : {"x.write(4)\ny.read() -> 4", "A.write(4)\nB.read() -> nil", "A.write(4)\nB.write(9)\nA.read() -> 4",
                           "c1.write(4)\nc2.write(9)\nc1.read() -> 4\nc2.read() -> 9"})
    EXPECT_NE(step_warning(text, "object-or-client").find("read as clients"), std::string::npos) << text;
  EXPECT_EQ(step_warning("1. x: write(4)\n2. y: write(9)\n3. x: read() -> 4", "object-or-client"), "");
}

TEST(StepLines, WhatIsNotUnderstoodIsRefusedWithAWayOn) {
  for (const auto& [step, advice] : {std::pair<const char*, const char*>{"3. B: get x -> ErrNoKey", "-> nil"},
                                     {"3. B: get x again", "'again'"},
                                     {"3. B: get x -> nil!", "with # before"},
                                     {"3. B: get x -> \"2\"", "always with quotes, or always without"},
                                     {"3. B: get x -> \"\"", "-> nil"},
                                     {"3. B: get x", "-> VALUE"},
                                     {"3. B: get -> 1", "a key in every step"},
                                     {"3. B: put x 3 -> failed", "-> timeout"},
                                     {"3. B: put x 3 -> 2", "swap-register"},
                                     {"3. B: put x 3 NX", "one step such as"},
                                     {"3. B: pop x -> 2", "the same type of object"},
                                     {"3. Meanwhile get x -> 1", "one step such as"},
                                     {"3. the leader crashes", "with # before"},
                                     {"3. Client A: get x -> 1", "the client's full name"},
                                     {"2. B: get x -> 1", "a step number higher"}}) {
    EXPECT_TRUE(report_is_refused(std::string("1. A: put x 1\n2. A: put x 2\n") + step, advice));
  }
}

TEST(TypedAnswers, OfUpdatesAcknowledgeOrNameTheirObject) {
  EXPECT_EQ(reported_steps("# object: queue\nA: enq(q,1) -> \"\", enq(q,2) -> OK"), "A E(q)1; A E(q)2");
  EXPECT_TRUE(report_is_refused("A: W(x)1 put(x,2) -> 1", "swap-register"));
  EXPECT_TRUE(report_is_refused("# object: text\nA: A(x)a append(x,b) -> ab", "echo-text"));
  EXPECT_TRUE(report_is_refused("# object: counter\nA: A(x)1 add(x,2) -> 3 R(x)3", "tally"));
}

TEST(TypedAnswers, InOtherLayoutsAreRefusedWithTheRightOne) {
  EXPECT_TRUE(report_is_refused("A: y.write(7)\nA: ok", "x:void"));
  EXPECT_TRUE(report_is_refused("A: y.read()\nA: 7", "x:4"));
  EXPECT_TRUE(report_is_refused("A:enq(7), A:ok()", "the call and the response on separate lines"));
  EXPECT_TRUE(report_is_refused("| time | T1 | T2 |\n|-|-|-|\n| 1 | Begin | |\n| 2 | | Updates(B) |\n", "one sequence"));
}

std::string similar_names_in(const std::string& text) {
  for (const LintFinding& finding : lint(load_bytes("h", text).value().history)) {
    if (warning_of(finding).code == "similar-names") return finding.message;
  }
  return {};
}

TEST(LookAlikes, ArePointedOutInRecordingsToo) {
  const std::string written = "process,op,key,value\nal,write,x,red\n";
  EXPECT_TRUE(similar_names_in(written + "Al,read,x,red\n").starts_with("al and Al differ only in letter case"));
  EXPECT_TRUE(similar_names_in(written + "al,read,x,Red\n").starts_with("red and Red differ only in letter case"));
  EXPECT_NE(similar_names_in(written + "a\u200bl,read,x,red\n").find("invisible"), std::string::npos);
  EXPECT_NE(similar_names_in(written + "al,read,x,r\u00aded\n").find("invisible"), std::string::npos);
  EXPECT_NE(similar_names_in("A: enq(q,red) deq(q)RED"), "");
  EXPECT_EQ(similar_names_in(written + "bo,write,x,Red\nbo,read,x,Red\n"), "");
}

TEST(LookAlikes, IncludeKeysThatCountVersions) {
  EXPECT_TRUE(similar_names_in("r1(y4) r2(y4) w1(y5) w2(y6)").starts_with("y4 and y5 are treated as two keys"));
  EXPECT_EQ(similar_names_in("r1(y4) r2(y5) w1(y5) w2(y4)"), "");
}

TEST(StepLines, KeepClientsAndDiagramsThatOnlyResembleObjectsAndSteps) {
  for (const char* text : {"replica1.put(4)\nreplica2.get() -> nil\n", "A.write(4)\nB.write(5)\nB.read() -> 4\n"})
    EXPECT_EQ(test::answer_to(text).verdict, "violated") << text;
  for (const char* text : {"P1: read(x)=1\nP2: write(x,1)\n", "P1: Write(x)1\nP2: Read(x)0\n"})
    EXPECT_EQ(test::answer_to(text).verdict, "satisfied") << text;
  EXPECT_TRUE(test::answer_to("A: put x 1\nB: put x 2\nFinal read: x = 5\n").says("To mark a final read"));
}

}  // namespace
}  // namespace clio
