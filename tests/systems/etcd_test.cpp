// etcd's serializable reads may be stale, its other ones may not.
#include "src/servers/server_faults.hpp"
#include "tests/systems/recorded_system.hpp"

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

}  // namespace
}  // namespace clio
