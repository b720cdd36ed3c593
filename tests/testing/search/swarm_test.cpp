#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "src/simulator/scenario/time_scale.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/simulator/swarm/same_past.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "src/testing/search/coverage_warnings.hpp"
#include "src/testing/subjects/included_store.hpp"

namespace clio::run {
namespace {

/// The profiles of servers under the first 300 seeds.
std::vector<Scenario> profiles_of(const std::string& list, const GivenSettings& given = {}, const OwnFaultNames& own = kNoOwnFaults) {
  TestDescription test = description_of({.server = "./server"}, RuntimeKind::sim);
  test.scenario.faults = faults_of_servers(list, RuntimeKind::sim, own).value();
  test.given = given;
  const FaultProfiles profiles(test);
  std::vector<Scenario> all;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) all.push_back(profiles.of_seed(seed).scenario);
  return all;
}

bool profile_crashes(const Scenario& profile) {
  return profile.faults.crash_every > 0 || (profile.faults.rounds && profile.faults.rounds->crash_probability > 0);
}

TEST(Swarm, LeavesKindsOutAndDrawsRatesOverOrdersOfMagnitude) {
  const std::vector<Scenario> profiles = profiles_of("swarm");
  const auto crashing = std::ranges::count_if(profiles, profile_crashes);
  EXPECT_GT(crashing, 100);
  EXPECT_LT(crashing, 270);
  std::set<Time> syncs;
  for (const Scenario& profile : profiles) syncs.insert(profile.faults.slow_sync);
  syncs.erase(0);
  EXPECT_GT(*syncs.rbegin(), 30 * *syncs.begin());
  EXPECT_TRUE(std::ranges::any_of(profiles, [](const auto& profile) { return profile.faults.down_max == profile.nodes; }));
}

TEST(Swarm, HasAllAsOneOfItsProfiles) {
  const Faults all = faults_of_servers("all,restart,stall", RuntimeKind::sim).value();
  const auto is_all = [&](Scenario profile) { return profile.faults.swarm.reset(), profile.faults == all; };
  const auto count = std::ranges::count_if(profiles_of("swarm,-rounds"), is_all);
  EXPECT_GT(count, 10);
  EXPECT_LT(count, 60);
}

TEST(Swarm, HasOnlyTheKindsThatItIsAskedFor) {
  for (const Scenario& profile : profiles_of("swarm,-clock,-crash,down_max=1")) {
    EXPECT_FALSE(profile_crashes(profile));
    EXPECT_EQ(profile.faults.skew_max + profile.faults.clock_every + profile.faults.replace_every + profile.faults.corrupt_every, 0);
    EXPECT_EQ(profile.faults.down_max, 1U);
  }
  for (const Scenario& profile : profiles_of("swarm,crash_every=0")) EXPECT_FALSE(profile_crashes(profile));
  const std::vector<Scenario> profiles = profiles_of("swarm,replace", {}, {{"compact"}});
  EXPECT_TRUE(std::ranges::any_of(profiles, [](const auto& profile) { return profile.faults.replace_every > 0; }));
  EXPECT_TRUE(std::ranges::any_of(profiles, [](const auto& profile) { return !profile.faults.commands.empty(); }));
  for (const Scenario& profile : profiles) EXPECT_TRUE(profile.faults.replace_every == 0 || profile.faults.down_max == 0);
}

TEST(Swarm, RefusesWhatItDoesNotKnow) {
  const auto error_of = [](const char* list, RuntimeKind runtime = RuntimeKind::sim) { return faults_of_servers(list, runtime).error(); };
  EXPECT_EQ(error_of("swarm,garbage"), "found \"garbage\"; expected garbage= with a fraction from 0 to 1");
  EXPECT_TRUE(error_of("swarm,-clocks").starts_with("found \"-clocks\" in a swarm's fault list; expected one of delay, "));
  EXPECT_EQ(error_of("swarm,disk,-disk"), "found both \"disk\" and \"-disk\"; expected only one of them");
  EXPECT_EQ(error_of("swarm,scale=1"), "found \"scale=1\"; expected scale= with a time from 1ms to 60s");
  EXPECT_EQ(error_of("swarm,loss=2"), "found \"loss=2\"; expected loss= with a fraction from 0 to 1");
  EXPECT_EQ(error_of("swarm,loss=0.1", RuntimeKind::tcp), "the \"loss\" fault needs --runtime sim");
}

TEST(Swarm, DrawsTheSettingsThatAreNotFixed) {
  std::set<std::size_t> clients, nodes;
  for (const Scenario& profile : profiles_of("swarm", {.fixed = {"keys", "think", "nodes"}, .lists = {{"nodes", {"3", "5"}}}})) {
    EXPECT_EQ(profile.workload.keys, default_system_config().workload.keys);
    EXPECT_EQ(profile.workload.think, default_system_config().workload.think);
    clients.insert(profile.workload.sessions), nodes.insert(profile.nodes);
  }
  EXPECT_GT(clients.size(), 4U);
  EXPECT_EQ(nodes, (std::set<std::size_t>{3, 5}));
}

TEST(Swarm, StretchesItsFaultsWithTheScale) {
  const std::vector<Scenario> quick = profiles_of("swarm,scale=100ms"), slow = profiles_of("swarm,scale=10s");
  Time of_quick = 0, of_slow = 0;
  for (std::size_t i = 0; i < quick.size(); ++i) of_quick += quick[i].faults.lag, of_slow += slow[i].faults.lag;
  EXPECT_NEAR(static_cast<double>(of_slow) / static_cast<double>(of_quick), 100, 20);
}

TEST(Swarm, RotatesKeysSoThatNoUpdateIsSoonOverwritten) {
  const Plan plan = draw_plan({.operations = 400, .keys = 16, .rotates = true}, Random(1));
  std::int64_t updates = 0, of_newest = 0;
  for (const Call& call : plan) {
    updates += call.operation == Operation::read ? 0 : 1;
    EXPECT_TRUE(call.operation == Operation::read || call.key == updates % 16);
    of_newest += call.operation == Operation::read && call.key == updates % 16 ? 1 : 0;
  }
  EXPECT_GT(of_newest, 25);
}

TEST(OneWriter, GivesEachKeyToOneSessionAndLetsAllReadIt) {
  for (const bool rotates : {false, true}) {
    std::map<Key, std::set<std::size_t>> writers, readers;
    for (const Call& call : draw_plan({.sessions = 3, .operations = 600, .keys = 7, .rotates = rotates, .one_writer = true}, Random(1)))
      (call.operation == Operation::read ? readers : writers)[call.key].insert(call.session);
    EXPECT_EQ(writers.size(), 7U);
    for (const auto& [key, sessions] : writers) EXPECT_EQ(sessions, std::set<std::size_t>{key % 3});
    for (const auto& [key, sessions] : readers) EXPECT_EQ(sessions.size(), 3U);
  }
}

TEST(OneWriter, SharesKeysIfThereAreTooFew) {
  for (const Call& call : draw_plan({.sessions = 5, .keys = 2, .reads = 0, .one_writer = true}, Random(1)))
    EXPECT_EQ(call.key, call.session % 2);
}

/// The shape of each of the first six starts of servers: "1" for one writer, "M" for many keys, and "-" for the usual one.
std::string shapes_of(const Expectation& expect, const std::map<std::string, std::string>& given = {},
                      RuntimeKind runtime = RuntimeKind::sim) {
  TestDescription test = description_of({.server = "./server"}, runtime);
  test.expect = expect;
  test.given.seeds_per_start = 4;
  EXPECT_FALSE(set_setting(test, *setting_named("faults"), "swarm"));
  for (const auto& [name, value] : given) EXPECT_FALSE(set_setting(test, *setting_named(name), value));
  const FaultProfiles profiles(test);
  std::string shapes;
  for (std::uint64_t seed = 1; seed <= 24; seed += 4) {
    const Workload workload = profiles.draw(seed).workload;
    EXPECT_TRUE(!workload.one_writer || workload.keys >= workload.sessions);
    EXPECT_TRUE(same_start(profiles.draw(seed), profiles.draw(seed + 3)));
    shapes += workload.one_writer ? '1' : workload.keys == kManyKeys && workload.rotates ? 'M' : '-';
  }
  return shapes;
}

TEST(Swarm, DrawsKeysOnWhichItsModelsCanFail) {
  for (const Model* guarantee : {&kReadYourWrites, &kMonotonicReads, &kMonotonicWrites, &kWritesFollowReads})
    EXPECT_EQ(shapes_of({.keeps = {guarantee}, .caught = {}}), "11-11-") << guarantee->id;
  EXPECT_EQ(shapes_of({.keeps = {}, .caught = {&kEventual}}), "MM-MM-");
  EXPECT_EQ(shapes_of({.keeps = {&kCausalConvergent}, .caught = {}}), "-M--M-");
  EXPECT_EQ(shapes_of({.keeps = {&kEventual, &kReadYourWrites}, .caught = {}}), "1M-1M-");
  EXPECT_EQ(shapes_of({.keeps = {&kSequential}, .caught = {}}), "------");
  EXPECT_EQ(shapes_of({.keeps = {&kLinearizable, &kEventual, &kReadYourWrites}, .caught = {}}), "------");
}

TEST(Swarm, DrawsNoShapeAgainstWhatIsGiven) {
  const Expectation both{.keeps = {&kEventual, &kReadYourWrites}, .caught = {}};
  for (const auto& [name, value] : {std::pair{"keys", "9"}, {"skew", "1"}, {"rotate-keys", "no"}, {"one-writer", "no"}, {"object", "list"}})
    EXPECT_EQ(shapes_of(both, {{name, value}}), "------") << name;
  EXPECT_EQ(shapes_of(both, {{"one-writer", "yes"}}), "111111");
  EXPECT_EQ(shapes_of(both, {{"clients", "40"}}), "1M-1M-");
  EXPECT_EQ(shapes_of(both, {{"object", "set"}}), "11-11-");
  EXPECT_EQ(shapes_of(both, {}, RuntimeKind::tcp), "11-11-");
}

TEST(Swarm, FinalReadsOfManyKeysHideNoUnansweredOperations) {
  Coverage coverage{.runs = 1, .operations = {{"write", {100, 20}}, {"final read", {900, 900}}}};
  ASSERT_EQ(coverage_warnings(coverage).size(), 1U);
  EXPECT_TRUE(coverage_warnings(coverage).front().text.starts_with("only 20 % of the operations before the final reads succeeded"));
  coverage.operations["write"].answered = 80;
  EXPECT_TRUE(coverage_warnings(coverage).empty());
}

/// A store in outline. Updates stop for `failover` when its leader is away, but no longer than until 300 ms after its return.
struct LedStore {
  Time failover = 0, first_election = 0;
  Node first_leader = node_at(1);
  bool is_logged = false, returners_lead = false;
  std::size_t runs = 0;

