// Scenarios with steps: how they are read and written, and what is said of wrong ones.
#include <gtest/gtest.h>

#include "src/testing/record/by_hand.hpp"
#include "src/testing/record/scenario_file.hpp"

namespace clio {
namespace {

std::string scenario_with_steps(const std::string& settings, const std::string& steps, const std::string& more = "") {
  return R"({"settings": {)" + settings + R"(}, "steps": )" + steps + more + "}";
}

std::string fault_of_steps(const std::string& settings, const std::string& steps, const std::string& more = "") {
  const Result<ScenarioFile, std::string> read = read_scenario(scenario_with_steps(settings, steps, more));
  return read ? "no fault" : read.error();
}

constexpr const char* kPaxosByHand = R"("protocol": "paxos")";

TEST(ScenarioSteps, AreWrittenOneALineWithTheSettingsThatMatter) {
  const std::string text = R"({
  "name": "two offers",
  "settings": {"protocol":"paxos","nodes":"3","clients":"2","approach":"accept-every"},
  "steps": [
    "propose c0 n0 1",
    "duplicate offer n0 n1",
    "deliver offer n0 n1 2",
    "crash n2"
  ],
  "expect": {"linearizable":true}
}
)";
  const Result<ScenarioFile, std::string> read = read_scenario(text);
  ASSERT_TRUE(read) << read.error();
  EXPECT_EQ(scenario_json(*read), text);
  EXPECT_EQ(playground_fragment(read->config, read->steps.value()),
            "#/store/paxos,nodes=3,clients=2,approach=accept-every/propose+c0+n0+1;duplicate+offer+n0+n1;deliver+offer+n0+n1+2;crash+n2");
}

TEST(ScenarioSteps, MayBeNoneAndStillMakeARunByHand) {
  const Result<ScenarioFile, std::string> read = read_scenario(scenario_with_steps(kPaxosByHand, "[]"));
  ASSERT_TRUE(read) << read.error();
  EXPECT_EQ(read_scenario(scenario_json(*read)).value().steps, std::vector<store::Step>());
}

TEST(ScenarioSteps, HaveThreeClientsOrAsManyAsTheyName) {
  const auto clients = [](const std::string& steps) {
    return read_scenario(scenario_with_steps(kPaxosByHand, steps)).value().config.workload.sessions;
  };
  EXPECT_EQ(clients(R"(["read c0 n0"])"), 3U);
  EXPECT_EQ(clients(R"(["read c4 n0"])"), 5U);
  EXPECT_EQ(fault_of_steps(R"("protocol": "paxos", "clients": 2)", R"(["read c2 n0"])"),
            R"(steps[0] is "read c2 n0", but there is no c2; the last client is c1)");
}

TEST(ScenarioSteps, ThatAreImpossibleAreNamedWithTheReason) {
  EXPECT_EQ(fault_of_steps(kPaxosByHand, R"(["propose c0 n0 1", "drop prepare n0 n1", "deliver prepare n0 n1"])"),
            R"(steps[2] is "deliver prepare n0 n1", but no "prepare" message from n0 to n1 is in flight; )"
            "messages in flight: prepare n0 n2");
}

TEST(ScenarioSteps, UseOnlyTheKeysOfTheirProtocol) {
  EXPECT_EQ(fault_of_steps(R"("protocol": "causal")", R"(["write c0 n0 7 k1", "read c0 n0 k0", "read c0 n0 k2"])"),
            R"(steps[2] is "read c0 n0 k2", but there is no k2; the last key is k1)");
  EXPECT_EQ(fault_of_steps(kPaxosByHand, R"(["read c0 n0 k1"])"), R"(steps[0] is "read c0 n0 k1", but there is no k1; the last key is k0)");
}

TEST(ScenarioSteps, KeepOnlyStickyCausalClientsAtOneNode) {
  const std::string moves = R"(["write c0 n0 7", "read c0 n1"])";
  EXPECT_EQ(fault_of_steps(R"("protocol": "causal")", moves),
            R"(steps[1] is "read c0 n1", but c0 stays at n0; set "reads" to "any" to let clients move)");
  EXPECT_EQ(fault_of_steps(R"("protocol": "causal", "reads": "any")", moves), "no fault");
  EXPECT_EQ(fault_of_steps(R"("protocol": "async-primary-backup", "reads": "sticky")", moves), "no fault");
}

TEST(ScenarioSteps, ThatAreNoStepsGetTheForms) {
  const std::string forms = "; expected a step such as " + std::string(store::kStepForms);
  EXPECT_EQ(fault_of_steps(kPaxosByHand, R"(["crash n0", "explode n1"])"), R"(steps[1] is "explode n1")" + forms);
  EXPECT_EQ(fault_of_steps(kPaxosByHand, "[7]"), "steps[0] is 7" + forms);
  EXPECT_EQ(fault_of_steps(kPaxosByHand, R"("wait")"), R"(steps is "wait"; expected an array of steps, such as "read c0 n0")");
}

TEST(ScenarioSteps, ExcludeWhatBelongsToTimedRuns) {
  for (const std::string member : {"plan", "schedule"}) {
    EXPECT_EQ(fault_of_steps(kPaxosByHand, "[]", ", \"" + member + "\": []"),
              "\"steps\" and \"" + member + "\" cannot be used together, because the steps define the whole run");
  }
  for (const std::string name : {"ops", "seed", "keys", "retry"}) {
    const std::string fault = fault_of_steps(R"("protocol": "paxos", ")" + name + "\": 1", "[]");
    EXPECT_TRUE(fault.starts_with("settings." + name +
                                  " cannot be used with \"steps\"; a scenario with steps accepts only the settings protocol, nodes, "))
        << fault;
  }
}

TEST(ScenarioSteps, NeedASmallRunOfAProtocolThatRunsByHand) {
  EXPECT_TRUE(fault_of_steps(R"("protocol": "multi-paxos")", "[]").starts_with("settings: multi-paxos cannot run step by step"));
  EXPECT_EQ(fault_of_steps(R"("protocol": "paxos", "nodes": 8)", "[]"),
            "settings: a step-by-step run supports at most 7 nodes, but this run has 8");
  EXPECT_EQ(read_scenario_of_servers(R"({"steps": []})", RuntimeKind::sim).error(),
            "\"steps\" applies only to the included store, and cannot be used with --server or --system");
}

}  // namespace
}  // namespace clio
