#include "adapters/lint.hpp"

#include <gtest/gtest.h>

#include "tests/adapters/native_text.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/note_texts.hpp"

namespace clio {
namespace {

using test::history_of;
using test::native;

/// "rule first xcount: message", a line each; without messages where they are not the point.
std::string rules_of(const History& history) {
  std::string text;
  for (const LintFinding& f : lint(history)) {
    text += std::string(f.rule) + (f.first ? " at " + std::to_string(index(*f.first)) : "") + " x" + std::to_string(f.count) + "\n";
  }
  return text;
}

struct LintCase {
  const char* what;
  const char* picture;
  const char* rules;
};

TEST(Lint, NamesWhatMakesAVerdictWeakerThanItLooks) {
  const LintCase kCases[] = {
      {"nothing to say", "P1: W(x)1\nP2:      R(x)1", ""},
      {"no operations", "# nothing", "no-operations x1\n"},
      {"no reads", "P1: W(x)1 W(x)2", "no-reads x1\n"},
      {"unknown reads are no reads", "P1: W(x)1 R(x)1?", "no-reads x1\n"},
      {"every write failed", "P1: W(x)0! W(x)1! W(x)2! W(x)3! W(x)4! W(x)5! W(x)6! W(x)7! W(x)8! W(x)9! R(x)-", "no-updates x1\n"},
      {"one write succeeded", "P1: W(x)0! W(x)1! W(x)2! W(x)3! W(x)4! W(x)5! W(x)6! W(x)7! W(x)8! W(x)9 R(x)9", ""},
      {"key 1 and key \"1\"", "P1: W(1)1 W(\"1\")2 R(1)1", "similar-names x1\n"},
      {"keys 1 and \"01\" are not alike", "P1: W(1)1 W(\"01\")2 R(1)1", ""},
      {"process 0 and process \"0\"", "0: W(x)1\n\"0\":     R(x)1", "similar-names x1\n"},
      {"a failed write was read", "P1: W(x)1! W(y)2!\nP2:                 R(x)1 R(y)-", "failed-writes-observed at 2 x1\n"},
      {"a failed write whose value another wrote is no evidence", "P1: W(x)1! W(x)1\nP2:                 R(x)1", ""},
      {"a failed enqueue was dequeued", "# object: queue\nP1: E(q)1!\nP2:        Q(q)1", "failed-writes-observed at 1 x1\n"},
      {"a value nobody wrote", "P1: W(x)1\nP2:       R(x)2 R(x)1", "unwritten-values at 1 x1\n"},
      {"a cas found a value nobody wrote, before any write", "P1: C(x)7>8 R(x)8", "unwritten-values at 0 x1\ninitial-value at 0 x1\n"},
      {"first reads agree on what is written later", "# initial: null\nP1: R(x)0 W(x)0\nP2: R(y)0 W(y)1", "unwritten-values at 2 x1\ninitial-value at 0 x2\nreads-from-the-future at 0 x1\n"},
      {"what is written twice later", "P1: R(x)0 W(x)0 W(x)0", "initial-value at 0 x1\nrepeated-values at 2 x1\nreads-from-the-future at 0 x1\n"},
      {"a first read and a stale read of what is written later", "P1: R(x)0 W(x)3 R(x)0 W(x)0", "initial-value at 0 x1\nreads-from-the-future at 0 x2\n"},
      {"an unwritten 0 after a write", "# initial: null\nP1: W(x)3 R(x)0", "unwritten-values at 1 x1\ninitial-value at 1 x1\n"},
      {"one key was empty, so that no initial value explains the other", "P1: R(x)7 R(y)-", "unwritten-values at 0 x1\nearlier-data at 0 x1\n"},
      {"first reads differ", "P1: R(x)7 R(y)8", "unwritten-values at 0 x2\nearlier-data at 0 x2\n"},
      {"once a key is written, neither explains a read", "P1: W(x)1 R(x)7", "unwritten-values at 1 x1\n"},
      {"the value of another key", "P1: W(b)16 W(c)1 R(c)16", "unwritten-values at 2 x1\nother-key at 2 x1\n"},
      {"a number for a string, behind another strange read", "P1: R(x)\"40\" W(x)41 R(x)\"41\"", "unwritten-values at 0 x2\nnumber-and-text at 2 x1\ninitial-value at 0 x1\n"},
      {"numbers for strings in a list", "# object: list\nP1: A(l)1 R(l)[\"1\"]", "unwritten-values at 1 x1\nnumber-and-text at 1 x1\n"},
      {"a queue that was not empty", "# object: queue\nP1: E(q)1 Q(q)9 Q(q)1", "unwritten-values at 1 x1\nearlier-data at 1 x1\n"},
      {"a counter that did not start at 0", "# object: counter\nP1: R(c)5 A(c)1 R(c)6", "initial-value at 0 x1\n"},
      {"a counter that did", "# object: counter\nP1: R(c)0 A(c)1 R(c)1", ""},
      {"a failed cas found anything else", "P1: C(x)7>8:no", ""},
      {"a list read with elements nobody appended counts once", "# object: list\nP1: A(l)1 R(l)[1,2,3]", "unwritten-values at 1 x1\n"},
      {"a set answers for what nobody added", "# object: set\nP1: A(s)1 H(s)2 H(s)3:no", "unwritten-values at 1 x1\nearlier-data at 1 x1\n"},
      {"a stack pops what nobody pushed", "# object: stack\nP1: U(s)1 O(s)2 O(s)null", "unwritten-values at 1 x1\nearlier-data at 1 x1\n"},
      {"values repeat", "P1: W(x)1 W(x)2 W(x)1\nP2: R(x)-", "repeated-values at 2 x1\n"},
      {"the initial value is written", "# initial: 0\nP1: W(x)0 R(x)0", "repeated-values at 0 x1\n"},
      {"the same value on another key does not repeat", "P1: W(x)1 W(y)1 R(x)1", ""},
      {"failed writes do not repeat", "P1: W(x)1 W(x)1! R(x)1", ""},
      {"deletes repeat null by their nature", "P1: W(x)1 D(x) R(x)- D(x)", ""},
      {"a queue gets the same value twice", "# object: queue\nP1: E(q)1 E(q)1 Q(q)1", "repeated-values at 1 x1\n"},
      {"two hold a semaphore", "# object: mutex\nP1: L(s)      F(s)\nP2:      L(s)      F(s)", "several-holders at 2 x1\n"},
      {"one holds a lock after the other", "# object: mutex\nP1: L(s) F(s)           L(t)      F(t)\nP2:           L(s) F(s)      L(s)      F(s)", ""},
      {"operations of a process touch", "P1: W(x)1\nP1:     R(x)1", "touching-operations at 1 x1\n"},
      {"the file's order is not the process's", "P1:       R(x)1\nP1: W(x)1", "decreasing-calls at 1 x1\n"},
      {"a process went on after an unknown operation", "P1: W(x)1? R(x)-\nP2:   W(x)2?", "abandoned-operations at 0 x1\n"},
      {"a read from the future", "P1:       W(x)1\nP2: R(x)1", "initial-value at 1 x1\nreads-from-the-future at 1 x1\n"},
      {"a read from the future of a key that had been written", "P1: W(x)0        W(x)1\nP2:       R(x)1", "reads-from-the-future at 2 x1\n"},
      {"untimed histories have no clocks", "# untimed\nP1: W(x)1?  W(y)1\nP2: R(x)1 R(y)1", ""},
  };
  for (const LintCase& c : kCases) EXPECT_EQ(rules_of(history_of(c.picture)), c.rules) << c.what << "\n" << c.picture;
}

TEST(Lint, FailuresThatTookMuchLongerAreSuspectedTimeouts) {
  HistoryBuilder builder;
  builder.set_timed(true);
  Time now = 0;
  const auto add = [&](Kind kind, Status status, Time duration) {
    builder.add({.kind = kind, .status = status, .process = builder.process(0), .key = builder.key("x"), .call = now, .response = now + duration});
    now += duration + 1;
  };
  for (int i = 0; i < 40; ++i) add(Kind::read, Status::ok, 10 + i % 3);
  add(Kind::write, Status::fail, 12);    // refused at once
  add(Kind::write, Status::fail, 5000);  // 41
  add(Kind::write, Status::fail, 5000);
  add(Kind::read, Status::fail, 5000);  // a failed read changes nothing
  const auto history = std::move(builder).build();
  ASSERT_TRUE(history);
  const std::vector<LintFinding> findings = lint(*history);
  ASSERT_EQ(findings.size(), 2u);
  EXPECT_TRUE(findings[0].message.starts_with("no update succeeded")) << findings[0].message;
  EXPECT_EQ(findings[1].message,
            "2 failed operations took more than ten times as long as the median ok operation, and longer than the 99th percentile (first: operation 41, 5000): was a timeout "
            "recorded as a failure? A write that timed out may still have taken effect; record a timeout as \"unknown\"");
}

TEST(Lint, SeveralNodesNeedAClockUncertainty) {
  for (const Time uncertainty : {0, 1}) {
    HistoryBuilder builder;
    builder.set_timed(true);
    builder.header().clock_uncertainty = uncertainty;
    builder.add({.kind = Kind::read, .process = builder.process(0), .key = builder.key("x"), .call = 0, .response = 1, .node = builder.node(Value("n1"))});
    builder.add({.kind = Kind::read, .process = builder.process(1), .key = builder.key("x"), .call = 3, .response = 4, .node = builder.node(Value("n2"))});
    const auto history = std::move(builder).build();
    ASSERT_TRUE(history);
    EXPECT_EQ(rules_of(*history), uncertainty == 0 ? "several-hosts x2\n" : "");
  }
}

TEST(Lint, SeveralNodesAreFineWhereOneClockStampedEverything) {
  for (const char* clock : {"", ",\"clock\":{\"uncertainty\":0}"}) {
    const History history = native(std::string("{\"clio\":1") + clock + "}\n" +
                                   "{\"process\":0,\"op\":\"read\",\"key\":\"x\",\"value\":null,\"call\":0,\"return\":1,\"node\":\"n1\"}\n"
                                   "{\"process\":1,\"op\":\"read\",\"key\":\"x\",\"value\":null,\"call\":3,\"return\":4,\"node\":\"n2\"}\n");
    EXPECT_EQ(rules_of(history), *clock == 0 ? "several-hosts x2\n" : "");
  }
}

TEST(Lint, GivesNoAdviceAboutHowClioRecords) {
  for (const std::string about : {"my test", "clio record --protocol quorum"}) {
    const History history = native(R"({"clio":1,"about":")" + about + "\"}\n" +
                                   "{\"process\":0,\"op\":\"write\",\"key\":\"x\",\"value\":1,\"call\":0,\"status\":\"unknown\"}\n"
                                   "{\"process\":0,\"op\":\"read\",\"key\":\"x\",\"value\":1,\"call\":3,\"return\":4}\n");
    EXPECT_EQ(rules_of(history), about == "my test" ? "abandoned-operations at 0 x1\n" : "");
  }
}

TEST(Lint, SuspectsNoEarlierRunOfAStoreThatBeganEmpty) {
  const auto suspects = [](const std::string& header, const std::string& first_read) {
    const History history = native(R"({"clio":1,"object":"list",)" + header + "}\n" + first_read +
                                   R"({"process":0,"op":"read","key":"x","value":["BUSY"],"call":3,"return":4})");
    return rules_of(history).find("earlier-data") != std::string::npos;
  };
  EXPECT_FALSE(suspects(R"("name":"servers, seed 1","about":"clio record --server ./s --client ./c")", ""));
  EXPECT_TRUE(suspects(R"("name":"clients, seed 1","about":"clio record --client ./c")", ""));
  EXPECT_TRUE(suspects(R"("name":"redis, seed 1","about":"clio record --system redis --at db:6379")", ""));
  EXPECT_FALSE(suspects(R"("name":"mine")", "{\"process\":0,\"op\":\"read\",\"key\":\"x\",\"value\":[],\"call\":1,\"return\":2}\n"));
}

TEST(Lint, IsSilentOnClocksWhereTheOrderOfEventsStandsForTimes) {
  for (const char* why : {"", "no event has a :time"}) {
    HistoryBuilder builder;
    builder.set_timed(true);
    builder.header().order_for_times = why;
    Time now = 0;
    const auto add = [&](int process, Kind kind, Status status, int value, Time duration) {
      builder.add({.kind = kind, .status = status, .process = builder.process(process), .key = builder.key("x"), .value = builder.value(value), .call = now, .response = now + duration});
      now += duration + 1;
    };
    add(0, Kind::write, Status::ok, 100, 1);
    add(0, Kind::read, Status::ok, 40, 1);  // before it is written
    for (int i = 0; i < 40; ++i) add(0, Kind::write, Status::ok, i + 1, 1);
    add(0, Kind::write, Status::fail, 101, 5000);
    const auto history = std::move(builder).build();
    ASSERT_TRUE(history);
    EXPECT_EQ(rules_of(*history), *why == 0 ? "slow-failures at 42 x1\nreads-from-the-future at 1 x1\n" : "order-for-times x1\n");
  }
}

TEST(Lint, TakesLineNumbersForNoClock) {
  HistoryBuilder builder;
  builder.set_timed(true);
  for (std::uint32_t i = 1; i <= 60; i += 2) {
    builder.add({.kind = Kind::write, .status = i == 59 ? Status::fail : Status::ok, .process = builder.process(0), .key = builder.key("x"), .value = builder.value(static_cast<int>(i)), .call = i, .response = i == 59 ? 900 : i + 1, .line = i});
  }
  const auto history = std::move(builder).build();
  ASSERT_TRUE(history);
  EXPECT_EQ(rules_of(*history), "no-reads x1\n");
}

/// The message of a rule; empty where it found nothing.
std::string message_of(std::string_view rule, const char* picture) {
  for (const LintFinding& finding : lint(history_of(picture))) {
    if (finding.rule == rule) return finding.message;
  }
  return {};
}

TEST(Lint, MessagesSayWhatIsMeant) {
  EXPECT_EQ(message_of("unwritten-values", "# initial: null\nP1: R(x)0 R(y)0 W(x)1"), "2 operations returned a value that nobody wrote (first: operation 0 of key \"x\"): this violates every model");
  EXPECT_EQ(message_of("initial-value", "# initial: null\nP1: R(x)0 R(y)0 W(x)1"),
            "2 initial reads found 0, which nobody had written yet (first: operation 0 on key x): if that is the initial value of the keys, declare it with --initial 0, or in the header");
  EXPECT_NE(message_of("initial-value", "P1: R(x)\"0\"").find("--initial '\"0\"',"), std::string::npos);
  EXPECT_EQ(message_of("earlier-data", "P1: R(x)7 R(y)8"),
            "2 initial reads found data that no operation in this history had written yet (first: operation 0 on key x found 7): was it left by an earlier run? If so, "
            "add --partial start, or declare each key's initial value, as in --initial '{\"x\":1}'");
  EXPECT_EQ(message_of("number-and-text", "P1: W(x)1 R(x)\"1\""),
            "1 was written but \"1\" was read on key x (operation 1): a number never equals a string; did the recorder or the client convert one into the other?");
  EXPECT_EQ(message_of("other-key", "P1: W(b)16 W(c)1 R(c)16"), "16 was written to key b, but never to key c, yet operation 2 read it from that key: were keys mixed up, in the store or in the recording?");
  EXPECT_NE(message_of("other-key", "P1: W(\"7\")16 W(7)1 R(7)16").find("16 was written to key \"7\", but never to key 7, yet operation 2 read it from that key: a number never equals a string"), std::string::npos);
  const std::vector<LintFinding> repeated = lint(history_of("P1: W(x)1 W(x)1 R(x)1"));
  ASSERT_EQ(repeated.size(), 1u);
  EXPECT_EQ(repeated[0].message,
            "1 write repeats a value on the same key (first: operation 1 of key \"x\" writes the same value as operation 0): a read of a repeated value has several possible sources, so violations can go undetected and the check may be slower");
}

TEST(Lint, PassesOnWhatTheReaderNoted) {
  HistoryBuilder builder;
  for (const char* text : {"the column 'colour' is left out", "times are taken as milliseconds"}) add_reader_note(builder.header(), text);
  const auto built = std::move(builder).build();
  ASSERT_TRUE(built);
  std::vector<std::string> messages;
  for (const LintFinding& finding : lint(*built)) {
    if (finding.rule == "reader-notes") messages.push_back(finding.message);
  }
  EXPECT_EQ(messages, note_texts(built->header()));
}

TEST(Lint, GivesANoteItsOwnCodeUnderTheRuleOfAllNotes) {
  HistoryBuilder builder;
  add_reader_note(builder.header(), "one");
  add_note(builder.header(), {"whole-minutes", "another", "short"});
  const std::vector<LintFinding> findings = lint(std::move(builder).build().value());
  EXPECT_EQ(warning_of(findings.at(0)), (Warning{"reader-notes", "one"}));
  EXPECT_EQ(warning_of(findings.at(1)), (Warning{"whole-minutes", "another", "short"}));
  EXPECT_EQ(findings.at(1).rule, "reader-notes");
}

}  // namespace
}  // namespace clio
