#include "src/simulator/swarm/episodes.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "checker/check.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/simulator/swarm/fault_profile.hpp"
#include "src/simulator/swarm/same_past.hpp"
#include "src/testing/gate/config/config.hpp"
#include "src/testing/record/scenario_file.hpp"

namespace clio::run {
namespace {

Scenario profile_with_episodes(const std::string& list, std::uint64_t seed, Scenario scenario = {}, const SettingNames& fixed = {}) {
  scenario.seed = seed;
  scenario.start_seed = 1;
  scenario.faults = faults_of_servers(list + ",scale=1s", RuntimeKind::sim).value();
  draw_profile(scenario, fixed);
  return scenario;
}

std::set<Fault::Kind> kinds_in_episodes(const std::string& list) {
  std::set<Fault::Kind> kinds;
  for (std::uint64_t seed = 1; seed < 40; seed += 2) {
    for (const Fault& fault : schedule_of_servers(profile_with_episodes(list, seed))) kinds.insert(fault.kind);
  }
  return kinds;
}

std::shared_ptr<const Subject> subject_in_swarm(const std::string& members) {
  return gate::read_config(R"({"clio_gate": 1, "faults": {"f": "swarm"}, "subjects": [{"name": "s", )" + members + "}]}")->cases[0].runs;
}

TEST(EpisodeProfiles, TakeTheOddSeedsAndShareTheirStartWithRounds) {
  std::size_t rounds = 0;
  for (std::uint64_t seed = 1; seed <= 16; ++seed) {
    const Scenario profile = profile_with_episodes("swarm,episodes=sticky", seed);
    EXPECT_EQ(profile.faults.episodes.has_value(), seed % 2 == 1) << seed;
    EXPECT_TRUE(same_start(profile, profile_with_episodes("swarm,episodes=sticky", 1))) << seed;
    rounds += profile.plays_rounds() ? 1 : 0;
  }
  EXPECT_EQ(rounds, 5U);
}

TEST(EpisodeProfiles, InjectOnlyWhatTheFaultListAllows) {
  using enum Fault::Kind;
  EXPECT_EQ(kinds_in_episodes("swarm,episodes=sticky"), (std::set{crash, hold, reset, clock}));
  EXPECT_EQ(kinds_in_episodes("swarm,episodes=sticky,-crash,-clock,-reset"), std::set{hold});
  for (const Fault& fault : schedule_of_servers(profile_with_episodes("swarm,episodes=sticky,clock_jump=5ms", 1)))
    EXPECT_LE(std::abs(fault.amount), 5 * kMillisecond);
  EXPECT_EQ(std::ranges::count(schedule_of_servers(profile_with_episodes("swarm,episodes=sticky,-reordering", 1)), true, &Fault::overtaken),
            0);
  EXPECT_FALSE(faults_of_servers("swarm,episodes=sticky,-partition", RuntimeKind::sim));
  EXPECT_FALSE(faults_of_servers("swarm,episodes=often", RuntimeKind::sim));
}

TEST(EpisodeProfiles, AreValidScenariosForEverySize) {
  for (std::uint64_t seed = 1; seed < 200; seed += 2) {
    const Scenario sized{.nodes = 2 + seed / 2 % 5, .workload = {.sessions = 2 + seed / 2 % 3, .keys = 2 + seed / 2 % 7}};
    const bool moves = seed % 4 == 1;
    Scenario scenario = profile_with_episodes(moves ? "swarm,episodes=moving" : "swarm,episodes=sticky", seed, sized, {"clients", "keys"});
    const Episodes episodes = draw_episodes(scenario);
    EXPECT_EQ(episodes.duration, scenario.duration);
    EXPECT_TRUE(std::ranges::all_of(episodes.plan, [&](const Call& call) { return call.node.has_value() == moves; }));
    scenario.plan = episodes.plan, scenario.schedule = episodes.schedule, scenario.faults = lasting_faults(scenario.faults);
    const auto read = read_scenario_of_servers(scenario_json(ServersScenario{{}, scenario}), RuntimeKind::sim);
    ASSERT_TRUE(read) << read.error();
    EXPECT_TRUE(read->config.plan == scenario.plan && read->config.schedule == scenario.schedule) << seed;
  }
}

TEST(EpisodeProfiles, RestartANodeThatHasWrittenWhileItWasMissingAWrite) {
  std::size_t restarts = 0;
  for (std::uint64_t seed = 1; seed < 20; seed += 2) {
    const Episodes episodes = draw_episodes(profile_with_episodes("swarm,episodes=sticky", seed));
    const auto follows_own_write = [&](const Fault& crash, const Fault& hold) {
      const auto is_own = [&](const Call& call) {
        return call.operation == Operation::write && node_at(call.session) == crash.node() && hold.at < call.at && call.at < crash.at;
      };
      return hold.kind == Fault::Kind::hold && hold.side.contains(crash.node()) && hold.until > crash.until &&
             std::ranges::any_of(episodes.plan, is_own);
    };
    for (const Fault& crash : episodes.schedule) {
      if (crash.kind == Fault::Kind::crash && std::ranges::any_of(episodes.schedule, std::bind_front(follows_own_write, crash))) ++restarts;
    }
  }
  EXPECT_GE(restarts, 20U);
}

TEST(EpisodeProfiles, GiveEachKeyOneWriterIfTheWorkloadDoes) {
  const Scenario own_keys{.workload = {.sessions = 3, .keys = 6, .one_writer = true}};
  for (const Call& call : draw_episodes(profile_with_episodes("swarm,episodes=moving", 1, own_keys, {"clients", "keys"})).plan)
    EXPECT_TRUE(call.operation == Operation::read || call.key % 3 == call.session);
}

TEST(EpisodeProfiles, FollowFromTheModelsAndTheClient) {
  const auto first_of_gate = [](const std::string& members) { return subject_in_swarm(members)->draw(1).faults.episodes; };
  const std::string api = R"("server": "s", "api": {"write": "PUT /{key} {value}", "read": "GET /{key}", "acknowledged": ["200"], )"
                          R"("value": ["200 {value}"])";
  EXPECT_FALSE(first_of_gate(api + R"(}, "keeps": ["linearizable"])"));
  EXPECT_FALSE(first_of_gate(api + R"(}, "keeps": ["causal"], "settings": {"read-ratio": 0.9})"));
  EXPECT_TRUE(first_of_gate(api + R"(}, "keeps": ["monotonic-reads"])")->moves);
  EXPECT_FALSE(first_of_gate(api + R"(, "reads": "sticky"}, "keeps": ["pram"])")->moves);
  EXPECT_FALSE(first_of_gate(R"("server": "s", "client": "c", "keeps": ["monotonic-reads"])")->moves);
}

TEST(EpisodeProfiles, FindTheDroppedDependencyCheckFromTheHistoryAlone) {
  const auto subject = subject_in_swarm(R"("protocol": "causal", "settings": {"mutant": "dropped-dependency-check"}, "keeps": ["causal"])");
  subject->prepare({});
  int finds = 0;
  for (std::uint64_t seed = 1; seed < 40; seed += 2)
    finds += check(*subject->run(subject->draw(seed), {}).history, kCausalConvergent).answer == Answer::violated ? 1 : 0;
  EXPECT_GE(finds, 15);
}

}  // namespace
}  // namespace clio::run
