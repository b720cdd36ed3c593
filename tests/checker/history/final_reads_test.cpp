#include "checker/history/final_reads.hpp"

#include <gtest/gtest.h>

#include <initializer_list>

namespace clio {
namespace {

struct TimedRow {
  Kind kind;
  int process;
  const char* key;
  Time call, response;
  bool final = false;
  Status status = Status::ok;
  bool success = true;
};

History of_timed_rows(std::initializer_list<TimedRow> rows, Header header = {}, bool timed = true) {
  HistoryBuilder builder(std::move(header));
  builder.set_timed(timed);
  for (const TimedRow& row : rows) {
    builder.add({.kind = row.kind,
                 .status = row.status,
                 .success = row.success,
                 .process = builder.process(row.process),
                 .key = builder.key(row.key),
                 .value = row.kind == Kind::dequeue ? kNull : builder.value(1),
                 .call = row.call,
                 .response = row.response,
                 .final = row.final});
  }
  return std::move(builder).build().value();
}

TEST(FinalReads, AMarkedReadIsFinalOnlyAfterEveryOkWriteOfItsKey) {
  const FinalReads found = final_reads(of_timed_rows({{Kind::write, 0, "x", 0, 10},
                                                      {Kind::read, 1, "x", 10, 12, true},
                                                      {Kind::read, 2, "x", 11, 12, true},
                                                      {Kind::read, 3, "x", 11, 12},
                                                      {Kind::write, 0, "y", 20, 30}}));
  EXPECT_EQ(found.reads, std::vector{OpId{2}});
  ASSERT_EQ(found.early.size(), 1u);
  EXPECT_EQ(found.early[0].read, OpId{1});
  EXPECT_EQ(found.early[0].update, OpId{0});
  EXPECT_EQ(found.unread, std::vector{KeyId{1}});
}

TEST(FinalReads, OnlyAcknowledgedWritesHoldThemBack) {
  const FinalReads found = final_reads(of_timed_rows({{Kind::read, 0, "x", 0, 1, true},
                                                      {Kind::write, 1, "x", 5, kNever, false, Status::unknown},
                                                      {Kind::write, 2, "x", 5, 6, false, Status::fail},
                                                      {Kind::cas, 3, "x", 5, 6, false, Status::ok, false},
                                                      {Kind::read, 4, "x", 7, 8, true, Status::fail}}));
  EXPECT_EQ(found.reads, std::vector{OpId{0}});
  EXPECT_TRUE(found.early.empty());
}

TEST(FinalReads, TheClockUncertaintyCounts) {
  const History history = of_timed_rows(
      {{Kind::write, 0, "x", 0, 10}, {Kind::read, 1, "x", 15, 16, true}, {Kind::read, 2, "x", 16, 17, true}}, {.clock_uncertainty = 5});
  EXPECT_EQ(final_reads(history).reads, std::vector{OpId{2}});
}

TEST(FinalReads, WithoutTimesOnlyTheOwnProcessCanShowThatOneIsEarly) {
  const FinalReads found = final_reads(
      of_timed_rows({{Kind::read, 0, "x", 0, 0, true}, {Kind::read, 1, "x", 0, 0, true}, {Kind::write, 0, "x", 0, 0}}, {}, false));
  EXPECT_EQ(found.reads, std::vector{OpId{1}});
  EXPECT_EQ(found.early.size(), 1u);
}

TEST(FinalReads, NoKeyIsUnreadWhereNothingIsMarked) {
  EXPECT_TRUE(final_reads(of_timed_rows({{Kind::write, 0, "x", 0, 1}})).unread.empty());
}

TEST(FinalReads, SettledReadsWaitForTheLastWriteOfTheirKey) {
  History history = of_timed_rows({{Kind::write, 0, "x", 100, 110},
                                   {Kind::read, 1, "x", 119, 130},
                                   {Kind::read, 2, "x", 120, 130},
                                   {Kind::read, 3, "y", 109, 130},
                                   {Kind::read, 4, "y", 110, 130}});
  const std::vector<OpId> settled = settled_reads(history, 10);
  EXPECT_EQ(settled, (std::vector{OpId{2}, OpId{4}}));
  EXPECT_EQ(final_reads(with_final_marks(std::move(history), settled)).reads, settled);
}

TEST(FinalReads, AQueueSettlesWithADequeueThatFindsItEmpty) {
  const History history = of_timed_rows({{Kind::enqueue, 0, "q", 0, 1}, {Kind::dequeue, 0, "q", 20, 21}}, {.object = Object::queue});
  EXPECT_EQ(settled_reads(history, 5), std::vector{OpId{1}});
}

}  // namespace
}  // namespace clio
