// What runs say that they have tested, and what a case makes of its quiet runs. gallery_test.cpp has the servers that test too little.
#include "src/simulator/run/coverage.hpp"

#include "adapters/formats/native/native.hpp"
#include "src/simulator/run/coverage_json.hpp"
#include "src/testing/gate/results/checks.hpp"
#include "src/testing/search/coverage_text.hpp"
#include "src/testing/search/coverage_warnings.hpp"
#include "tests/testing/gate/gate_of_servers.hpp"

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

TEST(CoverageWarnings, SpareAFollowerThatHasShownThatItTakesPart) {
  run::Coverage coverage{.runs = 1};
  coverage.count("write", run::Coverage::Outcome::ok, {"n0"}, {"n0"});
  coverage.count("write", run::Coverage::Outcome::none, {"n1"}, {"n1"});
  const auto warns = [&](const Model* kept) {
    return std::ranges::count(coverage_warnings(coverage, {&kept, 1}), "silent-node", &Warning::code);
  };
  EXPECT_EQ(warns(&kLinearizable), 1);
  coverage.rejoined = {1, 1};
  EXPECT_EQ(warns(&kLinearizable), 0);
  EXPECT_EQ(warns(&kEventual), 1) << "there n0 takes updates without it";
}

TEST(CoverageWarnings, NameTransactionsThatNeverOverlapped) {
  const auto warns = [](std::uint64_t overlapping) {
    const Model* const kept = &kSerializable;
    return std::ranges::count(coverage_warnings(run::Coverage{.runs = 2, .overlaps = {2, overlapping}}, {&kept, 1}), "no-overlap",
                              &Warning::code);
  };
  EXPECT_EQ(warns(0), 1);
  EXPECT_EQ(warns(1), 0);
}

TEST(CoverageWarnings, NameWrittenKeysWithoutAFinalRead) {
  const auto warns = [](const Model* kept, std::uint64_t read) {
    const run::Coverage coverage{.runs = 1, .written_keys = {2, read}};
    return std::ranges::count(coverage_warnings(coverage, {&kept, 1}), "few-final-reads", &Warning::code);
  };
  EXPECT_EQ(warns(&kEventual, 1), 1);
  EXPECT_EQ(warns(&kEventual, 2), 0);
  EXPECT_EQ(warns(&kLinearizable, 1), 0);
}

TEST_F(GateOfServers, WarnsThatNothingShowsRecoveryWithoutFinalReads) {
  set_flaws("");
  config_["faults"]["f"] = "crash,crash_every=1000000,crash_for=100000";
  config_["workloads"]["w"]["final-reads"] = "no";
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_TRUE(has_said("final reads are disabled")) << said();
}

TEST_F(GateOfServers, MaelstromPrintsTheWarningsOfAGate) {
  root_.write("a project/node.py", text_of(clio::test::source_dir() + "/tests/testing/gate/broken_node.py"));
  EXPECT_EQ(shell("\"$clio\" maelstrom test -w broadcast --bin /usr/bin/python3 --node-count 1 --time-limit 10 --rate 20 -- "
                  "-S \"$PWD/node.py\" turns-read-only"),
            0);
  EXPECT_TRUE(has_said("no update of the workload's keys succeeded")) << said();
}

TEST(Coverage, ARefusalOfALockIsAnAnswerButNoService) {
  const std::string text = R"({"clio":1,"object":"mutex"}
{"process":0,"op":"acquire","node":0,"call":0,"return":1}
{"process":1,"op":"acquire","node":1,"call":2,"return":3,"status":"fail"}
)";
  const std::string padded = text + std::string(kPaddingBytes, '\0');
  const History history = read_native(std::string_view(padded).substr(0, text.size())).value();
  const std::vector<std::string> nodes{"n0", "n1", "n2"};
  EXPECT_EQ(coverage_lines(run::coverage_of(history, nodes)).at(1), "100 % of 2 operations succeeded; 1 of 3 nodes served requests");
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
