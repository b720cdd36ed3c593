// What Jepsen's files are about, where their own shape has to say it: independent keys, drained queues, locks after a time-out, values that
// the store chose.
#include <gtest/gtest.h>

#include "adapters/formats/jepsen/jepsen_history.hpp"
#include "adapters/formats/lecture/lecture.hpp"
#include "adapters/formats/maelstrom/maelstrom.hpp"
#include "checker/check.hpp"
#include "tests/adapters/native_text.hpp"

namespace clio {
namespace {

/// An invocation and its completion: "0 write 5" and "0 write 5 ok 6".
struct Step {
  int process;
  const char* type;
  const char* function;
  const char* value;
  const char* more = "";
};

std::string text_of(const std::vector<Step>& steps) {
  std::string text;
  for (const Step& step : steps) {
    text += "{:process " + std::to_string(step.process) + ", :type :" + step.type + ", :f :" + step.function + ", :value " + step.value +
            ", :time " + std::to_string(10 * (text.size() + 1)) + step.more + "}\n";
  }
  return text;
}

History edn_of(const std::vector<Step>& steps) { return test::history_of(read_jepsen_edn, text_of(steps)); }
Answer linearizable(const std::vector<Step>& steps) { return check(edn_of(steps), kLinearizable).answer; }

TEST(JepsenKeys, AreOfAnyTypeWhereReadsAreCalledWithThem) {
  for (const char* key : {"[:roof 1]", "{:a 1}", "#{2 1}", "1.5", "true", "roof", "#inst \"2026-01-01\"", "\\k"}) {
    const std::string written = std::string("[") + key + " 4]", other = "[[:roof 2] 6]", asked = std::string("[") + key + " nil]";
    const History h = edn_of({{0, "invoke", "write", written.c_str()},
                              {0, "ok", "write", written.c_str()},
                              {1, "invoke", "write", other.c_str()},
                              {1, "ok", "write", other.c_str()},
                              {2, "invoke", "read", asked.c_str()},
                              {2, "ok", "read", written.c_str()}});
    EXPECT_EQ(h.key_count(), 2u) << key;
    EXPECT_EQ(check(h, kLinearizable).answer, Answer::satisfied) << key;
  }
}

TEST(JepsenKeys, MayHaveADatabaseEach) {
  for (const char* function : {"txn", "write"}) {
    const History h = edn_of({{0, "invoke", function, "[7 [[:w 0 3] [:w 1 2]]]"},
                              {0, "ok", function, "[7 [[:w 0 3] [:w 1 2]]]"},
                              {1, "invoke", function, "[7 [[:r 0 nil] [:r 1 nil]]]"},
                              {1, "ok", function, "[7 [[:r 0 3] [:r 1 2]]]"},
                              {1, "invoke", function, "[8 [[:r 0 nil]]]"},
                              {1, "ok", function, "[8 [[:r 0 nil]]]"}});
    EXPECT_EQ(h.key_count(), 3u);
    EXPECT_EQ(h.key_name(id_at<KeyId>(0)), Value("7/0"));
    EXPECT_EQ(check(h, kStrictSerializable).answer, Answer::satisfied);
  }
}

TEST(JepsenKeys, AreNoneWhereReadsAreCalledWithoutThem) {
  EXPECT_EQ(linearizable({{0, "invoke", "write", "[1 4]"},
                          {0, "ok", "write", "[1 4]"},
                          {1, "invoke", "write", "[2 6]"},
                          {1, "ok", "write", "[2 6]"},
                          {2, "invoke", "read", "nil"},
                          {2, "ok", "read", "[1 4]"}}),
            Answer::violated);
}

TEST(JepsenKeys, StandOnAllThatAskOrOnNone) {
  const HistoryOrErrors read = test::read_padded(
      read_jepsen_edn, text_of({{0, "invoke", "write", "[1 4]"}, {1, "invoke", "read", "[1 nil]"}, {2, "invoke", "read", "nil"}}));
  ASSERT_FALSE(read);
  EXPECT_EQ(read.error().front().message,
            "found an operation that is invoked without a key, but the operation in line 2 has one; invoke either all reads (and other "
            "operations without an argument) with [KEY nil], or none of them");
}

TEST(JepsenKeys, ACasMayHaveItsTwoValuesWithoutBracketsBehindTheKey) {
  const History h = edn_of({{0, "invoke", "write", "[\"gate\" 1]"},
                            {0, "ok", "write", "[\"gate\" 1]"},
                            {1, "invoke", "cas", "[\"gate\" 1 2]"},
                            {1, "ok", "cas", "[\"gate\" 1 2]"},
                            {2, "invoke", "cas", "[\"gate\" [2 [3 4]]]"},
                            {2, "ok", "cas", "[\"gate\" [2 [3 4]]]"},
                            {3, "invoke", "read", "[\"gate\" nil]"},
                            {3, "ok", "read", "[\"gate\" [3 4]]"}});
  EXPECT_EQ(check(h, kLinearizable).answer, Answer::satisfied);
  EXPECT_EQ(h.value_at(h.expected(id_at<OpId>(1))), Value(1));
}

TEST(JepsenKeys, MayStandAloneInTheCallOfARead) {
  const History h = edn_of({{0, "invoke", "read", ":x"},
                            {0, "ok", "read", "[:x nil]"},
                            {0, "invoke", "write", "[:x 1]"},
                            {0, "ok", "write", "[:x 1]"},
                            {0, "invoke", "read", ":y"},
                            {0, "ok", "read", "[:y nil]"},
                            {1, "invoke", "read", ":x"}});
  EXPECT_EQ(h.key_count(), 2u);
  EXPECT_EQ(check(h, kLinearizable).answer, Answer::satisfied);
}

TEST(JepsenKeys, InJsonAreTheSame) {
  const History h = test::history_of(
      read_jepsen_json,
      R"([{"type":"invoke","process":0,"f":"cas","value":["gate",1,2]},{"type":"ok","process":0,"f":"cas","value":["gate",1,2]},
{"type":"invoke","process":0,"f":"cas","value":["gate",[2,3]]},{"type":"ok","process":0,"f":"cas","value":["gate",[2,3]]},
{"type":"invoke","process":0,"f":"read","value":["gate",null]},{"type":"ok","process":0,"f":"read","value":["gate",{"a":[1]}]}])");
  EXPECT_EQ(h.value_at(h.expected(id_at<OpId>(0))), Value(1));
  EXPECT_EQ(h.value_at(h.value(id_at<OpId>(1))), Value(3));
}

TEST(JepsenValues, AnOkSaysWhatWasWritten) {
  EXPECT_EQ(
      draw_lecture(edn_of({{0, "invoke", "write", "nil"}, {0, "ok", "write", "9"}, {0, "invoke", "read", "nil"}, {0, "ok", "read", "9"}})),
      "0: W()9 R()9\n");
  const History h = edn_of({{0, "invoke", "write", "[3 [nil 25]]"},
                            {0, "ok", "write", "[3 [1 25]]"},
                            {1, "invoke", "read", "[3 [nil nil]]"},
                            {1, "ok", "read", "[3 [1 25]]"}});
  EXPECT_EQ(check(h, kLinearizable).answer, Answer::satisfied);
  EXPECT_TRUE(h.header().notes.empty());
  const History other =
      edn_of({{0, "invoke", "write", "1"}, {0, "ok", "write", "2"}, {1, "invoke", "read", "nil"}, {1, "ok", "read", "2"}});
  EXPECT_EQ(check(other, kLinearizable).answer, Answer::satisfied);
  ASSERT_EQ(other.header().notes.size(), 1u);
  EXPECT_EQ(
      other.header().notes[0].text,
      "1 operation was completed with a value that differs from the invocation's (first in line 2): Clio uses the value of the completion");
}

TEST(JepsenValues, MayHaveVersionsAsInTestsOfEtcd) {
  const std::vector<Step> steps{
      {0, "invoke", "read", "[7 [nil nil]]"}, {0, "ok", "read", "[7 [nil nil]]"},      {0, "invoke", "write", "[7 [nil 3]]"},
      {0, "ok", "write", "[7 [1 3]]"},        {1, "invoke", "cas", "[7 [nil [3 4]]]"}, {1, "ok", "cas", "[7 [2 [3 4]]]"},
      {2, "invoke", "write", "[7 [nil 5]]"},  {2, "info", "write", "[7 [nil 5]]"},     {0, "invoke", "read", "[7 [nil nil]]"},
      {0, "ok", "read", "[7 [2 4]]"},         {1, "invoke", "read", "[7 [nil nil]]"},  {1, "ok", "read", "[7 [3 5]]"}};
  const History h = edn_of(steps);
  EXPECT_EQ(check(h, kLinearizable).answer, Answer::satisfied) << draw_lecture(h);
  std::vector<Step> back = steps;
  back.push_back({0, "invoke", "read", "[7 [nil nil]]"});
  back.push_back({0, "ok", "read", "[7 [2 4]]"});
  EXPECT_EQ(linearizable(back), Answer::violated) << "version 3 was read before";
}

TEST(JepsenValues, ATrueIsNoValueButAnAnswer) {
  EXPECT_EQ(draw_lecture(edn_of({{0, "invoke", "write", "3"},
                                 {0, "ok", "write", "true"},
                                 {0, "invoke", "cas", "[3 4]"},
                                 {0, "ok", "cas", "true"},
                                 {0, "invoke", "cas", "[3 5]"},
                                 {0, "ok", "cas", "false"}})),
            "0: W()3 C()3>4 C()3>5:no\n");
  EXPECT_EQ(draw_lecture(edn_of({{0, "invoke", "write", "3"}, {0, "ok", "write", "\"OK\""}})), "0: W()3\n");
}

TEST(JepsenValues, OfALostAnswerAreThoseThatOthersRead) {
  const std::vector<Step> steps{
      {0, "invoke", "write", "nil"}, {0, "info", "write", "nil"}, {1, "invoke", "read", "nil"}, {1, "ok", "read", "77"}};
  const History h = edn_of(steps);
  EXPECT_EQ(h.value_at(h.value(OpId{})), Value(77));
  EXPECT_EQ(h.header().notes.size(), 1u);
  std::vector<Step> two = steps;
  two.push_back({1, "invoke", "read", "nil"});
  two.push_back({1, "ok", "read", "78"});
  EXPECT_EQ(linearizable(two), Answer::violated) << "one write chose one value";
}

TEST(JepsenValues, MayBeAnythingThatClojurePrints) {
  EXPECT_EQ(linearizable({{0, "invoke", "write", "{:b #{2 1}, :a \\x}"},
                          {0, "ok", "write", "{:b #{2 1}, :a \\x}"},
                          {1, "invoke", "read", "nil"},
                          {1, "ok", "read", "{:a \\x :b #{1 2}}"}}),
            Answer::satisfied);
  EXPECT_EQ(linearizable({{0, "invoke", "write", "3"},
                          {0, "info", "write", "#object[org.example.Socket 0x2f1c77ab \"Socket[closed]\"]"},
                          {3, "invoke", "read", "nil"},
                          {3, "ok", "read", "3"}}),
            Answer::satisfied);
  EXPECT_EQ(linearizable({{0, "invoke", "write", "3"},
                          {0, "info", "write", "3", ", :error #<Socket Socket[closed -> 1]>, :cause #\"a\\d+\""},
                          {3, "invoke", "read", "nil"},
                          {3, "ok", "read", "3"}}),
            Answer::satisfied);
}

TEST(JepsenErrors, HaveCodesInMaelstromsFilesOnly) {
  const std::string text = text_of({{0, "invoke", "write", "3"},
                                    {0, "ok", "write", "3"},
                                    {1, "invoke", "read", "nil"},
                                    {1, "fail", "read", "nil", ", :error [20 \"not allowed\"]"}});
  EXPECT_EQ(test::history_of(read_jepsen_edn, text).status(id_at<OpId>(1)), Status::fail);
  EXPECT_EQ(test::history_of(read_maelstrom, text).status(id_at<OpId>(1)), Status::ok);
}

TEST(JepsenDrain, IsADequeueOfEachElementInTheirOrder) {
  const std::vector<Step> filled{
      {0, "invoke", "enqueue", "11"}, {0, "ok", "enqueue", "11"}, {1, "invoke", "enqueue", "12"}, {1, "ok", "enqueue", "12"}};
  const auto then = [&](const std::vector<Step>& steps) {
    std::vector<Step> all = filled;
    all.insert(all.end(), steps.begin(), steps.end());
    return all;
  };
  EXPECT_EQ(linearizable(then({{0, "invoke", "drain", "nil"}, {0, "ok", "drain", "[11 12]"}})), Answer::satisfied);
  EXPECT_EQ(linearizable(then({{0, "invoke", "drain", "nil"}, {0, "ok", "drain", "[12 11]"}})), Answer::violated);
  EXPECT_EQ(linearizable(then({{0, "invoke", "drain", "nil"}, {0, "ok", "drain", "[12]"}})), Answer::violated) << "11 was in front";
  EXPECT_EQ(linearizable(then(
                {{0, "invoke", "drain", "nil"}, {0, "fail", "drain", "nil"}, {0, "invoke", "dequeue", "nil"}, {0, "ok", "dequeue", "11"}})),
            Answer::satisfied);
  EXPECT_EQ(edn_of(then({{0, "invoke", "drain", "nil"}, {0, "ok", "drain", "[]"}})).size(), 3u);
}

TEST(JepsenDrain, ThatCrashedMayHaveTakenAnything) {
  const std::vector<Step> steps{{0, "invoke", "enqueue", "11"},  {0, "ok", "enqueue", "11"},    {1, "invoke", "enqueue", "12"},
                                {1, "ok", "enqueue", "12"},      {0, "invoke", "drain", "nil"}, {0, "info", "drain", "nil"},
                                {1, "invoke", "dequeue", "nil"}, {1, "ok", "dequeue", "12"}};
  const History h = edn_of(steps);
  EXPECT_EQ(check(h, kLinearizable).answer, Answer::satisfied);
  ASSERT_EQ(h.header().notes.size(), 1u);
}

TEST(JepsenDrain, ThatTimedOutMayHaveTakenAnything) {
  EXPECT_EQ(linearizable({{0, "invoke", "enqueue", "11"},
                          {0, "ok", "enqueue", "11"},
                          {1, "invoke", "drain", "nil"},
                          {1, "info", "drain", ":timeout"},
                          {0, "invoke", "dequeue", "nil"},
                          {0, "ok", "dequeue", "nil"}}),
            Answer::satisfied);
}

TEST(JepsenDrain, MayRecordItsDequeues) {
  const auto drained = [](const char* first, const char* second) {
    return linearizable({{0, "invoke", "enqueue", "11"},
                         {0, "ok", "enqueue", "11"},
                         {0, "invoke", "enqueue", "12"},
                         {0, "ok", "enqueue", "12"},
                         {1, "invoke", "drain", "nil"},
                         {1, "invoke", "dequeue", "nil"},
                         {1, "ok", "dequeue", first},
                         {1, "invoke", "dequeue", "nil"},
                         {1, "ok", "dequeue", second},
                         {1, "invoke", "dequeue", "nil"},
                         {1, "fail", "dequeue", "nil"},
                         {1, "ok", "drain", ":exhausted"}});
  };
  EXPECT_EQ(drained("11", "12"), Answer::satisfied);
  EXPECT_EQ(drained("12", "11"), Answer::violated);
}

TEST(JepsenDrain, BesideOthersSaysNothingOfTheOrder) {
  // Two drains at once: 11 and 13 came out at one, 12 at the other, whose answer came first.
  EXPECT_EQ(linearizable({{0, "invoke", "enqueue", "11"},
                          {0, "ok", "enqueue", "11"},
                          {0, "invoke", "enqueue", "12"},
                          {0, "ok", "enqueue", "12"},
                          {0, "invoke", "enqueue", "13"},
                          {0, "ok", "enqueue", "13"},
                          {0, "invoke", "drain", "nil"},
                          {1, "invoke", "drain", "nil"},
                          {1, "ok", "drain", "[12]"},
                          {0, "ok", "drain", "[11 13]"}}),
            Answer::satisfied);
}

TEST(JepsenLocks, AreReleasedByTheThreadUnderItsNextNumber) {
  const std::vector<Step> three{{0, "invoke", "acquire", "nil"}, {0, "ok", "acquire", "nil"},
                                {0, "invoke", "release", "nil"}, {0, "ok", "release", "nil"},
                                {1, "invoke", "acquire", "nil"}, {1, "info", "acquire", "nil", ", :error :timeout"}};
  const auto released_by = [&](int process) {
    std::vector<Step> all = three;
    for (const Step& step : {Step{process, "invoke", "release", "nil"}, Step{process, "ok", "release", "nil"},
                             Step{2, "invoke", "acquire", "nil"}, Step{2, "ok", "acquire", "nil"}})
      all.push_back(step);
    return all;
  };
  EXPECT_EQ(linearizable(released_by(4)), Answer::satisfied) << "1 of three threads";
  EXPECT_EQ(linearizable(released_by(0)), Answer::violated) << "another client";
  EXPECT_EQ(linearizable(released_by(2)), Answer::violated) << "another client";
  EXPECT_EQ(
      linearizable(
          {{0, "invoke", "acquire", "nil"}, {0, "ok", "acquire", "nil"}, {1, "invoke", "acquire", "nil"}, {1, "ok", "acquire", "nil"}}),
      Answer::violated);
}

TEST(JepsenLocks, MayBeCalledByTheirNames) {
  const auto second = [](const char* name, const char* released) {
    return linearizable({{0, "invoke", "acquire", ":a"},
                         {0, "ok", "acquire", ":a"},
                         {1, "invoke", "acquire", name},
                         {1, "ok", "acquire", name},
                         {0, "invoke", "release", ":a"},
                         {0, "ok", "release", ":a"},
                         {1, "invoke", "release", name},
                         {1, "ok", "release", name},
                         {2, "invoke", "acquire", released},
                         {2, "ok", "acquire", released}});
  };
  EXPECT_EQ(second(":b", ":a"), Answer::satisfied);
  EXPECT_EQ(second(":a", ":a"), Answer::violated);
  EXPECT_EQ(second(":b", ":c"), Answer::violated) << "each process gives its own: that is who it is";
}

TEST(JepsenDrain, SaysWhatCameOutNowhere) {
  const History h = edn_of({{0, "invoke", "enqueue", "1"},
                            {0, "ok", "enqueue", "1"},
                            {0, "invoke", "enqueue", "2"},
                            {0, "ok", "enqueue", "2"},
                            {0, "invoke", "drain", "nil"},
                            {0, "ok", "drain", "[1]"}});
  ASSERT_EQ(h.header().notes.size(), 1u);
  EXPECT_NE(h.header().notes.front().text.find("at least 1 element was added before the drain in line 5"), std::string::npos);
}

TEST(JepsenCounters, CountByOneWhereTheCallNamesNoAmount) {
  const auto answer = [](const char* function, const char* amount, const char* sum) {
    return linearizable({{0, "invoke", "inc", "nil"},
                         {0, "ok", "inc", "nil"},
                         {0, "invoke", function, amount},
                         {0, "ok", function, amount},
                         {1, "invoke", "read", "nil"},
                         {1, "ok", "read", sum}});
  };
  EXPECT_EQ(answer("incr", "nil", "2"), Answer::satisfied);
  EXPECT_EQ(answer("incr", "nil", "1"), Answer::violated);
  EXPECT_EQ(answer("decr", "nil", "0"), Answer::satisfied);
  EXPECT_EQ(answer("decrement", "3", "-2"), Answer::satisfied);
  EXPECT_EQ(answer("subtract", "3", "4"), Answer::violated);
  const HistoryOrErrors sums = read_jepsen_edn(
      text_of({{0, "invoke", "inc", "nil"}, {0, "ok", "inc", "1"}, {0, "invoke", "inc", "nil"}, {0, "ok", "inc", "1"}}), {});
  ASSERT_FALSE(sums) << "the amount, or what the counter held";
  EXPECT_EQ(sums.error().front().line, 2u);
}

TEST(JepsenCas, MayHaveAListForItsTwoValues) {
  for (const char* pair : {"[nil 1]", "(nil 1)"})
    EXPECT_EQ(linearizable({{0, "invoke", "cas", pair}, {0, "ok", "cas", pair}, {1, "invoke", "read", "nil"}, {1, "ok", "read", "1"}}),
              Answer::satisfied)
        << pair;
  EXPECT_EQ(linearizable({{0, "invoke", "cas", "[:x (nil 1)]"},
                          {0, "ok", "cas", "[:x (nil 1)]"},
                          {1, "invoke", "read", "[:x nil]"},
                          {1, "ok", "read", "[:x 2]"}}),
            Answer::violated);
}

}  // namespace
}  // namespace clio
