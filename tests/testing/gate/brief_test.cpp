// The gate's default report: how long it is, and what it must not leave out.

#include <algorithm>

#include "tests/testing/gate/gate_of_servers.hpp"
#include "tests/testing/gate/made_result.hpp"

namespace clio::gate {
namespace {

class BriefReport : public testing::Test {
 protected:
  BriefReport() {
    one().coverage = {.runs = 100, .operations = {{"read", {500, 496}}, {"write", {500, 496}}}, .gaps = {.operations = 1000}};
  }

  CaseResult& one() { return result_.cases.front(); }
  [[nodiscard]] std::string report(Detail detail = Detail::brief) const {
    const Rerun rerun{.command = "clio gate gate.json", .calibration_seconds = 20, .runs_seconds = 34};
    return text_report(result_, 200, Palette(), Caught::hidden, detail, rerun);
  }
  [[nodiscard]] bool has(const std::string& text, Detail detail = Detail::brief) const { return report(detail).contains(text); }
  Failure& fail() {
    one().grades = {{Grade::passed, 99}, {Grade::violated, 1}};
    one().violated["linearizable"] = 1;
    one().first_violated["linearizable"] = 17;
    return one().failures.emplace_back(test::made_violation());
  }

  GateResult result_ = [] {
    GateResult made;
    made.folder = "out", made.runs = 100, made.cases = {test::made_case()};
    return made;
  }();
};

TEST_F(BriefReport, EstimatesTheNextCommandWithOneCalibration) {
  EXPECT_TRUE(has("next: clio gate gate.json --seeds 1000   # about 6 minutes")) << report();
}

TEST_F(BriefReport, ListsAnUntriedSizeWithoutAWarning) {
  one().coverage.values = {{"nodes", {{"3", 100}, {"5", 0}}}};
  EXPECT_TRUE(has("in 100 runs on 3 nodes") && has("not tested: 5 nodes") && !has("warning")) << report();
  EXPECT_TRUE(has("no run had \"nodes\" set to 5", Detail::all)) << report(Detail::all);
  EXPECT_NE(result_json(result_).find("size-not-tried"), std::string::npos);
}

TEST_F(BriefReport, WarnsOfAFaultThatNeverOccurred) {
  one().coverage.faults = {{"crash", {}}};
  EXPECT_TRUE(has("warning: ")) << report();
}

TEST_F(BriefReport, ListsTheFaultsOfARunThatWasNotShrunk) {
  Failure& failure = fail();
  failure.operations_before = failure.operations_after = failure.faults_before = failure.faults_after = 0;
  failure.shrinking = run::kShrinkInterrupted;
  failure.injected = {"3 crashes", "1 power failure"};
  EXPECT_TRUE(has("the whole run had 3 crashes, 1 power failure; not shrunk: shrinking was interrupted")) << report();
  EXPECT_TRUE(has("shrink further: clio gate gate.json --from 17 --seeds 1 --shrink 600")) << report();
}

TEST_F(BriefReport, DoesNotLeaveOutAKindOfFaultThatMayBeNeeded) {
  Failure& failure = fail();
  failure.injected = {"1 held connection", "1 restart"};
  failure.needed_kinds = {"hold"}, failure.untested_kinds = {"restart"};
  EXPECT_TRUE(has("the failure needs delayed connections, and perhaps restarts")) << report();
  EXPECT_FALSE(has("shrink further")) << report();
}

using BriefGate = GateOfServers;

TEST_F(BriefGate, PassesInTenLines) {
  subject().update({{"server", "exec /usr/bin/python3 -S node.py {id} {folder} {ports}"},
                    {"client", "exec /usr/bin/python3 -S client.py {ports}"},
                    {"nodes", {3, 5}}});
  for (const std::string name : {"node.py", "client.py"})
    root_.write("a project/" + name, text_of(clio::test::source_dir() + "/docs/examples/store/" + name));
  config_.erase("workloads");
  config_["faults"] = {{"f", "swarm"}};
  config_["seeds"]["count"] = 3;
  ASSERT_EQ(gate("gate.json 2>/dev/null"), 0) << said();
  EXPECT_TRUE(said().starts_with("✓ passed: tiny / f, no violation of linearizable in 3 runs on 3 nodes\n")) << said();
  EXPECT_LE(std::ranges::count(said(), '\n'), 10) << said();
  EXPECT_TRUE(has_said("not tested: 5 nodes, registers") && !has_said("warning")) << said();
}

TEST_F(BriefGate, NamesTheServingNodeInAFailureOfFewLines) {
  set_flaws("forgets");
  config_["faults"] = {{"f", kCrashes}};
  config_["workloads"]["w"].update({{"object", "register"}, {"keys", 1}});
  ASSERT_EQ(gate("gate.json 2>/dev/null"), 1) << said();
  EXPECT_TRUE(has_said("client 0 at n0") && has_said("smallest.jsonl:") && has_said("the failure needs crashes")) << said();
  const std::string bug = said().substr(0, said().find("\n\n"));
  EXPECT_LE(std::ranges::count(bug, '\n'), 15) << said();
}

}  // namespace
}  // namespace clio::gate
