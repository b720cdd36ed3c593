// A row of the table of faults must be enough for lists, schedules, swarms and warnings. So these tests walk the rows.

#include "src/simulator/scenario/fault_table.hpp"

#include <gtest/gtest.h>

#include <set>

#include "src/simulator/servers/faults_without_effect.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/simulator/swarm/fault_profile.hpp"
#include "src/simulator/swarm/same_past.hpp"
#include "src/store/hand/step.hpp"
#include "src/testing/record/scenario_file.hpp"
#include "src/testing/record/settings.hpp"

namespace clio::run {
namespace {

Scenario servers_under(const std::string& list) {
  Scenario scenario = default_system_config();
  scenario.duration = 60 * kSecond;
  scenario.faults = faults_of_servers(list, RuntimeKind::sim).value();
  return scenario;
}

TEST(FaultTable, HasARowForEachKindWithAStreamOfItsOwn) {
  for (int kind = 0; kind <= static_cast<int>(Fault::Kind::finalize); ++kind)
    EXPECT_NE(type_of(static_cast<Fault::Kind>(kind)).scheduled, 0);
  std::set<std::uint64_t> streams{10};  // that of kills and crashes in syncs
  for (const FaultType& type : fault_table()) {
    EXPECT_TRUE(type.pace.every == nullptr || streams.insert(type.pace.stream).second) << type.name;
    EXPECT_EQ(type.about.empty(), !type.in_store && !type.in_servers && !type.in_nodes) << type.name;
    EXPECT_EQ(type.nemesis != 0, (type.scheduled & kOfNodes) != 0) << type.name;
  }
}

TEST(FaultTable, HasEveryNumberOfTheFaults) {
  const Faults faults;
  const auto place_of = [&](const void* member) { return static_cast<const char*>(member) - reinterpret_cast<const char*>(&faults); };
  std::ptrdiff_t end = 0;
  for (const FaultMember* member : fault_members()) {
    if (end == place_of(&faults.commands)) end = place_of(&faults.commands + 1);
    std::visit(
        [&](auto field) {
          const auto size = static_cast<std::ptrdiff_t>(sizeof(faults.*field));
          EXPECT_EQ(place_of(&(faults.*field)), (end + size - 1) / size * size) << "no row has the number before " << member->name;
          end = place_of(&(faults.*field)) + size;
        },
        member->field);
  }
  EXPECT_EQ(end, place_of(&faults.swarm));
}

TEST(FaultTable, GivesServersEachFaultInSchedulesSwarmsAndScenarios) {
  for (const FaultType& type : fault_table()) {
    if (!type.in_servers) continue;
    const std::string name(type.name);
    Scenario scenario = servers_under(name);
    EXPECT_EQ(hits_disks(scenario), type.hits == FaultType::Hits::disk) << name;
    EXPECT_EQ(faults_of_servers(name, RuntimeKind::tcp).has_value(), type.real_time != FaultType::InRealTime::never) << name;
    if (type.pace.every == nullptr && type.chance.ratio == nullptr) continue;

    bool is_drawn = false;
    for (Scenario profile = servers_under("swarm,scale=1s," + name); profile.seed <= 100; ++profile.seed) {
      draw_profile(profile, {});
      const bool is_of_all = type.pace.every != nullptr ? profile.faults.*type.pace.every == scenario.faults.*type.pace.every
                                                        : profile.faults.*type.chance.ratio == scenario.faults.*type.chance.ratio;
      const bool comes = type.pace.every != nullptr ? profile.faults.*type.pace.every > 0 : profile.faults.*type.chance.ratio > 0;
      is_drawn = is_drawn || (comes && !is_of_all);
    }
    EXPECT_TRUE(is_drawn) << name;
    if (type.pace.every == nullptr) continue;

    scenario.schedule = schedule_of_servers(scenario);
    ASSERT_FALSE(scenario.schedule->empty()) << name;
    const auto read = read_scenario_of_servers(scenario_json(ServersScenario{{}, scenario}), RuntimeKind::sim);
    ASSERT_TRUE(read) << read.error();
    EXPECT_EQ(read->config.schedule->front().kind, type.kind);
  }
}

TEST(FaultTable, WarnsOfEachLengthWithoutItsFault) {
  for (const FaultType& type : fault_table()) {
    if (!type.in_servers || type.pace.length == nullptr) continue;
    Scenario scenario = default_system_config();
    scenario.faults.*type.pace.length = 7 * kSecond;
    const std::vector<Warning> warnings = faults_without_effect(scenario, true);
    ASSERT_EQ(warnings.size(), 1U) << type.name;
    EXPECT_TRUE(warnings.front().text.starts_with("the parameters of the \"" + std::string(type.name) + "\" fault have no effect"));
  }
}

TEST(FaultTable, TakesKillForCrash) {
  EXPECT_EQ(faults_named("kill,kill_for=1s"), faults_named("crash,crash_for=1s"));
  EXPECT_EQ(servers_under("kill,kill_every=1s").faults, servers_under("crash,crash_every=1s").faults);
  EXPECT_EQ(servers_under("swarm,-kill").faults.swarm->find("crash"), nullptr);
  EXPECT_EQ(swarm_of_store("swarm,-kill").value().swarm->find("crash"), nullptr);
  const std::string schedule = R"("schedule": [{"fault": "kill", "node": 0, "at": 1, "until": 2}]})";
  EXPECT_EQ(read_scenario_of_servers("{" + schedule, RuntimeKind::tcp).value().config.schedule->front().kind, Fault::Kind::crash);
  EXPECT_TRUE(read_scenario(R"({"settings": {"protocol": "quorum"}, )" + schedule));
  EXPECT_EQ(text_of(store::step_in("kill n1").value()), "crash n1");
}

TEST(FaultTable, LeavesTheNameKillToAServerFileThatHasIt) {
  const std::vector<std::string> own{"kill"};
  EXPECT_FALSE(is_name_of_fault("kill"));
  const Faults faults = faults_of_servers("kill", RuntimeKind::sim, own).value();
  EXPECT_EQ(faults.commands, own);
  EXPECT_EQ(faults.crash_every, 0);
  EXPECT_NE(faults_of_servers("swarm,-kill", RuntimeKind::sim, own).value().swarm->find("crash"), nullptr);
}

}  // namespace
}  // namespace clio::run
