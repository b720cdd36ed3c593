// Which reads of Jepsen's and Maelstrom's histories are final, and when their times are taken for nanoseconds.
#include <gtest/gtest.h>

#include "tests/adapters/marked_text.hpp"

namespace clio {
namespace {

using test::has_note;
using test::history_in;
using test::marks_of;
using test::text_in;

/// Writes operations one after the other, as Jepsen stores them.
class StoredRun {
 public:
  explicit StoredRun(Time step = 1'000'000) : step_(step) {}

  StoredRun& ask(int process, const std::string& f, const std::string& asked, const std::string& answer, const std::string& more = "") {
    return event(process, "invoke", f, asked, more).event(process, "ok", f, answer, more);
  }
  StoredRun& add(int count) {
    for (int i = 0; i < count; ++i) ask(0, "add", std::to_string(index_), std::to_string(index_));
    return *this;
  }
  StoredRun& read(int process) { return ask(process, "read", "nil", "[]"); }
  StoredRun& sleep(Time seconds) {
    now_ += seconds * 1'000'000'000;
    return *this;
  }
  StoredRun& event(int process, const std::string& type, const std::string& f, const std::string& value, const std::string& more = "") {
    text_ += "{:index " + std::to_string(index_++) + ", :time " + std::to_string(now_ += step_) + ", :type :" + type + ", :process " +
             std::to_string(process) + ", :f :" + f + ", :value " + value + more + "}\n";
    return *this;
  }
  [[nodiscard]] History history(const ReadOptions& options = {}) const { return history_in("jepsen-edn", text_, options); }
  [[nodiscard]] std::string marks() const { return marks_of(history()); }

