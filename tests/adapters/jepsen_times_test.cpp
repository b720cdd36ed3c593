// When the operations of Jepsen's files ran: clocks that tick too slowly, times that are missing, files that are unsorted or hold
// completions alone.
#include <gtest/gtest.h>

#include <array>

#include "adapters/formats/jepsen/jepsen_history.hpp"
#include "adapters/formats/jepsen/times.hpp"
#include "checker/check.hpp"
#include "tests/adapters/native_text.hpp"

namespace clio {
namespace {

/// "call-return" of each operation, "?" for one that never returned.
std::string times_of(const History& h) {
  std::string text;
  for (std::size_t i = 0; i < h.size(); ++i) {
    const auto op = id_at<OpId>(i);
    text += (i == 0 ? "" : " ") + std::to_string(h.call(op)) + "-" + (h.response(op) == kNever ? "?" : std::to_string(h.response(op)));
  }
  return text;
}

std::string event(int process, const char* type, const char* what, const std::string& time) {
  return "{:process " + std::to_string(process) + ", :type " + type + ", " + what + (time.empty() ? "" : ", :time " + time) + "}\n";
}

History timed_edn(const std::string& text) { return test::history_of(read_jepsen_edn, text); }

/// Two writes, one after the other, and a read of the first.
std::string stale(const std::array<std::string, 6>& times) {
  return event(0, ":invoke", ":f :write, :value 7", times[0]) + event(0, ":ok", ":f :write, :value 7", times[1]) +
         event(1, ":invoke", ":f :write, :value 8", times[2]) + event(1, ":ok", ":f :write, :value 8", times[3]) +
         event(2, ":invoke", ":f :read, :value nil", times[4]) + event(2, ":ok", ":f :read, :value 7", times[5]);
}

TEST(JepsenTimes, ACallAtTheTimeOfAnEarlierAnswerMovesBehindIt) {
  const History h = timed_edn(stale({"40", "41", "41", "42", "42", "43"}));
  EXPECT_EQ(times_of(h), "40-41 42-42 43-43");
  EXPECT_EQ(check(h, kLinearizable).answer, Answer::violated);
  EXPECT_TRUE(h.header().order_for_times.empty());
  EXPECT_EQ(times_of(timed_edn(stale({"40", "50", "50", "60", "60", "70"}))), "40-50 51-60 61-70") << "all else keeps its time";
}

TEST(JepsenTimes, AtOneTimeAnAnswerAfterACallIsConcurrent) {
  const History h = timed_edn(event(0, ":invoke", ":f :write, :value 7", "1") + event(1, ":invoke", ":f :write, :value 8", "5") +
                              event(0, ":ok", ":f :write, :value 7", "5") + event(1, ":ok", ":f :write, :value 8", "6") +
                              event(2, ":invoke", ":f :read, :value nil", "7") + event(2, ":ok", ":f :read, :value 7", "8"));
  EXPECT_EQ(times_of(h), "1-5 5-6 7-8");
  EXPECT_EQ(check(h, kLinearizable).answer, Answer::satisfied);
}

TEST(JepsenTimes, WhereAllAreEqualOrNoneThePositionsCount) {
  const std::array<std::pair<const char*, const char*>, 3> rows{
      {{"-1", "6 of 6 events have the :time -1 (an unknown time)"}, {"0", "all events have the :time 0"}, {"", "no event has a :time"}}};
  for (const auto& [time, why] : rows) {
    const History h = timed_edn(stale({time, time, time, time, time, time}));
    EXPECT_EQ(times_of(h), "1-2 3-4 5-6") << time;
    EXPECT_EQ(h.header().order_for_times, why);
    EXPECT_EQ(check(h, kLinearizable).answer, Answer::violated) << time;
  }
  EXPECT_EQ(timed_edn(stale({"1", "2", "3", "", "5", "6"})).header().order_for_times, "1 of 6 events have no :time");
}

TEST(JepsenTimes, OfEventsThatAreUnsortedTheTimesDecide) {
  const std::string text = event(0, ":invoke", ":f :write, :value 7", "10") + event(0, ":ok", ":f :write, :value 7", "20") +
                           event(1, ":invoke", ":f :write, :value 8", "5") + event(1, ":ok", ":f :write, :value 8", "10") +
                           event(2, ":invoke", ":f :read, :value nil", "20") + event(2, ":ok", ":f :read, :value 7", "30");
  EXPECT_EQ(times_of(timed_edn(text)), "10-20 5-10 21-30");
}

TEST(JepsenTimes, NeverGrowBeyondWhatATimeHolds) {
  const std::string last = "9223372036854775806";
  const History h = timed_edn(stale({"1", last, last, last, last, last}));
  EXPECT_EQ(times_of(h), "0-0 1-1 2-2");
  EXPECT_EQ(check(h, kLinearizable).answer, Answer::violated);
}

TEST(JepsenTimes, MayBeDecimals) {
  const History h = timed_edn(stale({"1776000000.5", "1776000001", "1776000001.25", "1776000001.5", "1776000002.125", "1776000003.0"}));
  EXPECT_EQ(times_of(h),
            "1776000000500000000-1776000001000000000 1776000001250000000-1776000001500000000 1776000002125000000-1776000003000000000");
}

TEST(JepsenTimes, OfCompletionsAloneAreUnknown) {
  const History h = timed_edn(
      "[{:type :ok, :process 3, :value [[:w :tide 5]]}\n {:type :ok, :process 1, :value [[:w :tide 6]]}\n {:type :fail, :value [[:w "
      ":tide 9]]}\n {:process 2, :value [[:r :tide 5]]}]\n");
  EXPECT_FALSE(h.timed());
  EXPECT_EQ(h.size(), 4u);
  EXPECT_EQ(check(h, kSerializable).answer, Answer::satisfied);
  EXPECT_NE(check(h, kStrictSerializable).answer, Answer::violated);
  ASSERT_EQ(h.header().notes.size(), 1u);
  EXPECT_EQ(h.header().notes[0].text.substr(0, 49), "no operation has an invocation (:type :invoke): t");
}

TEST(JepsenTimes, OfACallThatIsMissingAreAsEarlyAsTheyMayBe) {
  // The file begins within a run: process 0 had called its write by then.
  const History h = timed_edn(event(1, ":invoke", ":f :read, :value nil", "10") + event(1, ":ok", ":f :read, :value 7", "20") +
                              event(0, ":ok", ":f :write, :value 7", "30") + event(0, ":invoke", ":f :read, :value nil", "40") +
                              event(0, ":ok", ":f :read, :value 7", "50"));
  EXPECT_EQ(times_of(h), "10-20 10-30 40-50");
  EXPECT_EQ(check(h, kLinearizable).answer, Answer::satisfied);
  ASSERT_EQ(h.header().notes.size(), 1u);
  EXPECT_EQ(h.header().notes[0].text.substr(0, 50), "1 of 3 operations have no invocation: Clio assumes");
}

TEST(JepsenTimes, AFileIsReadInItsOrderWhateverItsIndexesSay) {
  const std::string text =
      "{:index 0, :process 1, :type :invoke, :f :write, :value 1}\n{:index 1, :process 1, :type :ok, :f :write, :value 1}\n"
      "{:index 0, :process 2, :type :invoke, :f :read}\n{:index 1, :process 2, :type :ok, :f :read, :value 1}\n";
  const History h = timed_edn(text);
  EXPECT_EQ(times_of(h), "1-2 3-4");
  ASSERT_EQ(h.header().notes.size(), 1u);
  EXPECT_EQ(h.header().notes[0].text.substr(0, 66), ":index does not increase from event to event (first in line 3), so");
}

}  // namespace
}  // namespace clio
