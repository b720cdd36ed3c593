// A server of ZooKeeper answers reads from what it has; after `sync` it has what the leader had. Java takes its time, so these run at
// night.
#include "tests/adapters/systems/recorded_system.hpp"

namespace clio {
namespace {

class Zookeeper : public test::RecordedSystem {
 protected:
  Zookeeper() : RecordedSystem("zookeeper", "command -v java && ls /usr/share/java/zookeeper.jar", When::at_night) {
    config_.workload.keys = 1;
  }
};

TEST_F(Zookeeper, IsLinearizableAfterSync) {
  run("", "quorum");
  EXPECT_EQ(answer(kLinearizable), Answer::satisfied);
}

TEST_F(Zookeeper, HoldsLists) {
  config_.workload.operations = 200;
  run("", "quorum", "list");
  EXPECT_EQ(history_.header().object, object_named("list"));
  EXPECT_EQ(answer(kLinearizable), Answer::satisfied);
  EXPECT_GT(count(Status::ok), history_.size() * 9 / 10);
}

TEST_F(Zookeeper, ShowsStaleReadsWithoutSyncButInOrder) {
  config_.faults.delay_mean = kLag;
  run("", "sticky");
  EXPECT_EQ(answer(kLinearizable), Answer::violated);
  EXPECT_EQ(answer(kSequential), Answer::satisfied);
}

}  // namespace
}  // namespace clio
