#include "src/simulator/scenario/focus.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "src/simulator/servers/server_faults.hpp"
#include "src/simulator/swarm/answer_faults.hpp"
#include "src/simulator/swarm/fault_profile.hpp"
#include "src/simulator/swarm/same_past.hpp"

namespace clio::run {
namespace {

/// The nodes are db-0, worker-0, worker-1, and web-0, which takes no faults.
Scenario profile_of_application(const std::string& list, std::uint64_t seed, const SettingNames& fixed = {}) {
  Scenario profile{.seed = seed, .nodes = 4, .roles = {{"db", 1}, {"worker", 2}, {"web", 1, false}}, .start_seed = 1};
  profile.faults = faults_of_servers(list + ",scale=1s,rounds=rare", RuntimeKind::sim).value();
  draw_profile(profile, fixed);
  return profile;
}

std::vector<Scenario> profiles_with(Focus::Kind kind, const std::string& list = "swarm") {
  std::vector<Scenario> all;
  for (std::uint64_t seed = 1; seed <= 160; ++seed) all.push_back(profile_of_application(list, seed));
  std::erase_if(all, [&](const Scenario& profile) { return !profile.faults.focus || profile.faults.focus->kind != kind; });
  return all;
}

TEST(FocusedProfiles, ComeInTheFirstEightSeedsAndShareTheirStart) {
  std::set<Focus::Kind> kinds;
  std::size_t rounds = 0;
  for (std::uint64_t seed = 1; seed <= 32; ++seed) {
    const Scenario profile = profile_of_application("swarm", seed);
    if (seed <= 8 && profile.faults.focus) kinds.insert(profile.faults.focus->kind);
    rounds += profile.plays_rounds() ? 1 : 0;
    EXPECT_TRUE(same_start(profile, profile_of_application("swarm", 1))) << seed;
  }
  EXPECT_EQ(kinds.size(), 4U);
  EXPECT_EQ(rounds, 2U);
}

TEST(ProfilesWithoutAMeasuredScale, VaryItAndShareTheirStart) {
  std::set<Time> scales;
  const Scenario first = profile_of_application("rounds,scale_min=100ms", 1);
  for (std::uint64_t seed = 1; seed <= 32; ++seed) {
    const Scenario profile = profile_of_application("rounds,scale_min=100ms", seed);
    scales.insert(profile.faults.rounds->time_scale);
    EXPECT_TRUE(same_start(profile, first)) << seed;
  }
  EXPECT_TRUE(*scales.begin() >= 100 * kMillisecond && *scales.begin() < 200 * kMillisecond);
  EXPECT_TRUE(*scales.rbegin() > 600 * kMillisecond && *scales.rbegin() <= kSecond);
}

TEST(FocusedProfiles, HaveOneLongOutageOfOneRoleAndNothingElse) {
  std::set<std::uint64_t> roles;
  for (const Scenario& profile : profiles_with(Focus::Kind::outage)) {
    const std::vector<Fault> schedule = schedule_of_servers(profile, kNoChanges);
    NodeSet away;
    for (const Fault& fault : schedule) {
      EXPECT_EQ(fault.at, schedule.front().at);
      EXPECT_GT(fault.until - fault.at, 10 * kSecond);
      away = fault.nodes.empty() ? fault.side : away.with(fault.node());
    }
    roles.insert(away.bits());
  }
  EXPECT_EQ(roles, (std::set<std::uint64_t>{0b001, 0b110}));
}

TEST(FocusedProfiles, HaveOnlySlowLinksAndABusyKey) {
  const std::vector<Scenario> profiles = profiles_with(Focus::Kind::slow_links);
  ASSERT_EQ(profiles.size(), 20U);
  for (const Scenario& profile : profiles) {
    for (const Fault& fault : schedule_of_servers(profile, kNoChanges)) EXPECT_EQ(fault.kind, Fault::Kind::clog);
    const Plan plan = draw_plan(profile.workload, Random(1));
    EXPECT_GT(std::ranges::count(plan, Key{0}, &Call::key) * 10, std::ssize(plan) * 9);
  }
  EXPECT_EQ(profile_of_application("swarm", profiles.front().seed, {"skew"}).workload.skew, 0);
}

TEST(FocusedProfiles, KeepToTheirList) {
  EXPECT_TRUE(profiles_with(Focus::Kind::slow_links, "swarm,-clog").empty());
  EXPECT_TRUE(profiles_with(Focus::Kind::cut_clients, "swarm,-with-clients").empty());
  EXPECT_TRUE(profiles_with(Focus::Kind::outage, "swarm,crash_every=0").empty());
  EXPECT_TRUE(profiles_with(Focus::Kind::after_answers, "swarm,pause_for=100ms").empty());
  EXPECT_EQ(profiles_with(Focus::Kind::outage, "swarm,threads,threads_for=50ms").size(), profiles_with(Focus::Kind::outage).size());
  EXPECT_TRUE(profiles_with(Focus::Kind::cut_clients, "swarm,with_clients=0").empty());
  for (const Focus::Kind kind : {Focus::Kind::outage, Focus::Kind::after_answers}) {
    for (const Scenario& profile : profiles_with(kind, "swarm,-crash,-partition"))
      EXPECT_EQ(profile.faults.focus.value().by, std::vector{Fault::Kind::pause});
  }
  for (const Scenario& profile : profiles_with(Focus::Kind::outage, "swarm,down_max=1"))
    EXPECT_LE(std::ranges::count(schedule_of_servers(profile, kNoChanges), Fault::Kind::crash, &Fault::kind), 1);
  EXPECT_EQ(faults_of_servers("swarm,rounds=3", RuntimeKind::sim).error(),
            "found \"rounds=3\"; expected rounds=often, rounds=rare or rounds=leaderless");
}

struct NodesWithoutEffects final : FaultRunner::Nodes {
  void announce(const Fault& /*fault*/, bool /*begins*/) override {}
  void crash(Node /*node*/, const Fault& /*fault*/, std::size_t /*number*/) override {}
  void restart(Node /*node*/) override {}
  void set_paused(Node /*node*/, bool /*paused*/) override {}
};

TEST(FocusedProfiles, StopOneNodeAtATimeJustAfterAnAnswer) {
  constexpr std::uint32_t kAnswer = 6379U << 16U | 40'000U, kRequest = 40'000U << 16U | 6379U;
  std::vector<std::size_t> stops(4);
  for (const Scenario& profile : profiles_with(Focus::Kind::after_answers)) {
    Network network = network_of_servers(profile);
    NodesWithoutEffects nodes;
    FaultRunner runner({}, network, nodes);
    AnswerFaults faults(profile, kNoChanges.members, runner, [](Time, std::size_t, bool) {});
    for (Time now = 0; now < profile.duration; now += kSecond / 4) {
      const Node asker = node_at(1 + static_cast<std::size_t>(now / kSecond % 3));
      faults.taken(now, {.from = asker, .to = node_at(0), .ports = kRequest, .bytes = 20});
      faults.taken(now, {.from = node_at(0), .to = asker, .ports = kAnswer, .bytes = 5});
    }
    Time over = 0;
    for (const Fault& fault : runner.schedule()) {
      EXPECT_EQ(fault.at % (kSecond / 4), 1);
      EXPECT_GT(fault.at, over);
      over = fault.until;
      ++stops.at(index(fault.node()));
    }
  }
  EXPECT_GT(stops[1] + stops[2], 4 * stops[0]);
  EXPECT_EQ(stops[3], 0U);
}

}  // namespace
}  // namespace clio::run
