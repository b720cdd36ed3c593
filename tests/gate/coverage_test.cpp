// What runs say that they have tested, and what a case makes of its quiet runs. gallery_test.cpp has the servers that test too little.
#include "src/run/coverage.hpp"

#include "src/gate/checks.hpp"
#include "src/run/coverage_json.hpp"
#include "src/search/shortfalls.hpp"
#include "tests/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

TEST_F(GateOfServers, SaysWhatItsRunsHaveTested) {
  set_flaws("");
  config_["seeds"]["count"] = 2;
  config_["faults"]["f"] = "crash,crash_every=1000000,crash_for=100000";
  ASSERT_EQ(gate(), 0) << said();
  const run::Coverage tested = result().cases.at(0).coverage;
  EXPECT_EQ(tested.runs, 2U);
  EXPECT_EQ(tested.nodes.at("n0").operations.at("write").answered, tested.operations.at("write").answered);
  EXPECT_GT(tested.operations.at("final read").answered, 0U) << "they must not hide that no other read was answered";
  EXPECT_GT(tested.faults.at("crash").had_effect, 2U);
  EXPECT_EQ(tested.nodes.at("n0").at_end, (run::Coverage::Share{2, 2}));
  EXPECT_EQ(tested.write_after_faults, (run::Coverage::Share{2, 2}));
  EXPECT_EQ(tested.written_keys, (run::Coverage::Share{4, 4}));
  EXPECT_NE(said().find(std::to_string(tested.faults.at("crash").had_effect) + " crashes"), std::string::npos) << said();

  ASSERT_EQ(shell("\"$clio\" record --runtime sim --nodes 1 --keys 2 --ops 20 --server '" + subject()["server"].get<std::string>() +
                  "' --client '" + subject()["client"].get<std::string>() + "' -o h.jsonl --tested - 2>/dev/null"),
            0);
  const run::Coverage of_one = nlohmann::json::parse(said());
  EXPECT_EQ(of_one.final_reads.at("k1"), run::Coverage::Names{"n0"});
}

TEST(Coverage, AGapOfOneRunIsClosedByAnother) {
  const auto run_with = [](const Need& need) {
    return run::Coverage{.runs = 1, .gaps = {.operations = 50, .codes = {std::string(need.code)}}};
  };
  const run::Coverage whole{.runs = 1, .gaps = {.operations = 50}};
  run::Coverage all = run_with(needs::kSeenUpdate);
  all.add(run_with(needs::kSeenUpdate));
  EXPECT_EQ(why_untested(all, kLinearizable)->code, needs::kSeenUpdate.code);
  all.add(whole);
  EXPECT_EQ(why_untested(all, kLinearizable), std::nullopt);
  all.add(run_with(needs::kAllAnswers));
  all.add(whole);
  EXPECT_EQ(why_untested(all, kLinearizable)->code, needs::kAllAnswers.code) << "a violation may hide in that run";
}

TEST(Coverage, ACaseThatMissesANeedIsNotJudged) {
  CaseResult one;
  one.expect.keeps = {&kLinearizable};
  one.runs = one.grades[Grade::passed] = 1;
  one.coverage = {.runs = 1, .gaps = {.operations = 50}};
  EXPECT_TRUE(complaints_of(one).empty());
  one.coverage.gaps.codes.emplace(needs::kSeenUpdate.code);
  EXPECT_EQ(complaints_of(one).size(), 1U);
}

TEST(Coverage, QuietRunsPassOnlyBesideOneThatDidSomething) {
  const auto excused = [](std::uint64_t passed, std::uint64_t quiet) {
    CaseResult one;
    one.grades[Grade::nothing_done] = 2;
    if (passed > 0) one.grades[Grade::passed] = passed;
    one.coverage.quiet_runs = quiet;
    return excuse_quiet_runs(one);
  };
  EXPECT_TRUE(excused(1, 2));
  EXPECT_FALSE(excused(0, 2));
  EXPECT_FALSE(excused(1, 1)) << "in the other run the store stayed broken";
}

}  // namespace
}  // namespace clio::gate
