// etcd's serializable reads may be stale, its other ones may not.
#include "checker/check.hpp"
#include "checker/history/parts.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "tests/adapters/systems/recorded_system.hpp"

namespace clio {
namespace {

class Etcd : public test::RecordedSystem {
 protected:
  Etcd() : RecordedSystem("etcd", "command -v etcd") {}
};

TEST_F(Etcd, IsLinearizableUnderCrashesAndPartitions) {
  config_.workload.cas = 0.3;
  config_.workload.think = 20 * store::kMillisecond;
  config_.faults = *faults_of_servers("crash,partition", RuntimeKind::tcp);
  config_.faults.crash_every = config_.faults.partition_every = store::kSecond;
  config_.duration = 3 * store::kSecond;
  run("", "quorum");
  EXPECT_EQ(answer(kLinearizable), Answer::satisfied);
  EXPECT_FALSE(result_.events.empty()) << "the seed draws faults";
  EXPECT_FALSE(result_.faults.empty()) << "the history gets an annotation for each";
}

TEST_F(Etcd, HoldsLists) {
  config_.workload.operations = 200;
  config_.workload.keys = 11;  // k1 is a prefix of k10
  run("", "quorum", "list");
  EXPECT_EQ(history_.header().object, object_named("list"));
  EXPECT_EQ(answer(kLinearizable), Answer::satisfied);
  EXPECT_GT(count(Status::ok), history_.size() * 9 / 10);
}

TEST_F(Etcd, ShowsStaleSerializableReads) {
  config_.workload.keys = 1;
  config_.faults.delay_mean = kLag;
  run("", "any");
  EXPECT_EQ(answer(kLinearizable), Answer::violated);
}

/// The history with only two values, and with the version order.
History as_flags(const History& history) {
  Header header = history.header();
  header.version_order = true;
  const auto retell = [&](Operation& row, HistoryBuilder& builder) {
    if (row.value != kNull) row.value = builder.value(static_cast<std::int64_t>(index(row.value) % 2));
  };
  return retold(history, all_operations(history), header, retell).history;
}

TEST_F(Etcd, RevisionsShowWhichReadsOfTwoValuesAreStale) {
  config_.workload.keys = 1;
  config_.workload.cas = 0;
  config_.faults.delay_mean = kLag;
  run("", "any");
  const Verdict stale = check(as_flags(history_), kLinearizable);
  ASSERT_EQ(stale.answer, Answer::violated);
  EXPECT_NE(stale.counterexample->explanation.find("(version "), std::string::npos);
}

TEST_F(Etcd, RevisionsOfLinearizableReadsAreInOrder) {
  config_.workload.cas = 0;
  run("", "quorum");
  EXPECT_EQ(check(as_flags(history_), kLinearizable).answer, Answer::satisfied);
}

}  // namespace
}  // namespace clio