 private:
  Time step_, now_ = 0;
  int index_ = 0;
  std::string text_;
};

TEST(JepsenFinalReads, EventsMarkThemOrTheirFunctionDoes) {
  EXPECT_EQ(StoredRun().add(1).read(0).ask(0, "read", "nil", "[]", ", :final? true").marks(), "..F");
  EXPECT_EQ(StoredRun().add(1).event(0, "invoke", "read", "nil").event(0, "ok", "read", "[]", ", :final? true").marks(), ".F");
  EXPECT_EQ(StoredRun().add(1).read(0).ask(0, "final-read", "nil", "[]").marks(), "..F");
  EXPECT_EQ(StoredRun().ask(0, "add", "1", "1", ", :final? true").marks(), ".");
  EXPECT_EQ(marks_of(history_in("jepsen-json", R"([{"type":"ok","process":0,"f":"read","value":1,"final?":true}])")), "F");
}

TEST(JepsenFinalReads, OneReadOfEachClientAfterALongPauseIsFinal) {
  const History history = StoredRun().add(1).read(1).add(1).read(1).sleep(10).read(0).read(1).history();
  EXPECT_EQ(marks_of(history), "....FF");
  EXPECT_TRUE(
      has_note(history, "2 reads are treated as final (first in line 9): no client was active for 10 s, and then each client read once"));
}

TEST(JepsenFinalReads, AReadThatMerelyComesLastIsNot) {
  EXPECT_EQ(StoredRun().add(1).read(1).sleep(2).read(0).marks(), "...") << "a short pause";
  EXPECT_EQ(StoredRun().add(1).sleep(6).read(1).sleep(10).read(0).marks(), "...") << "a slow test";
  EXPECT_EQ(StoredRun().add(1).sleep(10).read(0).read(0).marks(), "...") << "a client that polls";
  EXPECT_EQ(StoredRun().add(1).sleep(10).add(1).read(0).marks(), "...") << "an update after the pause";
  EXPECT_EQ(StoredRun().event(1, "invoke", "add", "1").sleep(10).event(1, "ok", "add", "1").read(0).marks(), "..") << "a slow update";
  EXPECT_EQ(StoredRun(1).add(1).sleep(10).read(0).marks(), "..") << "times of an unknown unit";
  EXPECT_EQ(StoredRun().add(1).sleep(10).ask(0, "read", "nil", "[]", ", :final? false").marks(), "..") << "the file says no";
}

TEST(JepsenFinalReads, ASetTestOnlyAddsAndThenReads) {
  EXPECT_EQ(StoredRun().add(10).read(0).read(1).marks(), "..........FF");
  EXPECT_EQ(StoredRun().add(3).read(0).marks(), "....");
  EXPECT_EQ(StoredRun().add(10).read(1).add(1).read(0).marks(), ".............");
  StoredRun keyed;
  for (const std::string key : {"[:a ", "[:b "}) {
    for (int i = 0; i < 10; ++i) keyed.ask(0, "add", key + std::to_string(i) + "]", key + std::to_string(i) + "]");
    keyed.ask(0, "read", key + "nil]", key + "[]]");
  }
  EXPECT_EQ(keyed.marks(), "..........F..........F");
}

TEST(JepsenFinalReads, AHistoryWithoutMarksGetsNoneByBeingWritten) {
  const History history = StoredRun().add(10).ask(0, "read", "nil", "[]", ", :final? false").history();
  EXPECT_EQ(marks_of(history_in("jepsen-edn", text_in("jepsen-edn", history))), "...........");
}

TEST(JepsenFinalReads, ADrainThatEndsWellIsFinal) {
  const auto filled = [] { return StoredRun().ask(0, "enqueue", "1", "1").ask(0, "enqueue", "2", "2"); };
  EXPECT_EQ(filled().ask(0, "drain", "nil", "[1 2]").marks(), "..FF");
  EXPECT_EQ(filled().event(0, "invoke", "drain", "nil").event(0, "info", "drain", "[1]").marks(), "....");
  EXPECT_EQ(filled().ask(0, "drain", "nil", "[1 2]").ask(1, "drain", "nil", "[]").marks(), "..FF");
  const History empty = filled().ask(0, "drain", "nil", "[]").history();
  EXPECT_EQ(marks_of(empty), "..F");
  EXPECT_EQ(empty.value(OpId{2}), kNull);
  EXPECT_TRUE(has_note(empty, "at least 2 elements"));
  const auto stepwise = [&](const std::string& end) {
    return filled()
        .ask(0, "dequeue", "nil", "1")
        .event(0, "invoke", "drain", "nil")
        .ask(0, "dequeue", "nil", "2")
        .event(0, end, "drain", "nil");
  };
  EXPECT_EQ(stepwise("ok").marks(), "...F");
  EXPECT_EQ(stepwise("info").marks(), "....");
}

TEST(JepsenTimeUnit, OnlyWhatLooksLikeARunOfJepsenCountsNanoseconds) {
  EXPECT_EQ(StoredRun().add(2).sleep(1).add(2).history().header().time_unit.exponent, -9);
  EXPECT_EQ(StoredRun().add(4).history().header().time_unit, TimeUnit{}) << "too short";
  EXPECT_EQ(StoredRun(5'000).add(2).sleep(1).add(2).history().header().time_unit, TimeUnit{}) << "too fast: microseconds?";
  EXPECT_EQ(StoredRun().sleep(1'700'000).add(2).sleep(1).add(2).history().header().time_unit, TimeUnit{}) << "microseconds since 1970";
  EXPECT_EQ(StoredRun(1).sleep(1'700'000'000).add(1).history().header().time_unit.exponent, -9);
}

TEST(JepsenTimeUnit, AMappingOrAFractionSaysMore) {
  EXPECT_EQ(StoredRun().add(2).sleep(1).add(2).history({.columns = {{"time_us", "time"}}}).header().time_unit.exponent, -6);
  const History history =
      history_in("jepsen-edn", "{:process 0 :type :invoke :f :read :time 0.25}{:process 0 :type :ok :f :read :time 0.75}",
                 {.staleness = duration_of("0.5").value()});
  EXPECT_FALSE(history.header().time_unit.exponent);
  EXPECT_EQ(history.header().staleness, history.response(OpId{}) - history.call(OpId{}));
}

}  // namespace
}  // namespace clio
