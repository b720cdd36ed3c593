// What a run of Maelstrom's nodes tells the shrinker.
#include "src/testing/maelstrom/run_record.hpp"

#include <gtest/gtest.h>

#include "src/testing/maelstrom/clients/history_text.hpp"
#include "src/testing/maelstrom/workers.hpp"

namespace clio::maelstrom {
namespace {

TEST(RecordOfNodes, GoesByTheFirstWrongAnswerOfAHistory) {
  // After the write of 1, every read from the 40th operation on finds 0.
  clients::HistoryText history;
  maelstrom::Run made;
  for (int i = 0; i < 100; ++i) {
    const std::string_view f = i < 2 ? "write" : "read";
    const std::string value = i == 0 || i >= 40 ? "[0 0]" : "[0 1]";
    history.add({.at = Micros{i} * 10, .type = "invoke", .f = f, .process = "0", .value = i < 2 ? value : "[0 nil]"});
    history.add({.at = Micros{i} * 10 + 5, .type = "ok", .f = f, .process = "0", .value = value});
    made.invoked.push_back({.completion = history.text().size(), .ended = Micros{i} * 10 + 5});
  }
  made.history = history.text();
  const std::vector<Finding> findings{{.part = "workload", .kind = "linearizable", .text = "It is violated."}};
  const run::Finding earliest = record_of({}, made, findings, "workload/linearizable").findings.at(0);
  EXPECT_EQ(earliest.at, 405);
  EXPECT_EQ(earliest.model, "linearizable");
  ASSERT_FALSE(earliest.calls.empty());
  EXPECT_EQ(earliest.calls.back(), 40U);
  EXPECT_FALSE(record_of({}, made, findings).findings.at(0).at);
}

TEST(RecordOfNodes, SaysWhatAFindingAboutAvailabilityMustKeep) {
  const maelstrom::Run made{.history = "", .invoked = {{.outcome = "ok"}, {.outcome = "abort"}, {.outcome = kTimeoutError}}};
  const std::vector<Finding> findings{{.part = "availability", .kind = "unavailable", .text = ""}};
  EXPECT_EQ(record_of({.availability = 0.9}, made, findings).findings.at(0).keeps, run::Finding::Keeps::all_calls);
  const run::Finding total = record_of({.availability = 1}, made, findings).findings.at(0);
  EXPECT_EQ(total.keeps, run::Finding::Keeps::its_call);
  EXPECT_EQ(total.calls, std::vector<std::size_t>{2});
}

TEST(RecordOfNodes, IsUnfinishedIfTheRunEndedEarlyWithoutACrash) {
  maelstrom::Run made{.history = "", .abandoned = "a thread spins"};
  ASSERT_NE(record_of({}, made, {}).why_unfinished(), nullptr);
  made.mistakes.push_back(
      {.kind = "exited", .weight = Mistake::Weight::crash, .node = "n1", .text = "exited", .ending = run::Ending{.number = 3}});
  const run::Finding crash = record_of({}, made, {}).findings.at(0);
  EXPECT_EQ(crash.grade, run::Grade::server_exited);
  EXPECT_TRUE(crash.ending.value().has_status(3));
}

}  // namespace
}  // namespace clio::maelstrom
