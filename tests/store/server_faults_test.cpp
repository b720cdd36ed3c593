// The names, the schedules and the network of faults for other people's servers.
#include "src/simulator/servers/server_faults.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "src/store/catalogue/catalogue.hpp"
#include "src/testing/record/history_of_run.hpp"
#include "src/testing/record/settings.hpp"

namespace clio {
namespace {

std::string server_faults(std::string_view list, RuntimeKind runtime = RuntimeKind::tcp) {
  const Result<run::Faults, std::string> read = faults_of_servers(list, runtime);
  return read ? text_of(*read) : read.error();
}

store::RunConfig servers_with(std::size_t nodes, std::string_view faults) {
  store::RunConfig config;
  config.nodes = nodes;
  config.faults = *faults_of_servers(faults, RuntimeKind::sim);
  config.duration = 200 * store::kSecond;
  return config;
}

std::size_t most_faults_at_once(const std::vector<run::Fault>& schedule) {
  std::ptrdiff_t most = 0;
  for (const run::Fault& fault : schedule) {
    const auto under_way = [&](const run::Fault& other) { return other.at <= fault.at && fault.at < other.until; };
    most = std::max(most, std::count_if(schedule.begin(), schedule.end(), under_way));
  }
  return static_cast<std::size_t>(most);
}

TEST(ServerFaults, ComeMoreSlowlyThanInTheIncludedStore) {
  EXPECT_EQ(server_faults("none"), "none");
  EXPECT_EQ(server_faults("crash,delay"), "delay_mean=3000,crash_every=4000000,crash_for=3000000,aimed=0.6,early_crash=1");
  EXPECT_EQ(server_faults("pause,pause_for=5"), "pause_every=4000000,pause_for=5");
}

TEST(ServerFaults, AllIsWhatTheRuntimeHasButReplace) {
  EXPECT_EQ(server_faults("all"), server_faults("crash,pause,partition,clog,delay"));
  EXPECT_EQ(server_faults("all", RuntimeKind::sim),
            server_faults("crash,pause,partition,clog,delay,reset,clock,disk,split,loss,duplication,reordering", RuntimeKind::sim));
}

TEST(ServerFaults, ReadBackFromTheirText) {
  for (const std::string_view list : {"all", "all,replace,down_max=3", "clock", "disk", "reset", "none"}) {
    const std::string text = server_faults(list, RuntimeKind::sim);
    EXPECT_EQ(*faults_of_servers(text, RuntimeKind::sim), *faults_of_servers(list, RuntimeKind::sim)) << list;
  }
  EXPECT_EQ(server_faults(server_faults("all,reset,replace")), server_faults("all,reset,replace"));
}

TEST(ServerFaults, AreRefusedWhereTheSimulatorCannotCountThem) {
  EXPECT_EQ(server_faults("skew_max=31536000s,drift_ppm=500000", RuntimeKind::sim), "skew_max=31536000000000,drift_ppm=500000");
  EXPECT_EQ(server_faults("drift_ppm=1000000", RuntimeKind::sim), "found \"drift_ppm=1000000\"; the simulator accepts at most 500000");
  EXPECT_EQ(server_faults("delay_min=9300000000s", RuntimeKind::sim),
            "found \"delay_min=9300000000000000\"; the simulator accepts at most a year");
}

TEST(ServerFaults, TakeTimesWithUnits) {
  EXPECT_EQ(server_faults("crash,crash_every=1.5s,crash_for=200ms,down_max=2"),
            server_faults("crash_every=1500000,crash_for=200000,down_max=2,aimed=0.6,early_crash=1"));
}

TEST(ServerFaults, AreRefusedWithWhatToType) {
  const std::string expected =
      "; expected none, all, swarm, delay, partition, clog, crash, pause, replace, reset, restart, or one of their parameters with a "
      "value, "
      "such as "
      "crash_for=2s";
  for (const std::string wrong : {"slow", "leave_every=5", ""}) EXPECT_EQ(server_faults(wrong), "found \"" + wrong + "\"" + expected);
  EXPECT_EQ(server_faults("crash_for=soon"), "found \"crash_for=soon\"; expected crash_for= with a time such as 2s");
  EXPECT_EQ(server_faults("crash_for"), "found \"crash_for\"; expected crash_for= with a time such as 2s");
  EXPECT_EQ(server_faults("garbage"), "found \"garbage\"; expected garbage= with a fraction from 0 to 1");
  EXPECT_EQ(server_faults("down_max=2s"), "found \"down_max=2s\"; expected down_max= with a whole number");
  EXPECT_EQ(server_faults("in-sync=30"), "found \"in-sync=30\"; expected in_sync= with a fraction from 0 to 1");
  for (const std::string kind : {"clock", "disk", "loss", "duplication", "reordering"})
    EXPECT_EQ(server_faults("crash," + kind), "the \"" + kind + "\" fault needs --runtime sim");
  EXPECT_EQ(server_faults("torn=0.5"), "the \"disk\" fault needs --runtime sim");
  EXPECT_EQ(server_faults("clock_every=7", RuntimeKind::sim),
            "\"clock_every\" requires \"clock_jump\"; use the fault list \"clock,clock_every=7\"");
}

TEST(ServerFaults, AreHeldAgainstTheRuntime) {
  EXPECT_EQ(beyond_runtime(servers_with(3, "all"), RuntimeKind::sim), std::nullopt);
  EXPECT_EQ(beyond_runtime(servers_with(3, "crash,disk"), RuntimeKind::tcp), "the \"disk\" fault needs --runtime sim");
  store::RunConfig config = servers_with(3, "crash");
  EXPECT_EQ(beyond_runtime(config, RuntimeKind::tcp), std::nullopt);
  config.schedule = {{.kind = run::Fault::Kind::clock}};
  EXPECT_EQ(beyond_runtime(config, RuntimeKind::sim), std::nullopt);
  EXPECT_EQ(beyond_runtime(config, RuntimeKind::tcp), "the \"clock\" fault needs --runtime sim");
  config.schedule = {{.kind = run::Fault::Kind::leave}};
  EXPECT_EQ(beyond_runtime(config, RuntimeKind::sim), "the \"leave\" fault is not supported for servers");
}

TEST(ServerFaults, AreRefusedByTheIncludedStore) {
  store::RunConfig config = default_config(*store::protocol_named("quorum"));
  config.faults = *run::faults_named("all");
  EXPECT_EQ(contradiction_in(config), std::nullopt);
  for (const std::string_view member : {"reset_every=5", "forgets=1", "split=0.1", "full_every=5"}) {
    config.faults = *run::faults_named(member);
    EXPECT_NE(contradiction_in(config).value_or("").find("which applies only to --server"), std::string::npos) << member;
  }
}

TEST(ServerSchedules, CrashAMinorityOrASingleNodeUnlessToldOtherwise) {
  for (const std::size_t nodes : {1U, 2U, 3U}) EXPECT_EQ(most_faults_at_once(schedule_of_servers(servers_with(nodes, "crash"))), 1U);
  EXPECT_EQ(most_faults_at_once(schedule_of_servers(servers_with(5, "crash,crash_every=500000"))), 2U);
  EXPECT_EQ(most_faults_at_once(schedule_of_servers(servers_with(3, "crash,crash_every=500000,down_max=3"))), 3U);
}

TEST(ServerSchedules, AreTheIncludedStoresWithPartitionsThatMatter) {
  const store::RunConfig config = servers_with(3, "crash,pause,partition,clog");
  std::vector<run::Fault> expected =
      run::draw_schedule(config.faults, 3, 3, false, config.duration, run::Random(config.seed).fork(run::kSchedule));
  for (run::Fault& fault : expected) {
    if (fault.kind != run::Fault::Kind::partition) continue;
    fault.amount *= 20;
    const bool bridge_alone = fault.side.size() == (fault.side.contains(fault.node()) ? 1U : 2U);
    if (fault.cut == run::Cut::ring || (fault.cut == run::Cut::bridge && bridge_alone)) fault.cut = run::Cut::symmetric;
  }
  EXPECT_EQ(schedule_of_servers(config), expected);

  std::vector<run::Fault> with_more = schedule_of_servers(servers_with(3, "crash,pause,partition,clog,reset,clock"));
  const auto is_new = [](const run::Fault& one) { return one.kind == run::Fault::Kind::reset || one.kind == run::Fault::Kind::clock; };
  EXPECT_GT(std::erase_if(with_more, is_new), 0U);
  EXPECT_EQ(with_more, expected) << "further kinds move no other fault";
}

TEST(ServerSchedules, MoveClocksBySecondsBothWays) {
  std::set<bool> ahead;
  for (const run::Fault& fault : schedule_of_servers(servers_with(3, "clock"))) {
    EXPECT_GE(std::max(fault.amount, -fault.amount), store::kSecond);
    ahead.insert(fault.amount > 0);
  }
  EXPECT_EQ(ahead.size(), 2U);
}

TEST(ServerSchedules, AreToldInWords) {
  run::Fault fault{.kind = run::Fault::Kind::clock, .at = 1000, .until = 5000, .nodes = {store::node_at(1)}, .amount = -2'500'000};
  EXPECT_EQ(fault_in_words(fault), "clock of n1 behind by 2500 ms from 1 ms to 5 ms");
  fault.kind = run::Fault::Kind::reset;
  EXPECT_EQ(fault_in_words(fault), "reset of n1 at 1 ms");
}

TEST(ServerLinks, AreCutByEveryPartitionOfOneOrTwoNodes) {
  for (const std::size_t nodes : {1U, 2U}) {
    const store::RunConfig config = servers_with(nodes, "partition");
    const std::vector<run::Fault> schedule = schedule_of_servers(config);
    ASSERT_GT(schedule.size(), 20U);
    for (const run::Fault& fault : schedule) {
      run::Network network = network_of_servers(config);
      const Runtime::Links links = links_of(network, config, [&] { return fault.at; });
      network.begin(fault);
      const auto cut = [](const run::Network::Fate& fate) { return fate.loss == run::Network::Loss::cut; };
      EXPECT_EQ(cut(links.client_fate(0, false, std::nullopt)), nodes == 1) << text_of(fault);
      EXPECT_TRUE(nodes == 1 || cut(links.fate(0, 1)) || cut(links.fate(1, 0))) << text_of(fault);
    }
  }
}

TEST(ServerLinks, LoseNothingOfClientsUnlessThereIsOneNode) {
  for (const std::size_t nodes : {1U, 3U}) {
    const store::RunConfig config = servers_with(nodes, "loss=1");
    run::Network network = network_of_servers(config);
    const Runtime::Links links = links_of(network, config, [] { return 0; });
    for (const bool to_node : {false, true}) {
      const run::Network::Fate fate = links.client_fate(static_cast<run::Endpoint>(nodes - 1), to_node, std::nullopt);
      EXPECT_EQ(fate.loss, nodes == 1 ? run::Network::Loss::chance : run::Network::Loss::none);
      EXPECT_GE(fate.delay, run::Faults().delay_min);
    }
  }
}

}  // namespace
}  // namespace clio
