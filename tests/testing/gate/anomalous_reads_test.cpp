// The counts of anomalous reads in a gate's runs, and their comparison with the base.
#include "src/testing/gate/results/anomalous_reads.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "src/testing/gate/gate.hpp"
#include "tests/support/histories.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/testing/gate/made_result.hpp"

namespace clio::gate {
namespace {

using RunCounts = std::vector<std::optional<AnomalousReads>>;

/// Runs of 100 reads each.
RunCounts exact_counts(const std::vector<std::uint64_t>& anomalous) {
  RunCounts runs;
  for (const std::uint64_t count : anomalous) runs.emplace_back(AnomalousReads{100, {{"causal", count}}, {}});
  return runs;
}

/// The count of the first run is a lower bound.
RunCounts incomplete_counts(const std::vector<std::uint64_t>& anomalous) {
  RunCounts runs = exact_counts(anomalous);
  std::swap(runs.front()->exact, runs.front()->at_least);
  return runs;
}

GateResult gate_with_counts(const RunCounts& runs) {
  GateResult result;
  result.seeds = {.from = 1, .count = 100};
  CaseResult& one = result.cases.emplace_back(test::made_case());
  one.violated["causal"] = 1;
  for (const auto& counts : runs) one.figures.push_back({.seed = one.figures.size() + 1, .operations = 200, .anomalous = counts});
  return result;
}

std::string change_of_counts(const RunCounts& before, const RunCounts& now) {
  GateResult result = gate_with_counts(now);
  compare_to_base(result, gate_with_counts(before));
  EXPECT_EQ(result.weakenings, std::vector<std::string>());
  std::string text;
  for (const std::string& change : result.changes) text += change.substr(result.cases.front().name.size() + 2);
  return text;
}

const std::string kShareOfCausal = "the share of anomalous reads under causal ";

TEST(AnomalousShare, ThatChangesIsReportedWithoutFailingTheGate) {
  const RunCounts few = exact_counts({1, 2, 0, 1}), many = exact_counts({6, 7, 6, 5});
  EXPECT_EQ(change_of_counts(few, many), kShareOfCausal + "has grown: 4 of 400 (1.0%) before, 24 of 400 (6.0%) now");
  EXPECT_EQ(change_of_counts(many, few), kShareOfCausal + "has shrunk: 24 of 400 (6.0%) before, 4 of 400 (1.0%) now");
  EXPECT_EQ(change_of_counts(many, many), "");
}

TEST(AnomalousShare, ThatMayBeNoiseIsMarkedOrIgnored) {
  EXPECT_EQ(change_of_counts(exact_counts({1, 2, 0, 1}), exact_counts({0, 0, 12, 0})),
            kShareOfCausal +
                "has grown: 4 of 400 (1.0%) before, 12 of 400 (3.0%) now; this may be random variation, so run more seeds to find out");
  EXPECT_EQ(change_of_counts(exact_counts({20, 20, 20, 20}), exact_counts({25, 18, 20, 19})), "");
  EXPECT_NE(change_of_counts(exact_counts({20, 20, 20, 20}), exact_counts({21, 21, 21, 21})), "");
}

TEST(AnomalousShare, ThatIsALowerBoundProvesOnlyOneDirection) {
  const std::vector<std::uint64_t> few{1, 1, 1, 1}, many{5, 5, 5, 5};
  EXPECT_EQ(change_of_counts(exact_counts(few), incomplete_counts(many)),
            kShareOfCausal + "has grown: 4 of 400 (1.0%) before, at least 20 of 400 (5.0%) now");
  EXPECT_EQ(change_of_counts(exact_counts(many), incomplete_counts(few)),
            kShareOfCausal + "may have changed: 20 of 400 (5.0%) before, at least 4 of 400 (1.0%) now");
  EXPECT_EQ(change_of_counts(incomplete_counts(few), exact_counts(many)),
            kShareOfCausal + "may have changed: at least 4 of 400 (1.0%) before, 20 of 400 (5.0%) now");
  EXPECT_EQ(change_of_counts(exact_counts(few), incomplete_counts(few)),
            kShareOfCausal + "may have changed: 4 of 400 (1.0%) before, at least 4 of 400 (1.0%) now");
}

TEST(AnomalousShare, IsComparedOnlyOverSeedsThatBothHaveCounted) {
  EXPECT_EQ(change_of_counts(exact_counts({1, 1}), exact_counts({1, 1, 50, 50})), "");
  EXPECT_EQ(change_of_counts(RunCounts(2), exact_counts({1, 1})), "anomalous reads are not compared, because the base has no counts");
  EXPECT_EQ(change_of_counts(exact_counts({1, 1}), RunCounts(2)), "anomalous reads are not compared, because this result has no counts");
}

TEST(AnomalousShare, LeavesOutSeedsThatCouldNotBeCounted) {
  EXPECT_EQ(change_of_counts(incomplete_counts({0, 1, 1, 1, 1}), exact_counts({50, 5, 5, 5, 5})),
            kShareOfCausal + "has grown: 4 of 400 (1.0%) before, 20 of 400 (5.0%) now, without 1 seed that could not be counted");
  EXPECT_EQ(change_of_counts(exact_counts({1, 1, 1, 1}), RunCounts(4, incomplete_counts({0}).front())),
            "the anomalous reads under causal could not be counted in 0.0% of the runs before, and in 100.0% now");
}

TEST(AnomalousReadsOfRun, AreExactOnlyForAViolatedModel) {
  const History history = clio::test::history_of("P1: W(x)1 W(x)2\nP2: R(x)2 R(x)1 R(x)1\n");
  std::vector<Verdict> verdicts = check(history, std::array{&kSequential, &kCausal, &kReadYourWrites}, {});
  verdicts[1].answer = Answer::unknown;
  EXPECT_EQ(count_anomalous_reads(history, verdicts, {}), (AnomalousReads{3, {{"sequential", 2}}, {{"causal", 0}}}));
}

TEST(AnomalousReadsOfRun, ShowThatReadsAtBackupsMakeAnAsynchronousStoreWorse) {
  const clio::test::TemporaryFolder folder;
  const auto run = [&](const std::string& reads, unsigned jobs) {
    nlohmann::json configuration = nlohmann::json::parse(R"({"clio_gate": 1, "seeds": {"from": 1, "count": 8},
        "workloads": {"w": {"ops": 200, "keys": 2}}, "faults": {"f": "none"},
        "subjects": [{"name": "async", "protocol": "async-primary-backup", "keeps": ["monotonic-writes"]}]})");
    configuration["subjects"][0]["settings"]["reads"] = reads;
    GateOptions options;
    options.folder = folder.path();
    options.jobs = jobs;
    return run_gate(*read_config(configuration.dump()), configuration.dump(), "gate.json", options);
  };
  GateResult worse = run("any", 1);
  EXPECT_TRUE(worse.cases.at(0).figures == run("any", 2).cases.at(0).figures);
  compare_to_base(worse, read_result(result_json(run("primary", 1))).value());
  EXPECT_NE(markdown_report(worse).find("the share of anomalous reads under linearizable has grown: 0 of "), std::string::npos);
}

}  // namespace
}  // namespace clio::gate
