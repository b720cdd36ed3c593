#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <random>
#include <sstream>
#include <string>
#include <vector>

#include "adapters/formats/lecture/diagram.hpp"
#include "adapters/formats/lecture/lecture.hpp"
#include "adapters/formats/lecture/program.hpp"
#include "checker/wording/describe.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/note_texts.hpp"

namespace clio {
namespace {

/// The operations of a text as explanations name them, or its first error.
std::string spelled_operations(const std::string& text) {
  const HistoryOrErrors history = read_lecture(text);
  if (!history) return "line " + std::to_string(history.error().front().line) + ", " + history.error().front().message;
  std::string all;
  for (std::size_t i = 0; i < history->size(); ++i) all += (i == 0 ? "" : "; ") + describe(*history, id_at<OpId>(i));
  return all;
}

/// The pairs of operations of different processes that real time orders, as "0<1 0<2".
std::string spelled_real_time(const std::string& text) {
  const HistoryOrErrors history = read_lecture(text);
  if (!history) return history.error().front().message;
  if (!history->timed()) return "untimed";
  std::string pairs;
  for (std::size_t a = 0; a < history->size(); ++a) {
    for (std::size_t b = 0; b < history->size(); ++b) {
      const OpId first = id_at<OpId>(a), second = id_at<OpId>(b);
      if (history->process(first) == history->process(second) || history->response(first) >= history->call(second)) continue;
      pairs += (pairs.empty() ? "" : " ") + std::to_string(a) + "<" + std::to_string(b);
    }
  }
  return pairs;
}

TEST(LectureSpellings, OneLineInManySpellings) {
  for (const char* text : {"P1: W(x, a) R(x,a)",
                           "P1: W(x)=a, R(x)=a.",
                           "P1: w(x) := a; r(x) : a;",
                           "P1: W(x←a)→R(x)→a",
                           "P1: W(x)a→R(x)a",
                           "P1: W(x)a->R(x)->a",
                           "P1: write(x, a) -> ok, read(x) returns a",
                           "P1: x.write(a) x.read() = a",
                           "P1: put(x=a) => get(x) => a",
                           "P1: write x a, read x a",
                           "P1: Wxa Rxa",
                           "P1  W(x) a  R(x) a  # so far",
                           "P1 | W(x)a | R(x)a",
                           "- **P1:** `W(x)a` `R(x)a`",
                           "P1: ---W(x)a-----R(x)a--->",
                           "P1: ___W(x)a____R(x)a___",
                           "P1: ──W(x)a──R(x)a──▶",
                           "P1: W(x)a ---------- R(x)a",
                           "P1: W(x)a-----R(x)a",
                           "P1: W(x)a ---> R(x)a",
                           "P1: W(x)a — R(x)a",
                           "P1: W(x)a──►R(x)a",
                           "P1: W(x)a____R(x)a____",
                           "P1: ....W(x)a....R(x)a....",
                           "P1: - - W(x)a - - - R(x)a",
                           "P1: |--Wxa--|--Rxa--|",
                           "P1: [--W(x)a--] |-- R(x)=a --|",
                           "P1: ├──W(x)a──┤ <--R(x)a-->",
                           "P1: W(x)a–– R(x)a——",
                           "P1:\u00A0W(x)a\tR(x)a\r\n",
                           "W₁(x)a R_1(x)a",
                           "w_{1}(x)=a r1[x]=a",
                           "```text\ntime ---->\nP1: W(x)a R(x)a\n=====\n```",
                           "\\begin{tabular}{l|ll}\n\\hline\nP1: & $W(x)a$ & $\\text{R}(x) \\rightarrow a$ \\\\ \\hline\n\\end{tabular}"}) {
    EXPECT_EQ(spelled_operations(text), "P1 W(x)a; P1 R(x)a") << text;
    EXPECT_TRUE(recognises_lecture(text)) << text;
    EXPECT_FALSE(lecture::is_plain_lecture(text)) << text;
  }
  EXPECT_EQ(spelled_operations("Client A: W(x)1."), "\"Client A\" W(x)1");
  EXPECT_EQ(spelled_operations("A: write(1) read()=1"), "A W()1; A R()1");
  EXPECT_EQ(spelled_operations("A: cas(x, 1, 2) -> false"), "A C(x)1>2:no");
  EXPECT_EQ(spelled_operations("A: q.enq(a) q.deq(a) q.deq()=⊥"), "A E(q)a; A Q(q)a; A Q(q)null");
  EXPECT_EQ(spelled_operations("H = w1(x)1, r2(x)1"), "P1 W(x)1; P2 R(x)1");
}

TEST(LectureSpellings, TheLayoutSaysWhatRealTimeIs) {
  const std::array<std::array<const char*, 2>, 21> cases{{
      {"A: W(x)1..............\nB:          R(x)1", "untimed"},
      {"| Al | W(x)1 |\n| Bartholomew | R(x)1 |", ""},
      {"| Slot | P1 | P2 |\n| T1 | W(x)1 | |\n| T2 | | R(x)1 |", "0<1"},
      {"A: write(1) -> ok\nB:                    read() -> 1", "0<1"},
      {"A:   W(x)1\n   |------------------|\nB:             R(x)1\n             |-------|", "untimed"},
      {"A: W(x)1 |------------------|\nB:                 R(x)1 |---|", "untimed"},
      {"A: W(x)1\nB:        R(x)1\n   |---|---|---|--->", "0<1"},
      {"A: W(x)1, W(x)2\nB: R(x)1", "untimed"},
      {"A: W(x)1 -> W(x)2\nB: R(x)1", "untimed"},
      {"Alice: W(x)1; W(x)2\nB:     R(x)1", "untimed"},
      {"A: W(x)1; B: R(x)1", "untimed"},
      {"| A | W(x)1 W(x)2 | |\n| B | | R(x)1 |", "untimed"},
      {"A: W(x)1, W(x)2\nB:               R(x)1", "0<2 1<2"},
      {"| | t1 | t2 |\n|-|-|-|\n| A | write(x, 1) | W(x)2 |\n| B | - | R(x)1 |", "0<2"},
      {"| time | A | B |\n|-|-|-|\n| 1 | | R(x)1 |\n| 2 | W(x)1 | R(x)1 |", "0<1"},
      {"A & W(x)1 & \\\\\nB & & R(x)1", "0<1"},
      {"A:\twrite(x,1)\nB:\t\tR(x)1", "0<1"},
      {"w1(x)1, r2(x)1\nr3(x)1", "0<1 0<2 1<2"},
      {"A: |--Wx1--------|\nB:             |--Rx1--|", ""},
      {"A: |--Wx1--|\nB:           |--Rx1--|", "0<1"},
      {"A: -W(x)1------------>\nB: ---------R(x)1---->", "0<1"},
  }};
  for (const auto& [text, expected] : cases) {
    EXPECT_EQ(spelled_real_time(text), expected) << text;
    const HistoryOrErrors history = read_lecture(text);
    ASSERT_TRUE(history) << text;
    ASSERT_EQ(history->header().notes.size(), std::string_view(text).starts_with("w1") ? 2U : 1U) << text;  // that may be a schedule
    const std::string& note = history->header().notes.front().text;
    EXPECT_TRUE(note.starts_with("real time was inferred") || note.starts_with("real time is ignored")) << note;
  }
}

/// The warning about an ambiguous line, or an empty string.
std::string spelled_ambiguity(const std::string& text) {
  const History history = test::history_of(text);
  for (const Warning& note : history.header().notes) {
    if (note.code == "ambiguous-line") return note.text;
  }
  return {};
}

TEST(LectureSpellings, ADrawnLineIsNotADuration) {
  for (const char* text : {"A: W(x)7--------------\nB: ---------R(x)7-----", "A: W(x)7─────────────▶\nB: ─────────R(x)7────▶",
                           "A: W(x)7______________\nB: _________R(x)7_____", "A: W(x)7..............\nB: .........R(x)7.....",
                           "A: W(x)7 -------------\nB:          R(x)7", "A: write(7)-----------\nB: -----------read(7)---"}) {
    EXPECT_EQ(spelled_real_time(text), "0<1") << text;
    EXPECT_NE(spelled_ambiguity(text).find("was not read as the duration"), std::string::npos) << text;
  }
  EXPECT_EQ(spelled_real_time("A: W(x)7------------W(x)8\nB:         R(x)7"), "0<2 2<1");
  EXPECT_EQ(spelled_real_time("A:     ---W(x)7----------\nAlice: ----------R(x)7---"), "0<1");
  EXPECT_TRUE(spelled_ambiguity("A: W(x)1\nB: R(x)1 ------ R(x)1\nC:         R(x)1").starts_with("line 2, column 10:"));
  EXPECT_EQ(spelled_ambiguity("A: W(x)7 ------ W(x)8\nB: R(x)7 ------ R(x)8"), "") << "both readings give the same order";
}

TEST(LectureSpellings, DashesAreADurationInARowThatIsNotOnALine) {
  const std::string own_notation = "A: W(x)7--------------\nB:          R(x)7-----";
  EXPECT_EQ(spelled_real_time(own_notation), "");
  EXPECT_EQ(spelled_ambiguity(own_notation), "");
  for (const char* text : {"A:      W(x)7---------\nB: ------------R(x)7--", "A: W(x)7------------->\nB:          R(x)7",
                           "A: W(x)7--------- W(x)8\nB: ---------read(x) = 7-------"}) {
    EXPECT_EQ(spelled_real_time(text), "") << text;
    EXPECT_NE(spelled_ambiguity(text).find("were read as the duration"), std::string::npos) << text;
  }
}

TEST(LectureSpellings, ShortLinesAndPossibleIntervalsGiveNoRealTime) {
  for (const char* text :
       {"A: W(x)1 — W(x)2\nB: R(x)2 — R(x)1", "A: W(x)1 ---> W(x)2\nB: R(x)2", "A: ---W(x)1------\nB:          ---R(x)1---"})
    EXPECT_EQ(spelled_real_time(text), "untimed") << text;
  EXPECT_FALSE(read_lecture("A: W(x)1-----   -----R(x)1----"));
}

TEST(LectureSpellings, WordsAreValuesIfNoOperationHasAKey) {
  EXPECT_EQ(spelled_operations("A: enq(p) enq(r) deq():r deq(p) deq():empty"), "A E()p; A E()r; A Q()r; A Q()p; A Q()null");
  EXPECT_EQ(spelled_operations("A: push(a)---pop() -> a"), "A U()a; A O()a");
  EXPECT_EQ(spelled_operations("A: write(a) read():a"), "A W()a; A R()a");
  EXPECT_NE(spelled_operations("A: write(x) read(x)").find("x was read as the key"), std::string::npos);
  EXPECT_NE(spelled_operations("A: enq(a) deq(q)").find("may be a key"), std::string::npos);
  EXPECT_NE(spelled_operations("A: enq(q,a) deq(q)").find("other operations have a key"), std::string::npos);
}

TEST(LectureSpellings, AnOperationWithoutAKeyIsRejectedBesideOthersWithOne) {
  for (const char* text : {"A: write(v, 4)\nB: read() -> 4 read() -> 4", "A: W(v)4\nB: R()4", "A: W()4\nB: R(v)4",
                           "A: v.write(4) v.read()=4 read()=4", "A: enq(q,a) deq():a", "A: [W(v)4 R()4]"})
    EXPECT_TRUE(spelled_operations(text).contains("expected a key in every")) << text << spelled_operations(text);
  EXPECT_EQ(spelled_operations("A: W()4 R()4 W(v)5"), "A W()4; A R()4; A W(v)5");
}

TEST(LectureSpellings, AValueThatLooksLikeALineOrAnEmptyQueueSurvivesWriting) {
  for (const char* text : {"A: W(x)\"a___\"", "# object: queue\nA: Q(q)\"empty\""}) {
    std::ostringstream out;
    ASSERT_TRUE(write_lecture(test::history_of(text), out).empty());
    EXPECT_EQ(spelled_operations(out.str()), spelled_operations(text));
  }
}

/// For each operation, whether its value is its key's initial value.
std::string spelled_initials(const History& history) {
  std::string marks;
  for (std::size_t i = 0; i < history.size(); ++i)
    marks += history.value(id_at<OpId>(i)) == history.initial(history.key(id_at<OpId>(i))) ? 'i' : '.';
  return marks;
}

TEST(LectureSpellings, NilAndAnUnwrittenZeroAreTheInitialValueAndSurviveWriting) {
  const std::array<std::array<const char*, 2>, 11> cases{{
      {"A: R(x)NIL R(x)⊥ R(x)_|_ R(x)null R(x)0 R(x)- R(y)None R(z)- W(x)1", "iiiiiiii."},
      {"A: R(x)0 W(x)0 R(y)0", "..i"},
      {"A: R()0 W()1 R(y)NIL", "i.i"},
      {"A: W(x)1 D(x) R(x)NIL", ".ii"},
      {"A: R(x)\"NIL\" R(x)NIL", ".i"},
      {"A: R(x)\"NIL\"", "."},
      {"# initial: null\nA: R(x)0 R(x)NIL R(x)-", "..i"},
      {"# initial: 5\nA: R(x)0 R(x)NIL R(x)5", "..i"},
      {"# initial: x=5\nA: R(x)0 R(y)0", ".i"},
      {"Initially x = y = 7.\nA: R(x)7 R(y)0", "i."},
      {"A: W(x)\"p.\" W(x)\"→1\" R(x)\"a—\"", "..."},
  }};
  for (const auto& [text, expected] : cases) {
    const History history = test::history_of(text);
    EXPECT_EQ(spelled_initials(history), expected) << text;
    std::ostringstream out;
    ASSERT_TRUE(write_lecture(history, out).empty());
    const History again = test::history_of(out.str());
    EXPECT_EQ(spelled_initials(again), expected) << out.str();
    for (std::size_t i = 0; i < history.size(); ++i) {
      EXPECT_EQ(again.value_at(again.value(id_at<OpId>(i))), history.value_at(history.value(id_at<OpId>(i)))) << out.str();
    }
  }
}

TEST(LectureSpellings, ExplanationsShowADeclaredInitialValue) {
  EXPECT_EQ(spelled_operations("Initially x = y = 0\nA: W(x)1 R(y)0\n"), "A W(x)1; A R(y)0");
}

TEST(LectureSpellings, ASlashBetweenProcessesIsRejectedWithAHint) {
  const std::string error = spelled_operations("A: W(x)1 / B: R(x)1\n");
  EXPECT_NE(error.find("a line break before the next process"), std::string::npos) << error;
}

TEST(LectureSpellings, ExplanationsKeepTheSpellingOfTheInitialValue) {
  for (const std::string spelling : {"NIL", "⊥", "0", "null"}) {
    const std::string text = "A: R(x)" + spelling + "\n";
    EXPECT_EQ(spelled_operations(text), "A R(x)" + spelling);
    const History history = test::history_of(text);
    EXPECT_EQ(draw_lecture(history), text);
    EXPECT_EQ(note_texts(history.header()),
              std::vector{"assumed that the initial value is " + spelling + "; to change that, add a line \"# initial: VALUE\""});
  }
}

TEST(LectureSpellings, AmongBarsBracketsAreABarToo) {
  const HistoryOrErrors history = read_lecture("A: [---write(x,1)---]\nB:                      [read(x)->0]");
  ASSERT_TRUE(history);
  EXPECT_FALSE(history->transactional());
}

TEST(LectureSpellings, MarksDoNotBecomePartOfAValue) {
  for (const char* text : {"A: Wxa→Rxa", "A: W(x)≔a R(x)➔a", "A: W(x)⟵a R(x)a…", "A: write(x,a) -> ok, R(x)＝a"}) {
    EXPECT_EQ(spelled_operations(text), spelled_operations("A: W(x)a R(x)a")) << text;
  }
  EXPECT_EQ(spelled_operations("A: write(1) -> ok"), spelled_operations("A: write(1)"));
  EXPECT_EQ(spelled_operations("A: W(x)=ok"), spelled_operations("A: W(x)ok"));
  const auto program = lecture::read_program("A: R(x)=_ R(y)…", {});
  ASSERT_TRUE(program);
  EXPECT_EQ(program->open_reads.size(), 2U);
}

TEST(LectureSpellings, ACompareAndSetThatFailedHasWrittenNoZero) {
  const HistoryOrErrors history = read_lecture("A: C(x)1>0:no R(x)0");
  ASSERT_TRUE(history);
  EXPECT_EQ(history->header().initial, Value(0));
}

TEST(LectureSpellings, AProgramsReadsMayLackAnswers) {
  const std::string text = "A: R(y) W(x)1 R(y)? R(y)=? r(y) -> Wx2, R(y, ?) R(z)NIL\nB: |--Rx--|";
  const auto program = lecture::read_program(text);
  ASSERT_TRUE(program) << program.error().front().message;
  EXPECT_EQ(program->open_reads, (std::vector{OpId{0}, OpId{2}, OpId{3}, OpId{4}, OpId{6}, OpId{8}}));
  EXPECT_EQ(program->initial_spelling, "NIL");
  EXPECT_TRUE(recognises_lecture(text));
  EXPECT_NE(spelled_operations(text).find("'clio outcomes'"), std::string::npos);
}

TEST(LectureSpellings, QuestionMarksAfterAnOpenReadDoNotMakeItsOutcomeUnknown) {
  for (const std::string read : {"R(y)??", "R(y)???", "R(y)=??", R"x(R(y, ??))x", "R(y,?)?", "R(y)=_?", R"(|--R(y)??--|)", "|--R(y)--|?"}) {
    const auto program = lecture::read_program("A: W(y)1?\nB: " + read);
    ASSERT_TRUE(program) << read << ": " << program.error().front().message;
    EXPECT_EQ(program->open_reads, std::vector{OpId{1}}) << read;
    EXPECT_EQ(program->history.status(OpId{0}), Status::unknown) << read;
    EXPECT_EQ(program->history.status(OpId{1}), Status::ok) << read;
  }
}

TEST(LectureSpellings, ABarMayBePaddedWithSpaces) {
  EXPECT_EQ(spelled_real_time("A: ---|  W(x)1               |-->\n"
                              "B: ---------------|R(x)0|------->"),
            "");
  EXPECT_EQ(spelled_real_time("A:            |W(x)1|\n"
                              "B: |                     R(x)0 |"),
            "");
  EXPECT_EQ(spelled_real_time("A: --│ W(x)1           │--->\n"
                              "B:           |--R(x)0--|"),
            "");
  EXPECT_EQ(spelled_real_time("A: -| W(x)1 |---|    W(x)2        |--->\n"
                              "B: ------------------------| R(x)1 |-->"),
            "0<2");
  EXPECT_EQ(spelled_real_time("A: --| W(x)1 | W(x)2 |------------>\n"
                              "B: ---------------------| R(x)1 |->"),
            "0<2 1<2");
}

TEST(LectureSpellings, CellsAndFramesAreNotBars) {
  EXPECT_EQ(spelled_real_time("A: | W(x)1         |\n"
                              "B: |         R(x)0 |"),
            "0<1");
  EXPECT_EQ(spelled_real_time("A: --| W(x)1               |-->\n"
                              "B: -----------| R(x)0 R(x)0 |->"),
            "untimed");
  EXPECT_EQ(spelled_real_time("A: | W(x)1 | W(x)2 |\n"
                              "B: |       | R(x)1 |"),
            "0<2");
  EXPECT_EQ(spelled_real_time("A: --- | W(x)1 | ---   |\n"
                              "B: --- | ---   | R(x)0 |"),
            "0<1");
}

TEST(LectureSpellings, PlacesAndErrorsCountTheColumnsOfTheFile) {
  std::vector<OperationPlace> places;
  ASSERT_TRUE(read_lecture("$P_1$ &\t$W(x, 12)$", {}, places));
  EXPECT_EQ(places.at(0).operation.begin, 10U);
  EXPECT_EQ(places.at(0).operation.end, 18U);
  EXPECT_EQ(places.at(0).value.begin, 15U);
  EXPECT_EQ(places.at(0).value.end, 17U);
  EXPECT_EQ(spelled_operations("A: W(x)1\n**B**: W(x,1"),
            "line 2, column 13: found the end of the line; expected ')' after the value; a correct line looks like \"P1: W(x)1 R(x)1\"");
}

TEST(LectureSpellings, WhatCouldMeanTwoThingsIsRefused) {
  for (const char* text : {"1: w1(x)=1\n2: r1(x)=0", "| step | operation |\n| 1 | w1(x)=1 |", "w1(x)=1 || r2(x)=0",
                           "| P1 | writeX1 | readY0 |\n| P2 | W(y)1 | R(x)0 |", "A: R(x)a✓", "A: w1(x)1 w2(x)2", "A: W(1)5 R(1)",
                           "A: --W(x)1--  --R(x)1--", "A: |--W(x)1", "A: |--R(x)--|", "A: | W(x)1 |\nB:      | R(x)1 |",
                           "| A | x=1 | y=2 |\n| B | R(x)1 | |", "A & \\multicolumn{2}{c}{W(x)1}"}) {
    EXPECT_FALSE(read_lecture(text)) << text;
  }
}

TEST(LectureSpellings, OtherFormatsAreNoDiagrams) {
  for (const char* text : {"w(1,7,0,0)\n", "w 0 1\n", "[x:=1 y==?]\n", "0: M[0] := 1\n", "process\top\tkey\n0\twrite\tx\n", "0 write x 1\n",
                           "| process | op |\n|-|-|\n| 0 | read |\n", "INFO read(x)=1 took 5 ms\n", "---\nname: read\n", "1 2 3\n"}) {
    EXPECT_FALSE(recognises_lecture(text)) << text;
  }
}

/// Spells a random grid of operations, with a column for each step of time.
class RandomSpelling {
 public:
  explicit RandomSpelling(unsigned seed) : random_(seed), layout_(random_() % 5) {
    for (int process = 1; process <= 3; ++process) add_row(std::to_string(process));
  }
  std::string plain, spelled;

