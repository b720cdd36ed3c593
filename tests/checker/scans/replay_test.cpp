// The validator's run on whole states, and the histories that need it: those whose ranges are wide and mostly empty.
#include <gtest/gtest.h>

#include <array>
#include <string>

#include "checker/check.hpp"
#include "checker/validate/scans.hpp"
#include "tests/checker/scans/native_text.hpp"
#include "tests/support/histories.hpp"

namespace clio {
namespace {

using test::op;

TEST(ScanReplay, NamesWrongRowsAndMissedOnes) {
  const History history = test::history_in(R"({"process":0,"op":"write","key":"a","value":1}
{"process":1,"op":"write","key":"b","value":2}
{"process":2,"op":"scan","value":[["b",2]]})");
  validate::ScanReplay replay(history);
  Budget budget{Limits{}};
  const auto run = [&](std::vector<OpId> order, std::vector<std::uint32_t> snapshots = {}) {
    return replay.run(order, snapshots, UnknownCas::wrote, budget);
  };
  EXPECT_TRUE(run({op(1), op(2), op(0)}).wrong.empty() && run({op(1), op(2), op(0)}).missed.empty());
  EXPECT_EQ(run({op(0), op(1), op(2)}).missed, (std::vector{std::pair(op(2), history.key(op(0)))}));
  EXPECT_FALSE(run({op(2), op(1), op(0)}).wrong.empty());
  EXPECT_TRUE(run({op(1), op(0), op(2)}, {0, 0, 1}).missed.empty());
  EXPECT_TRUE(replay.says(op(2), "a", Value()));
  EXPECT_FALSE(replay.says(op(2), "b", Value()));
}

/// A queue of 5,000 jobs, each of which is inserted, seen by a scan of all keys, and deleted. `last` follows.
History queue_of_jobs(const std::string& last) {
  std::string text;
  for (int job = 0; job < 5'000; ++job) {
    const std::string key = std::to_string(job);
    text += R"({"process":0,"txn":[{"op":"write","key":)" + key +
            R"(,"value":1}]})"
            "\n";
    text += R"({"process":1,"txn":[{"op":"scan","value":[[)" + key + R"(,1]]},{"op":"delete","key":)" + key + "}]}\n";
  }
  return test::history_in(text + last);
}

const CheckOptions kLittleMemory{.limits = {.memory_bytes = std::size_t{64} << 20}};  // all 25 million misses would need far more

TEST(WideScans, AreDecidedWithoutAReadForEachMiss) {
  for (const Verdict& verdict : classify(queue_of_jobs(""), kLittleMemory))
    EXPECT_EQ(verdict.answer, Answer::satisfied) << verdict.model->id << ": " << verdict.reason;
}

TEST(WideScans, ShowOnePhantomAmongThem) {
  const History history = queue_of_jobs(R"({"process":0,"txn":[{"op":"scan","value":[]},{"op":"write","key":-1,"value":1}]}
{"process":1,"txn":[{"op":"scan","value":[]},{"op":"write","key":-2,"value":1}]})");
  const std::vector<Verdict> verdicts = check(history, std::array{&kSerializable, &kSnapshotIsolation}, kLittleMemory);
  ASSERT_TRUE(verdicts[0].counterexample);
  EXPECT_EQ(name_of(*verdicts[0].counterexample), "phantom (G2)");
  EXPECT_EQ(verdicts[1].answer, Answer::satisfied);
}

TEST(WideScans, LeaveOnlyModelsWithoutSnapshotsUnknown) {
  const History history = queue_of_jobs(R"({"process":2,"txn":[{"op":"write","key":-1,"value":1}]}
{"process":3,"txn":[{"op":"write","key":-2,"value":1}]}
{"process":4,"txn":[{"op":"scan","to":0,"value":[[-1,1]]}]}
{"process":5,"txn":[{"op":"scan","to":0,"value":[[-2,1]]}]})");
  const std::vector<Verdict> verdicts = check(history, std::array{&kPrefix, &kReadAtomic, &kReadCommitted}, kLittleMemory);
  EXPECT_EQ(verdicts[0].answer, Answer::violated);
  EXPECT_NE(verdicts[1].reason.find("scan narrower ranges"), std::string::npos);
  EXPECT_EQ(verdicts[2].answer, Answer::satisfied);
}

TEST(Scans, OfOneKeyAreNotToldAsReadsOfTwo) {
  const History history = test::history_in(R"({"clio":1,"initial":{"a":5}}
{"process":0,"txn":[{"op":"write","key":"a","value":6}]}
{"process":1,"txn":[{"op":"write","key":"a","value":9}]}
{"process":2,"txn":[{"op":"scan","value":[["a",9]]},{"op":"scan","where":[">",7],"value":[]}]})");
  EXPECT_NE(check(history, kSnapshotIsolation).counterexample.value().explanation.find("read a twice"), std::string::npos);
}

TEST(Scans, AreOneReadUnderReadCommitted) {
  // As two reads, that of b would go back behind the writer of a.
  const std::string writers = R"({"process":0,"txn":[{"op":"write","key":"a","value":1},{"op":"write","key":"b","value":1}]})"
                              "\n";
  EXPECT_EQ(check(test::history_in(writers + R"({"process":1,"txn":[{"op":"scan","value":[["a",1]]}]})"), kReadCommitted).answer,
            Answer::satisfied);
  const std::string twice = R"({"process":1,"txn":[{"op":"scan","value":[["a",1]]},{"op":"scan","value":[["a",1]]}]})";
  EXPECT_EQ(check(test::history_in(writers + twice), kReadCommitted).answer, Answer::violated);
}

}  // namespace
}  // namespace clio
