// lin-kv with models that are weaker than linearizability: its clients and its verdicts.
#include "src/testing/maelstrom/claims.hpp"

#include <gtest/gtest.h>

#include <map>
#include <set>

#include "src/testing/maelstrom/scenario_file.hpp"
#include "tests/testing/maelstrom/fake_cluster.hpp"
#include "tests/testing/maelstrom/planned.hpp"
#include "tests/testing/maelstrom/written_run.hpp"

namespace clio::maelstrom {
namespace {

maelstrom::Test test_claiming(std::vector<std::string> models) {
  maelstrom::Test test = fake::test_of(Workload::lin_kv, 3, 100, 3 * kSecond);
  test.concurrency = 4;
  test.consistency_models = std::move(models);
  return test;
}

std::size_t most_nodes_of_a_client(const fake::Cluster& cluster) {
  std::map<Address, std::set<std::size_t>> nodes;
  std::size_t most = 0;
  for (const fake::Request& request : cluster.requests) {
    nodes[request.client].insert(request.node);
    most = std::max(most, nodes[request.client].size());
  }
  return most;
}

TEST(MaelstromClaims, ChooseTheClients) {
  for (const char* model : {"strict-serializable", "read-committed", "linearizable"})
    EXPECT_EQ(clients_of(test_claiming({"sequential", model})), Clients::as_in_maelstrom) << model;
  for (const char* model : {"sequential", "cache", "pram", "causal", "causal-convergent", "weak-causal"})
    EXPECT_EQ(clients_of(test_claiming({"read-your-writes", model})), Clients::sticky) << model;
  EXPECT_EQ(clients_of(test_claiming({"monotonic-reads", "eventual"})), Clients::moving);
}

TEST(MaelstromClaims, AreAcceptedOnlyByLinKv) {
  EXPECT_EQ(models_refusal({"sequential", "regular", "serializable"}, Workload::lin_kv), std::nullopt);
  EXPECT_TRUE(has_part(models_refusal({"sequental"}, Workload::lin_kv).value_or(""), "did you mean sequential?"));
  EXPECT_TRUE(has_part(models_refusal({"causal"}, Workload::broadcast).value_or(""), "only the lin-kv workload accepts it"));
}

TEST(MaelstromClaims, StickyClientsWriteUniqueValuesAndKeepTheirNodeAfterATimeout) {
  fake::Cluster cluster(test_claiming({"sequential"}));
  ASSERT_EQ(Workers::refusal(cluster.test), std::nullopt);
  cluster.misbehave = [&](const fake::Request&) { return cluster.requests.size() % 41 == 0; };
  ASSERT_TRUE(cluster.run());
  EXPECT_FALSE(cluster.events("info").empty());
  EXPECT_EQ(most_nodes_of_a_client(cluster), 1U);
  std::set<std::string> types, written;
  for (const fake::Request& request : cluster.requests) {
    types.insert(request.type);
    if (request.type == "read") continue;
    EXPECT_TRUE(written.insert(request.field("key") + "=" + request.field(request.type == "cas" ? "to" : "value")).second) << request.body;
  }
  EXPECT_EQ(types.size(), 3U);
  EXPECT_EQ(analyze(cluster.test, {.history = cluster.workers->history()}, Depth::findings).validity, Validity::valid);
}

TEST(MaelstromClaims, MovingClientsKeepTheirNamesAndAreReplayed) {
  fake::Cluster cluster(test_claiming({"read-your-writes", "eventual"}));
  ASSERT_TRUE(cluster.run());
  EXPECT_EQ(most_nodes_of_a_client(cluster), 3U);
  EXPECT_EQ(cluster.workers->history().find(":f :cas"), std::string::npos);
  EXPECT_EQ(analyze(cluster.test, {.history = cluster.workers->history()}, Depth::findings).validity, Validity::valid);

  Scenario scenario = scenario_of(cluster.test, cluster.test.time_limit, {});
  for (const run::Invoked& one : cluster.workers->invoked()) scenario.plan->push_back(one.call);
  maelstrom::Test replay = cluster.test;
  replay.scenario = read_scenario(scenario_text(scenario, replay), replay).value();
  fake::Cluster again(replay);
  ASSERT_TRUE(again.run());
  EXPECT_EQ(again.workers->history(), cluster.workers->history());
}

TEST(MaelstromClaims, OnlyTheWriterMustSeeAWrite) {
  const auto missed_by = [](int reader, const std::vector<std::string>& models) {
    WrittenRun run(Workload::lin_kv);
    run.test.consistency_models = models;
    return run.ok(0, "write", "[0 1]").ok(0, "write", "[0 2]").ok(reader, "read", "[0 nil]", "[0 1]").verdict();
  };
  EXPECT_EQ(missed_by(1, {"linearizable"}), "linearizable");
  EXPECT_EQ(missed_by(1, {"sequential"}), "valid");
  EXPECT_EQ(missed_by(0, {"sequential"}), "sequential");
  EXPECT_EQ(missed_by(0, {"causal", "sequential"}), "causal");
  EXPECT_EQ(missed_by(0, {"none"}), "valid");
}

TEST(MaelstromClaims, AWriteThatTimedOutMayTakeEffectAfterLaterWritesOfItsWorker) {
  WrittenRun run(Workload::lin_kv, "sequential");
  run.time_out(0, "write", "[0 1]").ok(4, "write", "[0 2]").ok(4, "read", "[0 nil]", "[0 1]");
  EXPECT_EQ(run.verdict(), "valid");
}

TEST(MaelstromClaims, AFailedCasIsCheckedButNeedNotSucceed) {
  const auto cas_by = [](int process) {
    WrittenRun run(Workload::lin_kv, "sequential");
    return run.ok(0, "write", "[0 1]").ok(0, "read", "[0 nil]", "[0 1]").fail(process, "cas", "[0 [1 2]]", "key-does-not-exist").verdict();
  };
  EXPECT_EQ(cas_by(1), "valid");
  EXPECT_EQ(cas_by(0), "sequential");
}

}  // namespace
}  // namespace clio::maelstrom