 private:
  std::string pick(std::initializer_list<const char*> choices) { return choices.begin()[random_() % choices.size()]; }

  std::string operation(bool read, const std::string& process, const std::string& key, const std::string& value) {
    if (random_() % 6 == 0) return (read ? "R" : "W") + key + (value == "a" ? "" : pick({"", "="})) + value;
    const std::string name = read ? pick({"R", "r", "read", "Read", "get"}) : pick({"W", "w", "write", "WRITE", "put"});
    const std::string head = name + (random_() % 2 == 0 ? "" : pick({"", "_"}) + process) + "(" + key;
    if (random_() % 3 == 0) return head + pick({",", ", ", "=", " = "}) + value + ")";
    return head + ")" + (read ? pick({"", " ", "=", " = ", ":", "->", " -> ", "→", " returns "}) : pick({"", " ", "=", " := ", "←"})) +
           value;
  }

  void add_row(const std::string& process) {
    constexpr std::size_t kStepColumns = 32;
    const std::array<const char*, 5> separators{"", " | ", " & ", "\t", ""};
    plain += "P" + process + ": ";
    spelled += (layout_ == 1 ? "| P" : "P") + process + (layout_ == 0 || layout_ == 4 ? ": " : pick({"", ":"}));
    for (int step = 0; step < 4; ++step) {
      std::string classic, text;
      if (step == 0 || random_() % 3 != 0) {
        const bool read = random_() % 2 == 0;
        const std::string key = pick({"x", "y"}), value = read ? pick({"1", "22", "a", "NIL"}) : pick({"1", "22", "a"});
        classic = (read ? "R(" : "W(") + key + ")" + value;
        text = operation(read, process, key, value);
        if (layout_ == 4) text = pick({"|--", "[--", "|- ", "├─"}) + text + pick({"--|", " --]", "─┤"});
      }
      plain += classic + std::string(kStepColumns - classic.size(), ' ');
      spelled += separators[layout_] + text;
      if (layout_ == 0 || layout_ == 4) spelled.append(kStepColumns - character_count(text), ' ');
    }
    plain += '\n';
    spelled += (layout_ == 2 ? " \\\\" : "") + pick({"\n", "\r\n", "\n\n", "\n-------\n", "\n─────\n"});
  }

  std::mt19937 random_;
  std::size_t layout_;
};

TEST(LectureSpellings, RandomSpellingsOfOneHistoryReadAlike) {
  for (unsigned seed = 0; seed < 1000; ++seed) {
    const RandomSpelling texts(seed);
    ASSERT_EQ(spelled_operations(texts.spelled), spelled_operations(texts.plain)) << texts.spelled;
    ASSERT_EQ(spelled_real_time(texts.spelled), spelled_real_time(texts.plain)) << texts.spelled;
    ASSERT_TRUE(recognises_lecture(texts.spelled)) << texts.spelled;
  }
}

}  // namespace
}  // namespace clio
