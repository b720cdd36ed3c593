#include <gtest/gtest.h>

#include "adapters/format.hpp"
#include "adapters/formats/jepsen_log/jepsen_log.hpp"
#include "adapters/formats/lecture/lecture.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

using test::op;

History read_log(std::string_view text, const ReadOptions& options = {}) {
  HistoryOrErrors history = read_jepsen_log(text, options);
  if (!history) {
    ADD_FAILURE() << history.error().front().line << ": " << history.error().front().message;
    return {};
  }
  return std::move(history).value();
}

constexpr std::string_view kLog =
    "INFO  jepsen.core - Running test\n"
    "INFO  jepsen.util - 0\t:invoke\t:read\tnil\n"
    "INFO  jepsen.util - 1\t:invoke\t:write\t4\n"
    "INFO  jepsen.util - 0\t:ok\t:read\tnil\n"
    "INFO  jepsen.util - 1\t:ok\t:write\t4\n"
    "INFO  jepsen.util - 2\t:invoke\t:cas\t[4 3]\n"
    "INFO  jepsen.util - :nemesis\t:info\t:start\t\"Cut off {:n1 #{:n2}}\"\n"
    "INFO  jepsen.util - 2\t:info\t:cas\t:timed-out\n"
    "INFO  jepsen.util - 1\t:invoke\t:cas\t[0 2]\n"
    "INFO  jepsen.util - 1\t:fail\t:cas\t[0 2]\n"
    "INFO  jepsen.util - 1\t:invoke\t:write\t1\n"
    "INFO  jepsen.util - 1\t:fail\t:write\t:not-leader\n"
    "INFO  jepsen.util - 7\t:invoke\t:read\tnil\n";

TEST(JepsenLog, LinesAreInstantsAndProcessesRetireAfterInfo) {
  EXPECT_EQ(draw_lecture(read_log(kLog)),
            "0: R()-\n"
            "1: W()4 C()0>2:no W()1!\n"
            "2:      C()4>3?\n"
            "7:                      R()?\n");
}

TEST(JepsenLog, TimesAreLineNumbers) {
  const History h = read_log(kLog);
  EXPECT_EQ(h.call(op(1)), 3);
  EXPECT_EQ(h.response(op(1)), 5);
  EXPECT_EQ(h.line(op(1)), 3u);
  EXPECT_EQ(h.key_name(h.key(op(0))), Value()) << "the register has no name";
}

TEST(JepsenLog, AFailedCasIsAMismatchUnlessToldOtherwise) {
  const History mismatch = read_log(kLog);
  EXPECT_EQ(mismatch.status(op(3)), Status::ok);
  EXPECT_FALSE(mismatch.success(op(3)));
  const History none = read_log(kLog, {.fail_cas = ReadOptions::FailCas::none});
  EXPECT_EQ(none.status(op(3)), Status::fail);
}

TEST(JepsenLog, AReadOfNilReturnedTheInitialValueOrSaysNothing) {
  const History initial = read_log(kLog, {.initial = Value(9)});
  EXPECT_EQ(initial.value_at(initial.value(op(0))), Value(9));
  EXPECT_EQ(initial.value_at(initial.initial(initial.key(op(0)))), Value(9));
  EXPECT_EQ(read_log(kLog, {.read_nil = ReadOptions::ReadNil::unknown}).status(op(0)), Status::unknown);
}

TEST(JepsenLog, LaterVersionsNameTheWorkerAndAnError) {
  const History h = read_log(
      "INFO [2018-03-01 12:00:00,000] jepsen worker 0 - jepsen.util 0\t:invoke\t:write\t3\r\n"
      "INFO [2018-03-01 12:00:05,000] jepsen worker 0 - jepsen.util 0\t:info\t:write\t3\t:timeout\r\n");
  ASSERT_EQ(h.size(), 1u);
  EXPECT_EQ(h.status(op(0)), Status::unknown);
}

TEST(JepsenLog, SaysThatALineWasBrokenInTwo) {
  const HistoryOrErrors history = read_jepsen_log(
      "INFO  jepsen.util - 0\t:invoke\t:write\n"
      "  4\n"
      "INFO  jepsen.util - 0\t:ok\t:write\n"
      "  4\n", {});
  ASSERT_FALSE(history);
  EXPECT_EQ(history.error().front().line, 2u);
  EXPECT_NE(history.error().front().message.find("expected each event on one line"), std::string::npos) << history.error().front().message;
}

