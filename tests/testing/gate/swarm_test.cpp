// Swarms in a gate.
#include <set>

#include "src/store/catalogue/catalogue.hpp"
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

Result<Config, std::string> gate_with_subject(const std::string& members, const std::string& faults = "swarm") {
  return read_config(R"({"clio_gate": 1, "faults": {"f": ")" + faults + R"("}, "subjects": [{"name": "s", )" + members + "}]}");
}

TEST(SwarmInConfiguration, DrawsFromLists) {
  const Config config =
      gate_with_subject(R"("server": "s", "client": "c", "keeps": ["causal"], "nodes": [3, 5], "object": ["register", "list"],
                           "settings": {"clients": [1, 20], "keys": 7})")
          .value();
  std::set<std::tuple<std::size_t, std::string, std::size_t>> seen;
  for (std::uint64_t seed = 1; seed <= 800; ++seed) {
    const run::Scenario profile = config.cases.at(0).runs->draw(seed);
    seen.emplace(profile.nodes, profile.workload.object, profile.workload.sessions);
    EXPECT_EQ(profile.workload.keys, 7U);
    EXPECT_EQ(profile.workload.cas, 0) << "causal cannot judge it";
  }
  EXPECT_EQ(seen.size(), 8U);
}

TEST(SwarmInConfiguration, ChecksEveryValueOfAList) {
  const std::string server = R"("server": "s", "client": "c", "keeps": ["causal"], )";
  EXPECT_EQ(gate_with_subject(server + R"("nodes": [3, 0])").error(), "subjects[0].nodes is 0; expected a number from 1 to 63");
  EXPECT_EQ(gate_with_subject(server + R"("nodes": [])").error(), "subjects[0].nodes is []; expected at least one value");
  EXPECT_TRUE(gate_with_subject(server + R"("object": ["list", "my.lua"])")
                  .error()
                  .ends_with("a list cannot contain a script, so use a separate subject for the script"));
  EXPECT_FALSE(gate_with_subject(server + R"("settings": {"transactions": [1, 4]})"));
  const Config filled =
      gate_with_subject(server + R"("settings": {"duration": "20s", "clients": 1, "think": ["2s", "10ms"]})", "all").value();
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const run::Workload workload = filled.cases.at(0).runs->draw(seed).workload;
    EXPECT_EQ(static_cast<run::Time>(workload.operations) * workload.think, 20 * run::kSecond);
  }
  const std::string quorums = R"("protocol": "quorum", "nodes": [3, 5], "settings": {"read-quorum": 2, "write-quorum": 2})";
  EXPECT_TRUE(
      gate_with_subject(quorums).error().ends_with("the protocol's guarantees depend on the value; use a separate subject for each value"));
}

/// A gate of the included store's protocols under a plain swarm.
class SwarmOfStore : public GateOfServers {
 protected:
  SwarmOfStore() { config_ = {{"clio_gate", 1}, {"faults", {{"f", "swarm"}}}, {"limits", {{"shrink", 1}}}, {"keep", {{"sampled", 0}}}}; }
  /// The settings say what the store is, and nothing of its workload or faults.
  nlohmann::json& add(const store::Entry& protocol, store::Reads reads, const std::string& name) {
    nlohmann::json settings{{"reads", name_of(reads)}};
    if (protocol.id == "paxos") settings["cas-ratio"] = 1;  // it takes only proposals
    if (protocol.id == "async-primary-backup") settings["wait-for"] = 2;
    if (name == "ignores-time-to-live") settings["when"] = "pull";
    return config_["subjects"].emplace_back(
        nlohmann::json{{"name", std::string(protocol.id) + " " + name}, {"protocol", protocol.id}, {"settings", settings}});
  }
};

TEST_F(SwarmOfStore, CatchesEveryDeliberateBug) {
  for (const store::Entry* protocol : store::protocols()) {
    for (const store::Mutant& mutant : protocol->mutants) {
      nlohmann::json& one = add(*protocol, mutant.reads, std::string(mutant.name));
      one["settings"]["mutant"] = mutant.name;
      one.update({{"canary", true}, {"caught", {mutant.breaks}}});
    }
  }
  config_["seeds"]["count"] = 2000;
  EXPECT_EQ(gate(), 0) << said();
  EXPECT_EQ(result().cases.size(), 36U);
}

TEST_F(SwarmOfStore, NamesTheKindsThatNoSeedHasDrawn) {
  add(*store::protocol_named("primary-backup"), store::Reads::primary, "as it is");
  config_["seeds"]["count"] = 1;
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_NE(text_of(latest() / "result.json").find("no-fault-met"), std::string::npos) << said();
}

TEST_F(SwarmOfStore, BreaksNoPromise) {
  for (const store::Entry* protocol : store::protocols()) add(*protocol, protocol->reads.front(), "as it is");
  for (const char* protocol : {"multi-paxos", "primary-backup"})
    add(*store::protocol_named(protocol), store::protocol_named(protocol)->reads.front(), "small")["nodes"] = {1, 2};
  config_["seeds"]["count"] = 40;
  EXPECT_EQ(gate(), 0) << said();
}

// The tiny store takes one recv for one message, so these leave split out.
TEST_F(GateOfServers, FindsAMissingSyncWithAPlainSwarm) {
  set_flaws("no-fsync");
  config_.erase("workloads");
  config_.update({{"seeds", {{"count", 30}}}, {"stop", "first"}, {"faults", {{"f", "swarm,-split"}}}});
  ASSERT_EQ(gate(), 1) << said();
  EXPECT_LE(failure().operations_after, 4U) << said();
  EXPECT_LE(failure().needed_faults.size(), 3U) << said();
  const std::string smallest = text_of(latest() / failure().folder / "smallest.json");
  EXPECT_EQ(smallest.find("swarm"), std::string::npos) << smallest;
  EXPECT_EQ(shell(failure().command), 1) << said();
}

TEST_F(GateOfServers, PassesACorrectStoreUnderASwarmAsRecordRunsIt) {
  set_flaws("");
  config_.update({{"seeds", {{"count", 6}}}, {"run_twice", 1}, {"keep", {{"sampled", 1}}}, {"faults", {{"f", "swarm,-split"}}}});
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_FALSE(result().cases.at(0).coverage.operations.contains("cas")) << "the client takes a cas for a write";
  const std::string commands = "--server " + shell_quoted(subject()["server"].get<std::string>()) + " --client " +
                               shell_quoted(subject()["client"].get<std::string>());
  EXPECT_EQ(shell("\"$clio\" record " + commands +
                  " --nodes 1 --ops 20 --clients 1 --keys 2 --think 200ms --faults swarm,-split -o run.jsonl && " +
                  "cmp run.jsonl clio-gate/latest/runs/*/seed-1/history.jsonl"),
            0)
      << said();
}

}  // namespace
}  // namespace clio::gate
