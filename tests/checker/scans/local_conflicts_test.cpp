// The conflicts that parts of a long history show, which keep the search for sources linear.
#include "checker/engines/transactional/local_conflicts.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "checker/check.hpp"
#include "checker/engines/transactional/theory.hpp"
#include "tests/checker/scans/native_text.hpp"

namespace clio::transactional {
namespace {

/// Over and over, process 1 finds a key absent before process 0 inserts and deletes it. Only a later read shows that it came first.
History brief_rows(int count, const std::string& last = "") {
  std::string text;
  for (int i = 0; i < count; ++i) {
    const std::string row = R"("key":"row)" + std::to_string(i) + "\"", mark = R"("key":"mark)" + std::to_string(i) + "\"";
    text += R"({"process":0,"txn":[{"op":"write",)" + row + R"(,"value":1},{"op":"write",)" + mark +
            R"(,"value":1}]})"
            "\n";
    text += R"({"process":0,"txn":[{"op":"delete",)" + row + "}]}\n";
    text += R"({"process":1,"txn":[{"op":"read",)" + row + R"(,"value":null},{"op":"read",)" + mark +
            R"(,"value":null}]})"
            "\n";
  }
  return test::history_in(text + last);
}

TEST(LocalConflicts, AreOneForEachPartAndHoldInTheWholeHistory) {
  const History history = brief_rows(40);
  const BaseRelations relations(history);
  const Accesses accesses(relations);
  std::vector<OpId> sources;
  for (std::size_t i = 0; i < accesses.read_count(); ++i) {
    const ExternalRead& read = accesses.external_read(i);
    sources.push_back(read.source == kOpen ? accesses.candidates(read).front() : read.source);  // the delete, which is wrong
  }
  Budget budget{Limits{}};
  const auto conflicts = local_conflicts(accesses, kSnapshotIsolation, sources, {}, {.guessed_times = {}, .length = 12}, budget);
  EXPECT_EQ(conflicts.size(), 10U);
  for (const std::vector<OpId>& conflict : conflicts)
    EXPECT_FALSE(judge(Transactions(accesses, sources, conflict), kSnapshotIsolation, budget, Wanted::first).conflicts.empty());
}

TEST(LocalConflicts, LeaveTheVerdictsAsTheyAre) {
  const std::string after_the_insert = R"({"process":0,"txn":[{"op":"write","key":"x","value":1}]}
{"process":0,"txn":[{"op":"read","key":"x","value":null}]}
{"process":0,"txn":[{"op":"delete","key":"x"}]})";
  for (const Model* model : {&kSnapshotIsolation, &kReadAtomic}) {
    EXPECT_EQ(check(brief_rows(1'000), *model).answer, Answer::satisfied);
    EXPECT_EQ(check(brief_rows(1'000, after_the_insert), *model).answer, Answer::violated);
  }
}

}  // namespace
}  // namespace clio::transactional