TEST(JepsenLog, FindsEveryErrorWhereAsked) {
  constexpr std::string_view kBad =
      "INFO  jepsen.util - 0\t:invoke\t:write\t1\n"
      "INFO  jepsen.util - 0\t:invoke\t:write\t2\n"
      "INFO  jepsen.util - 0\t:ok\t:write\t2\n"
      "INFO  jepsen.util - 0\t:ok\t:write\t1\n"
      "INFO  jepsen.util - 0\t:okay\t:write\t1\n";
  const HistoryOrErrors all = read_jepsen_log(kBad, {.errors_max = 0});
  ASSERT_FALSE(all);
  std::string found;
  for (const InputError& e : all.error()) found += std::to_string(e.line) + " " + e.message + "\n";
  EXPECT_EQ(found,
            "2 process 0 invokes an operation while its operation in line 1 has not completed; expected :ok, :fail or :info first\n"
            "4 found :ok from process 0, which has no running operation; expected :invoke first\n"
            "5 found the type :okay; expected :invoke, :ok, :fail or :info\n");
  const HistoryOrErrors first = read_jepsen_log(kBad);
  ASSERT_FALSE(first);
  EXPECT_EQ(first.error().size(), 1u);
}

TEST(JepsenLog, IsReadWhateverTheLoggerWrites) {
  for (const char* before : {"INFO  jepsen.util - ", "INFO [2018-03-01 12:00:00,000] jepsen worker 0 - jepsen.util ", "INFO\t[jepsen worker 0] jepsen.util: ",
                             "2026-04-12 08:15:01,200{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ", "2026-04-12 08:15:01,200{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ",
                             "2026-04-12 08:15:01,200{GMT}\tINFO\t[jepsen worker 0] jepsen.util: [ 1350999542 ] ", ""}) {
    std::string text;
    for (const char* event : {"0\t:invoke\t:write\t[5 3]", "0\tok\twrite\t[5 3]", ":nemesis\t:info\t[:clock :bump]\tnil", "1\t:invoke\t:read\t[5 nil]", "1\t:ok\t:read\t[5 3]"}) {
      text += before + std::string(event) + "\n";
    }
    EXPECT_EQ(draw_lecture(read_log(text)), "0: W(5)3\n1:       R(5)3\n") << before;
    EXPECT_TRUE(recognises_jepsen_log(text)) << before;
  }
}

TEST(JepsenLog, MayBeWrittenAsJson) {
  std::string text;
  for (const char* message : {"Running test", R"(0\t:invoke\t:write\t\"a\")", R"(0\t:ok\t:write\t\"a\")", "an error\\nof two lines",
                              R"(1\t:invoke\t:read\tnil)", R"(1\t:ok\t:read\t\"a\")"})
    text += R"({"timestamp":"2026-12-01T10:00:00.000Z","level":"INFO","logger":"jepsen.util","message":")" + std::string(message) + "\"}\n";
  const History h = read_log(text);
  EXPECT_EQ(draw_lecture(h), "0: W()a\n1:      R()a\n");
  EXPECT_EQ(h.line(op(1)), 5u);
  ASSERT_NE(recognise("jepsen.log", text), nullptr);
  EXPECT_EQ(recognise("jepsen.log", text)->id, "jepsen-log");
}

TEST(JepsenLog, HoldsWhateverJepsensHistoriesHold) {
  const History set = read_log("0\t:invoke\t:broadcast\t21\n0\t:ok\t:broadcast\t21\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t[]\n");
  EXPECT_EQ(set.object(), Object::set);
  const History lists = read_log("0\t:invoke\t:txn\t[[:append :x 1] [:r :y nil]]\n0\t:ok\t:txn\t[[:append :x 1] [:r :y []]]\n");
  EXPECT_TRUE(lists.transactional());
  EXPECT_EQ(lists.size(), 2u);
}

TEST(JepsenLog, AnErrorMayGoOnForSeveralLines) {
  const History h = read_log("0\t:invoke\t:write\t3\n0\t:info\t:write\t3\tjava.net.SocketException: closed\n  at Socket.read\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t3\n");
  EXPECT_EQ(h.size(), 2u);
}

TEST(JepsenLog, ColoursOfATerminalMeanNothing) {
  const std::string text =
      "\x1b[32mINFO\x1b[0m [2018-03-01 12:00:00,000] jepsen worker 0 - jepsen.util \x1b[1m0\t:invoke\t:write\t4\x1b[0m\n"
      "\x1b]0;title\a\x1b(B\x1b[32mINFO\x1b[0m [2018-03-01 12:00:00,000] jepsen worker 0 - jepsen.util 0\t:ok\t:write\t4\x1b[m\x1b[K\n";
  EXPECT_EQ(draw_lecture(read_log(text)), "0: W()4\n");
  EXPECT_TRUE(recognises_jepsen_log(text));
}

