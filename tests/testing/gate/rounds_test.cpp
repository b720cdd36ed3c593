// Rounds, lists and profiles that do not starve, from a gate's configuration to the shrunk run.

#include "src/testing/record/description.hpp"
#include "src/testing/search/coverage_warnings.hpp"
#include "src/testing/subjects/servers.hpp"
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class GateOfRounds : public GateOfServers {
 protected:
  /// The store keeps nothing on disk.
  void use_copying_store(const std::string& flaws) {
    const std::string program =
        "exec /usr/bin/python3 -S " + shell_quoted(clio::test::source_dir() + "/tests/testing/gate/copying_store.py");
    config_.erase("workloads");
    config_["faults"] = {{"f", "rounds,-crash,scale=100ms,slowest=10ms"}};
    subject().update({{"nodes", 3},
                      {"object", "list"},
                      {"server", program + " server {id} {ports} " + flaws},
                      {"client", program + " client {ports} " + flaws}});
  }
  [[nodiscard]] bool has_remark(const std::string& code) const {
    return std::ranges::count(result().cases.at(0).remarks, code, &Warning::code) == 1;
  }
};

TEST_F(GateOfRounds, ShrinksARunOverUdpAndTellsItRoundByRound) {
  use_copying_store("early");
  config_.update({{"seeds", {{"count", 20}}}, {"stop", "first"}});
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_LE(failure().operations_after, 4U) << said();
  EXPECT_GT(failure().faults_before, 30U) << said();
  EXPECT_LE(failure().faults_after, 3U) << said();
  EXPECT_EQ(shell(shell_quoted((latest() / failure().folder / "repro.sh").string())), 1) << said();
  const std::string whole = text_of(latest() / failure().folder / "output.txt");
  for (const char* words : {"fault profile: ", "round 9, ", " could talk", "clients wrote ", "delayed packets arrived: "})
    EXPECT_NE(whole.find(words), std::string::npos) << words << whole;
}

TEST_F(GateOfRounds, PassesTheCorrectStoreAndSaysIfTheLeadersLineNeverCame) {
  use_copying_store("");
  config_["seeds"]["count"] = 4;
  subject()["leader"] = "/took (over|charge)/";
  EXPECT_EQ(gate(), 0) << said();
  EXPECT_GT(result().cases.at(0).coverage.faults.at("round").had_effect, 60U);
  EXPECT_TRUE(has_said("no log line announced a new leader")) << said();
  subject()["leader"] = "none";
  EXPECT_EQ(gate(), 0) << said();
  EXPECT_FALSE(has_said("no log line")) << said();
  subject()["leader"] = "/(/";
  EXPECT_EQ(gate(), 2);
  EXPECT_TRUE(has_said("\"leader\": found")) << said();
}

TEST_F(GateOfRounds, AreAScenarioThatMakesTheSameRun) {
  const std::string example = "exec /usr/bin/python3 -S " + shell_quoted(clio::test::source_dir() + "/tests/testing/gate/copying_store.py");
  TestDescription test = description_of({.server = example + " server {id} {ports} mute", .client = example + " client {ports}"});
  for (const auto& [name, value] : {std::pair{"faults", "rounds,scale=100ms,slowest=10ms"}, {"object", "list"}, {"cas-ratio", "0"}})
    ASSERT_FALSE(set_setting(test, *setting_named(name), value));
  const run::Site site{.folder = project_, .program = clio::test::clio_program()};
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    ASSERT_FALSE(seed == 5 && set_setting(test, *setting_named("ops"), "60"));  // the clients then follow a plan
    const run::ServersSubject servers(test);
    const run::Scenario profile = servers.draw(seed);
    const run::RunRecord first = servers.run(profile, site), again = servers.run(as_run(profile, first), site);
    ASSERT_GT(first.rounds.size(), 3U) << seed;
    for (const run::RoundAccount& round : first.rounds) EXPECT_TRUE(round.leaders.empty()) << "no log names one, under seed " << seed;
    EXPECT_EQ(rounds_in_words(first.rounds, first.schedule, {}), rounds_in_words(again.rounds, again.schedule, {})) << seed;
    ASSERT_EQ(first.invoked.size(), again.invoked.size()) << seed;
    for (std::size_t i = 0; i < first.invoked.size(); ++i) ASSERT_EQ(first.invoked[i].ended, again.invoked[i].ended) << seed;
  }
}

TEST_F(GateOfRounds, ArePlayedWithAndWithoutALeaderIfTheNodesTalk) {
  for (const auto& [flaws, words] :
       {std::pair{"", "detected as a cluster with a leader"}, {"mute", "treated as a store without a leader"}}) {
    use_copying_store(flaws);
    config_["faults"]["f"] = "swarm,-crash,slowest=10ms";
    EXPECT_EQ(gate("gate.json --verbose"), 0) << said();
    EXPECT_TRUE(has_said(std::string("tiny: ") + words)) << said();
    EXPECT_TRUE(result().cases.at(0).coverage.faults.contains("round"));
    EXPECT_FALSE(has_said("no log line announced a new leader")) << said();
  }
}

TEST_F(GateOfRounds, SayIfNodesNeverTalkAndNoStopInterrupts) {
  subject().update({{"nodes", 2},
                    {"object", "register"},
                    {"keeps", {"read-your-writes"}},
                    {"client", "exec /usr/bin/python3 -S tiny_store.py client {port}"}});
  set_flaws("");
  config_["faults"] = {{"f", "swarm,slowest=1ms"}};
  (void)gate("gate.json --verbose");
  EXPECT_TRUE(has_said("never talk to each other; stopping a node never interrupted the updates")) << said();
  EXPECT_FALSE(result().cases.at(0).coverage.faults.contains("round"));
}

