// Walks through all that a test can ask for. Each part needs an account: a gate that has not met it says so.
#include "src/testing/gate/config/described.hpp"

#include <gtest/gtest.h>

#include "src/simulator/scenario/fault_table.hpp"
#include "src/support/text/joined.hpp"
#include "src/testing/gate/results/checks.hpp"
#include "src/testing/record/description_rules.hpp"
#include "src/testing/search/coverage_warnings.hpp"
#include "src/testing/subjects/fault_profiles.hpp"
#include "tests/testing/gate/made_result.hpp"

namespace clio::gate {
namespace {

TestDescription test_of_servers(const std::string& faults = "none") {
  TestDescription test = description_of({.server = "./server", .client = "./client"});
  EXPECT_FALSE(set_setting(test, *setting_named("faults"), faults)) << faults;
  return test;
}

/// The warnings after a run in which only a read was answered.
std::string warnings_after_seed_1(const TestDescription& test, run::Coverage coverage = {}) {
  const run::FaultProfiles profiles(test);
  const run::Scenario scenario = profiles.draw(1);
  coverage.runs = 1;
  coverage.operations["read"] = {1, 1};
  add_asked(scenario, /*managed=*/true, coverage.faults);
  profiles.account_for(scenario, coverage);
  return joined(run::coverage_warnings(coverage), "\n", &Warning::text);
}

/// A valid value other than the one that the test has.
std::string other_value(const TestDescription& test, const Setting& setting) {
  for (const char* value : {"3", "2", "1", "yes", "no", "any", "crash", "2030-01-31"}) {
    TestDescription changed = test;
    if (!set_setting(changed, setting, value) && value_of(changed, setting) != value_of(test, setting)) return value;
  }
  ADD_FAILURE() << "this test knows no value for " << setting.name;
  return "";
}

// A new member does not compile here until it has its place in one of the tests below.
TEST(Accounts, CoverEveryMemberOfADescription) {
  [[maybe_unused]] const auto [what, runtime, scenario, given, expect, limits, reading, own_faults, role_counts] = test_of_servers("swarm");
  [[maybe_unused]] const auto& [fixed, lists, fills_duration, seeds_per_start, calibration] = given;
  [[maybe_unused]] const auto& [keeps, caught, invariants, breaks_invariant, available, staleness, majority, fail_on, rules, caught_as,
                                caught_by, known] = expect;
  [[maybe_unused]] const auto& [agree, never_falls] = rules;
  [[maybe_unused]] const auto& [sessions, operations, keys, reads, cas, skew, rotates, one_writer, think, bursts, final_reads, object,
                                transaction_max, scans, opening_reads, version_order, on_demand] = scenario.workload;
  EXPECT_EQ(fixed, run::SettingNames{"faults"});
}

TEST(Accounts, NameEachKindOfFaultThatNeverCame) {
  for (const std::string_view kind : run::fault_names(run::kOfServers)) {
    const std::string name(kind);
    const TestDescription test = test_of_servers("swarm," + name);
    run::Coverage coverage{.runs = 1};
    const run::FaultProfiles profiles(test);
    add_asked(profiles.draw(1), /*managed=*/true, coverage.faults);
    profiles.account_for(profiles.draw(1), coverage);
    if (name == "delay" && coverage.values["faults"].contains(name)) continue;  // it lasts all run, so a profile that has it has met it
    if (name == "threads") {                                                    // each run with it lists its sites
      EXPECT_NE(warnings_after_seed_1(test, {.sites = {{"server", {.locks = 1}}}}).find("no thread reached a site"), std::string::npos);
      continue;
    }
    EXPECT_NE(warnings_after_seed_1(test).find(name == "disk" ? "power failure" : name), std::string::npos) << name;
  }
  EXPECT_NE(warnings_after_seed_1(test_of_servers("rounds")).find("crash"), std::string::npos);
  TestDescription test = test_of_servers();
  test.own_faults = std::vector<std::string>{"compact"};
  ASSERT_FALSE(set_setting(test, *setting_named("faults"), "compact"));
  EXPECT_NE(warnings_after_seed_1(test).find("no \"compact\" fault was injected"), std::string::npos);
}

TEST(Accounts, NameEachListedValueThatNoRunHad) {
  for (const Setting& setting : settings()) {
    TestDescription test = test_of_servers();
    if (!may_be_list(setting.name) || !takes(test, setting.name) || setting.name == "seed") continue;
    test.given.lists = {{std::string(setting.name), {value_of(test, setting), other_value(test, setting)}}};
    EXPECT_NE(warnings_after_seed_1(test).find("no run had \"" + std::string(setting.name) + "\" set to "), std::string::npos)
        << setting.name;
  }
  TestDescription test = test_of_servers();
  test.scenario.roles = {{.name = "db", .nodes = 3}};
  test.role_counts = {{3, 5}};
  EXPECT_NE(warnings_after_seed_1(test).find("no run had \"db.nodes\" set to "), std::string::npos);
}

TEST(Accounts, DescribeGivenValuesOfCalibration) {
  TestDescription test = test_of_servers("swarm");
  const Described measuring = described_test(test);
  test.given.calibration = {{"lists", "no"}};
  EXPECT_NE(described_test(test), measuring);
}

TEST(Accounts, NameEachKindOfOperationThatNeverSucceeded) {
  EXPECT_NE(warnings_after_seed_1(test_of_servers("swarm")).find("no cas or write operation ever succeeded"), std::string::npos);
  TestDescription test = test_of_servers();
  test.scenario.workload.scans = true;
  EXPECT_NE(warnings_after_seed_1(test).find("no scan or write operation ever succeeded"), std::string::npos);
  test.scenario.workload.transaction_max = 3;
  EXPECT_NE(warnings_after_seed_1(test).find("no txn operation ever succeeded"), std::string::npos);
}

TEST(Accounts, NameEachPromiseThatWasNotPutToTheTest) {
  const auto warnings = [](const run::Coverage& coverage) { return warnings_after_seed_1(test_of_servers(), coverage); };
  EXPECT_NE(warnings({.write_after_faults = {1, 0}}).find("the servers may not have recovered"), std::string::npos);
  EXPECT_NE(warnings({.majority_served = {1, 0}}).find("while a minority was partitioned away"), std::string::npos);
  EXPECT_NE(warnings({.rules = {{"agree /a/", 0}}}).find("agree /a/"), std::string::npos);
  EXPECT_NE(warnings({.logs_heard = {1, 0}}).find("fail_on"), std::string::npos);
  for (const Model* model : catalogue()) {
    CaseResult one = test::made_case();
    one.coverage = {.runs = one.runs};
    one.expect.keeps = {model};
    EXPECT_EQ(exit_status_of(one), ExitStatus::undecided) << model->id;
  }
}

TEST(Accounts, FindEveryKindAmongTheFirstEightSeeds) {
  for (const char* list : {"swarm,replace,corrupt", "swarm,-rounds,replace,corrupt"}) {
    TestDescription test = test_of_servers(list);
    test.given.seeds_per_start = 8;
    const run::FaultProfiles profiles(test);
    for (const std::uint64_t first : {1U, 17U, 161U}) {
      run::FaultEffects asked;
      add_asked(profiles.draw(first), /*managed=*/true, asked);
      for (std::uint64_t seed = first; seed < first + 8; ++seed) {
        const run::Scenario profile = profiles.draw(seed);
        if (profile.faults.rounds || std::string_view(list).contains("-rounds")) asked.erase("round");
        for (const run::Fault& fault : schedule_of_servers(profile)) {
          if (fault.at >= profile.duration / 3) continue;  // the operations may be over by then
          asked.erase(std::string(name_of(fault.kind)));
          if (fault.kind == run::Fault::Kind::crash && !fault.kill && profile.faults.forgets != 0) asked.erase(run::kPowerFailures);
        }
        for (const run::FaultType& type : run::fault_table()) {
          if (type.chance.ratio != nullptr && profile.faults.*type.chance.ratio > 0) asked.erase(std::string(type.name));
        }
      }
      for (const auto& [kind, effect] : asked) ADD_FAILURE() << list << " lacks " << kind << " from seed " << first;
    }
  }
}

TEST(Descriptions, DifferInEverySetting) {
  const TestDescription test = test_of_servers();
  for (const Setting& setting : settings()) {
    if (!takes(test, setting.name) || setting.name == "seed") continue;
    TestDescription changed = test;
    ASSERT_FALSE(set_setting(changed, setting, other_value(test, setting)));
    const std::vector<Difference> all = differences(described_test(test), described_test(changed));
    ASSERT_EQ(all.size(), 1U) << setting.name;
    EXPECT_EQ(all.front().name, setting.name);
  }
}

TEST(Descriptions, HoldNoPassword) {
  const Described parts =
      described_test(description_of({.server = "./server --password hunter2", .client = "PGPASSWORD=hunter2 ./client"}));
  for (const auto& [name, value] : parts) EXPECT_EQ(value.find("hunter2"), std::string::npos) << name;
}

TEST(Bugs, CountStartsAndNotTheSeedsThatShareThem) {
  CaseResult known;
  known.seeds_per_start = 8;
  for (std::uint64_t seed = 1; seed <= 16; ++seed) {
    gate::Run run;
    run.seed = seed;
    run.bug = seed > 8 ? "it broke" : "";
    count_run(known, run);
  }
  EXPECT_EQ(known.starts, 2U);
  EXPECT_EQ(known.bugs.at(0).starts, 1U);
  EXPECT_EQ(known.clean_runs(known.bugs.at(0)), 22U * 8);  // 6 / ((m + 2)(m + 3)) <= 0.01
}

}  // namespace
}  // namespace clio::gate