TEST(JepsenLog, LinesMayBeBrokenAtTheWidthOfAWindow) {
  const std::string before = "INFO [2018-03-01 12:00:00,000] jepsen worker 0 - jepsen.util ";
  std::vector<std::string> lines;
  for (const char* event : {"0 :invoke :write 101", "0 :ok :write 101", "0 :invoke :write 102", "0 :ok :write 102", "0 :invoke :read nil", "0 :ok :read 101"})
    lines.push_back(before + event);
  for (std::size_t width = 45; width < 85; ++width) {
    std::string text;
    for (std::string_view line : lines) {
      for (; line.size() > width; line.remove_prefix(width)) text += std::string(line.substr(0, width)) + "\n";
      text += std::string(line) + "\n";
    }
    EXPECT_EQ(draw_lecture(read_log(text)), "0: W()101 W()102 R()101\n") << width;
    EXPECT_TRUE(recognises_jepsen_log(text)) << width;
  }
}

TEST(JepsenLog, AValueMayGoOnInTheNextLine) {
  constexpr std::string_view kRead = "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t#{1 2";
  EXPECT_EQ(draw_lecture(read_log(std::string(kRead) + "\n 3}\n")), draw_lecture(read_log(std::string(kRead) + " 3}\n")));
  const HistoryOrErrors doubtful = read_jepsen_log(std::string(kRead) + "\n3}\n", {});
  ASSERT_FALSE(doubtful) << "2 and 3, or 23";
  EXPECT_EQ(doubtful.error().front().line, 2u);
}

TEST(JepsenLog, APartOfAHistoryMayStandBetweenOrnaments) {
  EXPECT_EQ(draw_lecture(read_log("```\n0\t:invoke\t:write\t4\n0\t:ok\t:write\t4\n...\n```\n")), "0: W()4\n");
  EXPECT_EQ(draw_lecture(read_log("> 0\t:invoke\t:write\t4\n> 0\t:ok\t:write\t4\n>\n")), "0: W()4\n");
}

TEST(JepsenLog, EventsMayBeVectorsAsKnossosKeepsThem) {
  const std::string text = "[70  :invoke :cas  [2 1]]\n[70 :info :cas [2 1] :socket-read]\n[71\t:invoke\t:read\tnil]\n[71\t:ok\t:read\t[3 4]]\n";
  const History h = read_log(text);
  ASSERT_EQ(h.size(), 2u);
  EXPECT_EQ(h.status(op(0)), Status::unknown);
  EXPECT_EQ(h.value_at(h.value(op(1))), Value(Value::Array{Value(3), Value(4)}));
  EXPECT_EQ(recognise("old.edn", text), format_named("jepsen-log"));
}

TEST(JepsenLog, AnErrorSaysWhetherACasFoundAnotherValue) {
  constexpr std::string_view kFailed = "INFO  jepsen.util - 0\t:invoke\t:cas\t[1 2]\nINFO  jepsen.util - 0\t:fail\t:cas\t[1 2]";
  EXPECT_EQ(draw_lecture(read_log(std::string(kFailed) + "\n")), "0: C()1>2:no\n");
  EXPECT_EQ(draw_lecture(read_log(std::string(kFailed) + "\t:not-leader\n")), "0: C()1>2!\n");
  EXPECT_EQ(draw_lecture(read_log(std::string(kFailed) + "\t[:precondition-failed \"3 is not 1\"]\n")), "0: C()1>2:no\n");
}

TEST(JepsenLog, MayEndWithoutALineBreak) {
  const History whole = read_log("0\t:invoke\t:read\tnil\n0\t:ok\t:read\t[1]");
  EXPECT_TRUE(whole.header().notes.empty());
  const History doubtful = read_log("0\t:invoke\t:read\tnil\n0\t:ok\t:read\t1");
  ASSERT_EQ(doubtful.header().notes.size(), 1u);
  EXPECT_EQ(doubtful.header().notes[0].text, "the last line has no line break: if the text was truncated there, the value in line 2 may have been longer");
  for (const char* half : {"0\t:o", "0\t:ok\t:wri"})
    EXPECT_EQ(read_log("INFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - " + std::string(half)).status(op(0)), Status::unknown) << half;
}

TEST(JepsenLog, RecognisesItselfByContent) {
  EXPECT_TRUE(recognises_jepsen_log(kLog));
  EXPECT_FALSE(recognises_jepsen_log("P1: W(x)1\n"));
  EXPECT_FALSE(recognises_jepsen_log("{:process 0, :type :ok, :f :get}\n"));
  EXPECT_FALSE(recognises_jepsen_log("{\"process\":0,\"op\":\"write\",\"value\":\"then 3 :ok :read 4\"}\n")) << "words in a value";
  EXPECT_FALSE(recognises_jepsen_log("{:index 0 :process 1 :type :invoke  :value [[:append 253 1]]}\n"));
  EXPECT_FALSE(recognises_jepsen_log(""));
}

TEST(JepsenLog, AnEmptyLogIsAnEmptyHistory) { EXPECT_TRUE(read_log("").empty()); }

}  // namespace
}  // namespace clio
