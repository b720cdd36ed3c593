// A canary that names its mechanism is caught only by that.
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class Mechanism : public GateOfServers {
 protected:
  /// The store loses writes: `forgets` in any crash, `no-fsync` in a power failure.
  void make_canary(const std::string& flaw, const nlohmann::json& mechanism) {
    set_flaws(flaw);
    config_.update({{"seeds", {{"count", 3}}}, {"faults", {{"f", kCrashes}}}});
    subject().update({{"keeps", nlohmann::json::array()}, {"canary", true}, {"caught", {"linearizable"}}, {"advice", "Sync the log."}});
    subject().update(mechanism);
  }
  bool has_advice() { return result_json(result()).contains("Sync the log."); }
};

TEST_F(Mechanism, IsAnAnomaly) {
  make_canary("forgets", {{"caught_as", {"write skew"}}});
  config_["stop"] = "first";
  EXPECT_EQ(gate(), 1) << said();
  EXPECT_EQ(result().cases.at(0).runs, 3U) << "it goes on after a violation of another kind";
  EXPECT_EQ(failure().grade, Grade::violated);
  EXPECT_TRUE(has_said("the required failure (as write skew) never occurred")) << said();
  EXPECT_FALSE(has_advice());

  subject()["caught_as"] = {"write skew", "lost write"};
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_EQ(result().cases.at(0).failures.back().anomaly, "lost-write") << "shrinking keeps it";
  EXPECT_TRUE(has_advice());
}

TEST_F(Mechanism, IsAFaultThatTheSmallestRunNeeds) {
  make_canary("forgets", {{"caught_by", {"power failure"}}});
  EXPECT_EQ(gate(), 1) << said();
  EXPECT_EQ(result().cases.at(0).bugs.at(0).reason, "linearizable is violated, even without the fault \"power failure\"");
  EXPECT_FALSE(has_advice());
  EXPECT_EQ(gate("--recheck clio-gate/latest"), 1) << said();

  make_canary("no-fsync", {{"caught_by", {"crash", "power failure"}}});
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_TRUE(has_advice());
  EXPECT_EQ(gate("--recheck clio-gate/latest"), 0) << said();
  ASSERT_EQ(gate("gate.json --shard 1/1 --out shards"), 0) << said();
  EXPECT_EQ(gate("--merge shards"), 0) << said();
  EXPECT_TRUE(has_advice());
}

TEST_F(Mechanism, KeepsTheCatchingRunAlthoughNoneOfItsWritesSucceeded) {
  root_.write("a project/1.jsonl", R"({"process":0,"op":"write","key":"x","value":1,"call":0,"return":1}
{"process":1,"op":"read","key":"x","value":1,"call":2,"return":3}
)");
  root_.write("a project/2.jsonl", R"({"process":0,"op":"write","key":"x","value":1,"call":0,"return":null}
{"process":1,"op":"read","key":"x","value":1,"call":2,"return":3}
{"process":1,"op":"read","key":"x","value":null,"call":4,"return":5}
)");
  config_ = nlohmann::json::parse(R"({"clio_gate": 1, "seeds": {"count": 2}, "subjects": [
      {"name": "s", "command": "cp {seed}.jsonl {out}", "canary": true, "caught": ["linearizable"]}]})");
  ASSERT_EQ(gate(), 0) << said();
  EXPECT_EQ(failure().seed, 2U);
}

TEST(MechanismOfACanary, IsRefusedWhereItCannotHold) {
  for (const auto& [members, message] : {
           std::pair{R"("canary": true, "caught": ["causal"], "caught_as": ["lost"])", "expected one of thin-air read, "},
           {R"("canary": true, "caught": ["causal"], "caught_by": ["rain"])", "caught_by is \"rain\"; expected one of "},
           {R"("caught": ["causal"], "caught_as": ["lost write"])", "only for a canary"},
           {R"("canary": true, "caught": ["causal", "regular"], "caught_as": ["lost write"])", "exactly one model"},
           {R"("canary": true, "caught": ["causal"], "caught_by": ["crash"], "runtime": "tcp")", "works only with a simulated subject"},
       }) {
    const Result<Config, std::string> config =
        read_config(R"({"clio_gate": 1, "subjects": [{"name": "s", "server": "s", "client": "c", )" + std::string(members) + "}]}");
    ASSERT_FALSE(config) << members;
    EXPECT_NE(config.error().find(message), std::string::npos) << config.error();
  }
}

}  // namespace
}  // namespace clio::gate