  OutageCalls run(const Outages& outages) {
    ++runs;
    std::vector<Fault> of_leaders;
    Node leader = first_leader;
    for (const Fault& fault : outages.schedule) {
      if (fault.node() == leader) of_leaders.push_back(fault);
      if (returners_lead) leader = fault.node();
    }
    OutageCalls made{.calls = {}, .leaders = is_logged ? NodeSet().with(first_leader) : NodeSet()};
    for (Time at = 0; at < outages.duration; at += outages.between_calls) {
      const auto stops = [&](const Fault& fault) {
        return at >= fault.at && at < std::min(fault.at + failover, fault.until + 300 * kMillisecond);
      };
      made.calls.push_back({.call = {.operation = Operation::write}, .began = at, .ended = at + 1});
      if (at >= first_election && std::ranges::none_of(of_leaders, stops)) made.calls.back().outcome = "ok";
    }
    return made;
  }

  Failover measure(bool repeats = true) {
    return measure_failover({5, Roles()}, Fault::Kind::crash, repeats, [this](const Outages& outages) { return run(outages); });
  }
};

Time scale_of_store_with(Time failover) { return LedStore{.failover = failover}.measure().scale; }

TEST(TimeScale, IsHowLongUpdatesStop) {
  EXPECT_EQ(scale_of_store_with(0), 100 * kMillisecond);
  EXPECT_EQ(scale_of_store_with(300 * kMillisecond), 300 * kMillisecond);
  EXPECT_EQ(scale_of_store_with(10 * kSecond), 10 * kSecond);
  EXPECT_EQ(scale_of_store_with(1000 * kSecond), 500 * kMillisecond) << "without a failover it is the time of a restart";
  EXPECT_EQ(measure_failover({3, Roles()}, Fault::Kind::crash, true, [](const Outages&) { return OutageCalls(); }).scale, kUsualScale);
}

TEST(TimeScale, IsLongIfOneNodeStopsTheStoreBeyondEveryTrial) {
  const auto run = [](const Outages& outages) {
    const Fault& fault = outages.schedule.front();
    OutageCalls made;
    for (Time at = 0; at < outages.duration; at += outages.between_calls) {
      const bool is_served = fault.node() != node_at(1) || at < fault.at;
      made.calls.push_back(
          {.call = {.operation = Operation::write}, .began = at, .ended = at + 1, .outcome = is_served ? "ok" : "unknown"});
    }
    return made;
  };
  EXPECT_EQ(measure_failover({3, Roles()}, Fault::Kind::crash, true, run).scale, 10 * kSecond);
}

TEST(NamedFaults, OccurInAGoodShareOfASwarm) {
  int with_damage = 0;
  for (std::uint64_t seed = 1; seed <= 32; ++seed) {
    Scenario scenario{.seed = seed};
    scenario.faults = faults_of_servers("swarm,corrupt,scale=1s", RuntimeKind::sim).value();
    draw_profile(scenario, {});
    with_damage += scenario.faults.corrupt_every > 0 ? 1 : 0;
  }
  EXPECT_GE(with_damage, 16);
}

TEST(TimeScale, HitsALeaderThatMovesOrIsElectedLate) {
  for (const bool repeats : {false, true}) {
    EXPECT_EQ((LedStore{.failover = kSecond, .returners_lead = true}.measure(repeats).scale), kSecond);
    EXPECT_EQ((LedStore{.failover = kSecond, .first_election = 9 * kSecond}.measure(repeats).scale), kSecond);
  }
}

TEST(TimeScale, NeedsTwoRunsIfALogNamesTheLeader) {
  LedStore store{.failover = kSecond, .first_leader = node_at(3), .is_logged = true};
  EXPECT_EQ(store.measure().scale, kSecond);
  EXPECT_EQ(store.runs, 2U);
}

TEST(TimeScale, TellsAFailoverFromNoInterruptionAndFromAWait) {
  EXPECT_FALSE(LedStore().measure().interrupts);
  EXPECT_TRUE(LedStore{.failover = kSecond}.measure().takes_over);
  const Failover waits = LedStore{.failover = 1000 * kSecond}.measure();
  EXPECT_TRUE(waits.interrupts && !waits.takes_over);
}

store::RunConfig swarm_of_protocol(std::string_view protocol) {
  store::RunConfig config = default_config(*store::protocol_named(protocol));
  config.faults = swarm_of_store("swarm").value();
  return config;
}

TEST(TimeScale, FollowsTheElectionTimeoutOfAStore) {
  store::RunConfig config = swarm_of_protocol("multi-paxos");
  const IncludedStore quick(config);
  config.options.timing.election = 3 * kSecond;
  const IncludedStore slow(config);
  quick.prepare({}), slow.prepare({});
  EXPECT_LE(quick.profiles().scale(), 300 * kMillisecond);
  EXPECT_GE(slow.profiles().scale(), 3 * kSecond);
  EXPECT_LE(slow.profiles().scale(), 7 * kSecond);
}

long with_rounds(const std::vector<Scenario>& profiles) { return std::ranges::count_if(profiles, &Scenario::plays_rounds); }

TEST(Swarm, PlaysRoundsInSomeProfilesOrInAllOrInNone) {
  EXPECT_EQ(with_rounds(profiles_of("swarm")), 243);
  EXPECT_EQ(with_rounds(profiles_of("rounds")), 300);
  EXPECT_EQ(with_rounds(profiles_of("rounds,-partition")), 300);
  for (const char* list : {"swarm,-rounds", "swarm,-partition", "swarm,crash_every=2s"})
    EXPECT_EQ(with_rounds(profiles_of(list)), 0) << list;
  EXPECT_EQ(faults_of_servers("rounds", RuntimeKind::tcp).error(),
            "found \"rounds\", which works only in the simulator; use \"swarm\" instead");
  EXPECT_TRUE(faults_of_servers("rounds,corrupt", RuntimeKind::sim)
                  .error()
                  .starts_with("found \"corrupt\", which cannot be combined with \"rounds\""));
  EXPECT_TRUE(swarm_of_store("rounds"));
  EXPECT_TRUE(swarm_of_store("swarm,-rounds"));
}

TEST(Swarm, LeavesTheNameRoundsToAFaultOfTheUsers) {
  const OwnFaultNames own{{"rounds"}};
  EXPECT_FALSE(is_name_of_fault("rounds") || is_name_of_fault("round"));
  EXPECT_EQ(faults_of_servers("rounds", RuntimeKind::sim, own).value().commands, *own);
  EXPECT_EQ(with_rounds(profiles_of("swarm", {}, own)), 0);
}

TEST(Swarm, StillTakesTheNamesOfAimedFaults) {
  const std::string list = "swarm,-at-leader,-at-election,at-sync,-at-log,-hold,-with-clients";
  EXPECT_TRUE(faults_of_servers(list, RuntimeKind::sim) && faults_of_servers(list, RuntimeKind::tcp) && swarm_of_store(list));
}

TEST(Swarm, LetsRoundsPaceOnlyClientsWhosePaceIsNotGiven) {
  for (const Scenario& profile : profiles_of("rounds")) EXPECT_TRUE(profile.calls_on_demand());
  for (const char* given : {"ops", "think", "bursts"}) {
    for (const Scenario& profile : profiles_of("rounds", {.fixed = {given}})) EXPECT_FALSE(profile.calls_on_demand()) << given;
  }
}

TEST(Swarm, DrawsNoSlowerSyncsAndPacketsThanItIsTold) {
  for (const Scenario& profile : profiles_of("swarm,scale=20s,slowest=8ms")) {
    EXPECT_LE(profile.faults.slow_sync, 8 * kMillisecond + 4);
    EXPECT_LE(profile.faults.lag, 4 * kMillisecond);
  }
}

TEST(Swarm, TakesOtherNodesAlongInSomeCrashes) {
  const Faults faults = faults_of_servers("crash,together=1,down_max=3", RuntimeKind::sim).value();
  std::map<Time, std::size_t> at_once;
  for (const Fault& crash : draw_schedule(faults, 3, 3, false, 200 * kSecond, Random(1))) ++at_once[crash.at];
  EXPECT_GT(std::ranges::count_if(at_once, [](const auto& moment) { return moment.second == 3; }), 5);
}

}  // namespace
}  // namespace clio::run
