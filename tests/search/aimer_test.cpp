#include "src/run/aimer.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "src/run/network.hpp"

namespace clio::run {
namespace {

/// Five nodes that do nothing, and an aimer that hits every rare moment at once with a pause.
class Aiming : public testing::Test, private FaultRunner::Nodes {
 protected:
  void announce(const Fault& /*fault*/, bool /*begins*/) override {}
  void crash(Node /*node*/, const Fault& /*fault*/, std::size_t /*number*/) override {}
  void restart(Node /*node*/) override {}
  void set_paused(Node /*node*/, bool /*paused*/) override {}

  /// The leader sends data to everybody, and gets short answers.
  void replicate(Time now, std::size_t leader) {
    for (std::size_t round = 0; round < 5; ++round) {
      for (std::size_t node = 0; node < 5; ++node) {
        if (node != leader) aimer_.sent(now, node_at(leader), 100), aimer_.sent(now, node_at(node), 30);
      }
    }
  }
  [[nodiscard]] const std::deque<Fault>& faults() const { return runner_.schedule(); }

  Scenario scenario_{.nodes = 5,
                     .faults = {.aims = {.kinds = {Fault::Kind::pause},
                                         .opening_every = 1'000'000 * kSecond,
                                         .every = kSecond,
                                         .length = 10 * kMillisecond,
                                         .storm = 1000}},
                     .duration = 1000 * kSecond};
  Aims& aims_ = scenario_.faults.aims;
  Network network_{scenario_.faults, 5, 5, 0, Random(1)};
  FaultRunner runner_{{}, network_, *this};
  Aimer aimer_{scenario_, 5, runner_, [](Time, std::size_t, bool) {}};
};

TEST_F(Aiming, HitsTheNodeThatTheOthersBeginToFollow) {
  aims_.moments = {Moment::election};
  replicate(2 * kSecond, 3);
  replicate(4 * kSecond, 3);
  replicate(6 * kSecond, 1);
  ASSERT_EQ(faults().size(), 2U);
  EXPECT_EQ(faults()[0].node(), node_at(3));
  EXPECT_EQ(faults()[1].node(), node_at(1));
  EXPECT_EQ(faults()[1].at, 6 * kSecond + 1);
}

TEST_F(Aiming, HitsTheLeaderAtTheMomentOfAnotherNode) {
  aims_.moments = {Moment::sync};
  aims_.at_leader = 1;
  replicate(kSecond, 2);
  aimer_.see(2 * kSecond, Moment::sync, node_at(4));
  ASSERT_EQ(faults().size(), 1U);
  EXPECT_EQ(faults()[0].node(), node_at(2));
}

TEST_F(Aiming, HitsASyncInItsMiddleOrAtItsEnd) {
  aims_.moments = {Moment::sync};
  for (Time at = kSecond; at <= 20 * kSecond; at += kSecond) aimer_.see(at, Moment::sync, node_at(0), "log", 1000);
  const auto after = [&](Time delay) {
    return std::ranges::count_if(faults(), [&](const Fault& one) { return one.at % kSecond == delay; });
  };
  EXPECT_GT(after(501), 3);
  EXPECT_GT(after(1001), 3);
  EXPECT_EQ(after(501) + after(1001), 20);
}

TEST_F(Aiming, PrefersRareLinesWhateverTheirNumbers) {
  aims_.moments = {Moment::log};
  for (Time at = 1; at <= 2000; ++at) aimer_.see(at * kMillisecond, Moment::log, node_at(0), "appended entry " + std::to_string(at));
  EXPECT_LT(faults().size(), 8U);
  aimer_.see(3 * kSecond, Moment::log, node_at(1), "taking a snapshot");
  EXPECT_EQ(faults().back().node(), node_at(1));
}

TEST_F(Aiming, RestsUntilOperationsHaveSucceeded) {
  aims_.moments = {Moment::sync};
  aims_.storm = 1, aims_.rest = 2, aims_.rest_max = 10 * kSecond;
  const auto count_after_restart_at = [&](Time seconds) {
    return aimer_.see(seconds * kSecond, Moment::sync, node_at(0)), faults().size();
  };
  EXPECT_EQ(count_after_restart_at(2), 1U);
  aimer_.served(3 * kSecond);
  EXPECT_EQ(count_after_restart_at(4), 1U);
  aimer_.served(5 * kSecond);
  EXPECT_EQ(count_after_restart_at(6), 2U);
  EXPECT_EQ(count_after_restart_at(20), 3U) << "a store that serves no more gets faults all the same";
}

TEST_F(Aiming, CrashesNoMoreNodesThanAllowed) {
  aims_.moments = {Moment::sync}, aims_.kinds = {Fault::Kind::crash};
  aims_.together = 1;
  const auto most_at_once = [&](Time from) {
    std::size_t most = 0;
    for (Time at = from; at < from + 40 * kSecond; at += 2 * kSecond) {
      const std::size_t before = faults().size();
      aimer_.see(at, Moment::sync, node_at(0));
      most = std::max(most, faults().size() - before);
    }
    return most;
  };
  EXPECT_EQ(most_at_once(2 * kSecond), 2U);
  scenario_.faults.down_max = 5;
  EXPECT_EQ(most_at_once(100 * kSecond), 5U);
}

TEST_F(Aiming, LeavesAGivenScheduleAlone) {
  aims_.moments = {Moment::sync};
  scenario_.schedule.emplace();
  aimer_.see(2 * kSecond, Moment::sync, node_at(0));
  EXPECT_TRUE(faults().empty());
}

TEST(PartitionWithClients, CutsClientsOffWithTheirNodes) {
  const Faults none;
  Network network(none, 3, 3, 0, Random(1));
  Fault partition{.kind = Fault::Kind::partition, .side = NodeSet().with(node_at(0))};
  network.begin(partition);
  EXPECT_FALSE(network.cuts_client(node_at(0), node_at(1), 0));
  partition.with_clients = true;
  EXPECT_TRUE(network.cuts_client(node_at(0), node_at(1), 0));
  EXPECT_FALSE(network.cuts_client(node_at(0), node_at(0), 0));
  EXPECT_FALSE(network.cuts_client(node_at(2), node_at(1), 0));
}

}  // namespace
}  // namespace clio::run
