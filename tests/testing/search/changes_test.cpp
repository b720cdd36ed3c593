// The rules of members and versions, and the schedules that are drawn by them.
#include "src/simulator/scenario/changes.hpp"

#include <gtest/gtest.h>

#include <map>
#include <set>

#include "src/simulator/servers/server_faults.hpp"
#include "src/simulator/swarm/fault_profile.hpp"
#include "src/testing/record/settings.hpp"
#include "src/testing/search/scenario_edits.hpp"

namespace clio::run {
namespace {

constexpr Node kNodeZero = node_at(0), kNodeOne = node_at(1), kNodeTwo = node_at(2);

TEST(Membership, GoesOnDuringDoubtWhileEnoughAreCertain) {
  Membership members({{.nodes = NodeSet::first(4)}});
  members.end(members.begin(kNodeZero, false), false);
  EXPECT_FALSE(members.is_in(kNodeZero) || members.is_out(kNodeZero));
  ASSERT_EQ(members.why_not(kNodeOne, false), "");
  members.end(members.begin(kNodeOne, false), true);
  EXPECT_TRUE(members.is_out(kNodeOne));
  EXPECT_NE(members.why_not(kNodeTwo, false), "");
  EXPECT_EQ(members.why_not(kNodeZero, false), "");
  EXPECT_EQ(members.why_not(kNodeZero, true), "");

  Random random(1);
  std::set<std::uint64_t> sets;
  for (int i = 0; i < 100; ++i) sets.insert(members.missing_from_some_set(random).bits());
  EXPECT_EQ(sets, (std::set<std::uint64_t>{0b00, 0b01, 0b10, 0b11}));
}

TEST(Membership, IsNotSettledByACommandThatRanBesideItsOpposite) {
  Membership members({{.nodes = NodeSet::first(3)}});
  const Membership::Attempt removal = members.begin(kNodeZero, false), addition = members.begin(kNodeZero, true);
  members.end(addition, true);
  members.end(removal, true);
  EXPECT_EQ(members.doubtful(), NodeSet().with(kNodeZero));
  members.end(members.begin(kNodeZero, true), true);
  EXPECT_TRUE(members.is_in(kNodeZero));
}

TEST(Membership, IsAsBeforeOnlyIfAllCommandsWereRefused) {
  Membership members({{.nodes = NodeSet::first(3)}});
  const Membership::Attempt slow = members.begin(kNodeZero, false);
  members.end_refused(members.begin(kNodeZero, false));
  EXPECT_FALSE(members.is_in(kNodeZero));
  members.end_refused(slow);
  EXPECT_FALSE(members.may_be_out(kNodeZero));
  members.end(members.begin(kNodeZero, false), false);
  members.end_refused(members.begin(kNodeZero, false));
  EXPECT_TRUE(members.doubtful().contains(kNodeZero));
  members.end(members.begin(kNodeZero, false), true);
  members.end_refused(members.begin(kNodeZero, true));
  EXPECT_TRUE(members.is_out(kNodeZero));
  members.end_refused(members.begin(kNodeOne, true));
  EXPECT_FALSE(members.is_in(kNodeOne)) << "a member's addition would have succeeded";
}

TEST(Membership, EmptiesOnlyANodeThatIsCertainlyOut) {
  Membership members({{.nodes = NodeSet::first(3), .returns_empty = true}});
  members.end(members.begin(kNodeZero, false), false);
  EXPECT_NE(members.why_not(kNodeZero, true), "");
  const Membership::Attempt slow = members.begin(kNodeZero, false);
  members.end(members.begin(kNodeZero, false), true);
  EXPECT_NE(members.why_not(kNodeZero, true), "");
  members.end(slow, false);
  ASSERT_EQ(members.why_not(kNodeZero, true), "");
  members.end(members.begin(kNodeZero, true), false);
  EXPECT_NE(members.why_not(kNodeZero, false), "");
  members.end(members.begin(kNodeZero, true), true);
  EXPECT_EQ(members.returns_of(kNodeZero), 1U);
}

/// Tries moves at random, and holds what is allowed to the manual's rules.
TEST(Versions, KeepTheirRulesWhateverIsTried) {
  using enum Fault::Kind;
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    Random random(seed);
    const auto roll_back = static_cast<RollBack>(seed % 3);
    Versions versions({.nodes = NodeSet::first(3), .count = 3, .roll_back = roll_back, .finalizes = seed % 2 == 0});
    std::vector<std::size_t> running(3);
    std::size_t lowest = 0, moves = 0;
    for (int step = 0; step < 200; ++step) {
      const Node node = node_at(random.below(3));
      const Fault::Kind kind = random.one_of(std::vector{upgrade, rollback, finalize, restart});
      const bool is_mixed = std::ranges::min(running) != std::ranges::max(running);
      if (kind == restart) {
        versions.started(node);
        running[index(node)] = versions.of(node);
      } else if (versions.why_not(kind, node).empty()) {
        ++moves;
        ASSERT_TRUE(kind != rollback || roll_back == RollBack::always || (roll_back == RollBack::while_mixed && is_mixed)) << seed;
        ASSERT_TRUE(kind != finalize || (!is_mixed && running[0] > 0)) << seed;
        const std::size_t version = versions.begin(kind, node);
        if (kind == finalize) lowest = version;
        if (kind == finalize && random.chance(0.5)) versions.finalized(version);
      }
      ASSERT_LE(std::ranges::max(running), std::ranges::min(running) + 1) << seed;
      ASSERT_GE(std::ranges::min(running), lowest) << seed;
    }
    EXPECT_GE(moves, 3U);
  }
}

Scenario profile_with_changes(std::uint64_t seed) {
  Scenario profile = default_system_config();
  profile.seed = seed;
  profile.faults =
      faults_of_servers("swarm,scale=1s", RuntimeKind::sim, std::vector<std::string>{"compact", kMembersName, kVersionsName}).value();
  draw_profile(profile, {});
  const Versions versions({.nodes = NodeSet::first(3), .count = 2, .finalizes = true});
  profile.schedule = schedule_of_servers(profile, {Membership({{.nodes = NodeSet::first(3)}}), versions});
  return profile;
}

TEST(ProfilesWithChanges, HaveCalmUpgradesAndMostlyAllKinds) {
  for (const std::uint64_t seed : {3U, 7U}) {
    const std::vector<Fault> calm = profile_with_changes(seed).schedule.value();
    ASSERT_EQ(calm.size(), 4U);
    EXPECT_EQ(std::ranges::count(calm, Fault::Kind::upgrade, &Fault::kind), 3);
    EXPECT_EQ(calm[1].at < calm[0].until, seed == 7);
    EXPECT_TRUE(calm[3].kind == Fault::Kind::finalize && calm[3].at > calm[2].until);
  }
  std::map<std::string, int> profiles;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    for (const std::string& name : profile_with_changes(seed).faults.commands) ++profiles[name];
  }
  for (const char* name : {"compact", kMembersName, kVersionsName}) EXPECT_GT(profiles[name], 55) << name;
}

TEST(ProfilesWithChanges, KeepTheirRestartsWithoutVersions) {
  const std::vector<Fault> plain = without_faults(profile_with_changes(3), kVersionsName).schedule.value();
  EXPECT_EQ(plain.size(), 3U);
  EXPECT_EQ(std::ranges::count(plain, Fault::Kind::restart, &Fault::kind), 3);
}

}  // namespace
}  // namespace clio::run