TEST_F(GateOfRounds, GiveWayToFaultsAfterAnswersWhichAScenarioRepeats) {
  const std::string example = "exec /usr/bin/python3 -S " + shell_quoted(clio::test::source_dir() + "/tests/testing/gate/copying_store.py");
  TestDescription test = description_of({.server = example + " server {id} {ports}", .client = example + " client {ports}"});
  for (const auto& [name, value] : {std::pair{"faults", "swarm,-crash,scale=100ms,rounds=rare"}, {"object", "list"}, {"ops", "60"}})
    ASSERT_FALSE(set_setting(test, *setting_named(name), value));
  const run::Site site{.folder = project_, .program = clio::test::clio_program()};
  const run::ServersSubject servers(test);
  const run::Scenario profile = servers.draw(7);
  const run::RunRecord first = servers.run(profile, site), again = servers.run(as_run(profile, first), site);
  EXPECT_GT(first.schedule.size(), 1U);
  ASSERT_EQ(first.invoked.size(), again.invoked.size());
  for (std::size_t i = 0; i < first.invoked.size(); ++i) ASSERT_EQ(first.invoked[i].ended, again.invoked[i].ended) << i;
}

TEST_F(GateOfRounds, DrawListsIfTheClientAppendsAndSaySoOnceIfNot) {
  use_copying_store("");
  subject().erase("object");
  const std::string record =
      "\"$clio\" record -o run.jsonl --faults swarm,-crash,scale=100ms,slowest=10ms --cas-ratio 0 --seed 1 --server " +
      shell_quoted(subject()["server"].get<std::string>()) + " --client " + shell_quoted(subject()["client"].get<std::string>());
  EXPECT_EQ(shell(record), 0) << said();
  EXPECT_TRUE(has_said("--object list") && !has_said("could not append")) << said();

  EXPECT_EQ(gate(), 0) << said();
  EXPECT_NE(said().find("not tested: crashes, power failures, registers"), std::string::npos) << said();

  set_flaws("");
  subject().update({{"nodes", 1}, {"client", "exec /usr/bin/python3 -S tiny_store.py client {ports}"}});
  config_.update({{"faults", {{"f", "swarm,scale=100ms"}}}, {"seeds", {{"count", 2}}}});
  config_["workloads"] = {{"w", {{"ops", 20}}}};
  EXPECT_EQ(gate(), 0) << said();
  EXPECT_TRUE(has_remark("no-lists")) << said();
  subject()["object"] = "register";
  EXPECT_EQ(gate(), 0) << said();
  EXPECT_FALSE(has_remark("no-lists")) << said();
}

TEST_F(GateOfRounds, DrawOnlySyncsThatTheClientOutwaitsAndNameSlowerOnes) {
  set_flaws("");
  subject().update({{"object", "register"}, {"seeds_per_start", 1}});
  config_["workloads"] = {{"w", {{"ops", 12}, {"clients", 2}, {"keys", 1}, {"deadline", "100ms"}, {"cas-ratio", 0}, {"read-ratio", 0.2}}}};
  const std::string only_disks = "swarm,-stall,-crash,-pause,-partition,-clog,-reset,-clock,-loss,-delay,-reordering,scale=20s";
  config_.update({{"faults", {{"f", only_disks}}}, {"seeds", {{"count", 6}}}});
  EXPECT_EQ(gate(), 0) << said();
  EXPECT_EQ(result().cases.at(0).coverage.quiet_runs, 0U) << said();
  EXPECT_GT(result().cases.at(0).coverage.slowest_us, 0);

  config_["faults"]["f"] = only_disks + ",slowest=1ms,slow_sync=900ms";
  EXPECT_NE(gate(), 1) << said();
  const CaseResult starved = result().cases.at(0);
  const std::vector<Warning> advice = coverage_warnings(starved.coverage);
  ASSERT_FALSE(advice.empty()) << said();
  EXPECT_TRUE(advice.front().text.ends_with("lower \"slow_sync\" in the fault list (or \"slowest\" for a swarm)")) << advice.front().text;
}

TEST_F(GateOfRounds, BeginAtBootOnlyIfRegistersAreEmptyAtFirst) {
  const auto seeds_from_boot = [&](const std::string& before) {
    TestDescription test = description_of(
        {.server = before + "exec /usr/bin/python3 -S " + shell_quoted((project_ / "tiny_store.py").string()) + " server {port} {folder}",
         .client = "exec /usr/bin/python3 -S " + shell_quoted((project_ / "tiny_store.py").string()) + " client {ports}"});
    for (const auto& [name, value] :
         {std::pair{"faults", "swarm,scale=100ms,slowest=1ms"}, {"object", "register"}, {"cas-ratio", "0"}, {"nodes", "1"}})
      EXPECT_FALSE(set_setting(test, *setting_named(name), value));
    const run::ServersSubject servers(test);
    servers.prepare({.program = clio::test::clio_program()});
    int count = 0;
    for (std::uint64_t seed = 1; seed <= 100; ++seed) count += servers.draw(seed).workload.opening_reads ? 0 : 1;
    return count;
  };
  EXPECT_GT(seeds_from_boot(""), 8);
  EXPECT_EQ(seeds_from_boot("echo k9 5 >>{folder}/log; "), 0);
}

}  // namespace
}  // namespace clio::gate
