// `known` entries that quote Clio's own sentences, as gates once suggested them.
#include <string>

#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class QuotedEntries : public GateOfServers {
 protected:
  QuotedEntries() {
    config_["limits"] = {{"shrink", 1}};
    config_["workloads"]["w"]["liveness"] = "2s";
    config_["faults"]["f"] = "crash,crash_every=1s,crash_for=100ms";
  }

  /// True if an entry with this `log` matches a failure of the gate's only run.
  bool matches(const std::string& log) {
    subject()["known"] = {{{"name", "released"}, {"log", log}}};
    gate();
    const std::vector<KnownRuns> known = result().cases.at(0).known;
    return known.size() == 1 && known.front().runs == 1;
  }
};

TEST_F(QuotedEntries, MatchUnreadableKeys) {
  set_flaws("hangs");
  EXPECT_TRUE(matches("/keys stay unreadable/")) << said();
  EXPECT_TRUE(matches("the servers did not recover: k1 could not be read for 2000 ms after the faults had healed")) << said();
  EXPECT_FALSE(matches("no update succeeded")) << said();
}

TEST_F(QuotedEntries, MatchFailingUpdates) {
  set_flaws("read-only");
  EXPECT_TRUE(matches("/no update succeeds/")) << said();
  EXPECT_TRUE(matches("the servers did not recover: no update succeeded for 2000 ms after the faults had healed")) << said();
  EXPECT_TRUE(matches("(the last attempted update: write k")) << said();
}

TEST_F(QuotedEntries, InAnOutdatedWordingLoadAndGetASuggestion) {
  set_flaws("hangs");
  EXPECT_FALSE(matches("(the last one: read k"));
  EXPECT_TRUE(has_said("the known failure \"released\" matched no run")) << said();
  EXPECT_TRUE(has_said("replace the entry with the one that summary.md suggests")) << said();
  EXPECT_EQ(failure().entries.size(), 1U) << said();
}

TEST_F(QuotedEntries, MatchAHangForWhichTheGateNowSuggestsItsStep) {
  set_flaws("");
  subject()["server"] = "mkdir {folder}/started || exec sleep 1000; " + subject()["server"].get<std::string>();
  gate();
  EXPECT_TRUE(has_advised(R"("log": "step: not-listening")")) << summary();
  EXPECT_TRUE(matches("step: not-listening")) << said();
  EXPECT_FALSE(matches("step: ready-fails")) << said();
  EXPECT_TRUE(matches("/^the servers are not ready after # ms: # does not listen on its port #$/")) << said();
}

TEST_F(QuotedEntries, MatchAHangOfTheIncludedStore) {
  config_["workloads"]["w"] = {{"liveness", "1us"}, {"duration", "300ms"}, {"deadline", "12ms"}};
  config_["faults"]["f"] = "delay_mean=3000";
  subject() = {{"name", "store"}, {"protocol", "primary-backup"}, {"keeps", {"linearizable"}}, {"available", true}};
  EXPECT_TRUE(matches("/the store did not recover: session # got no answer/")) << said();
}

TEST_F(QuotedEntries, MatchAnExit) {
  set_flaws("exits");
  EXPECT_TRUE(matches("/^exited with status 1: cannot write #$/")) << said();
}

TEST_F(QuotedEntries, MatchAFailedFinalCheck) {
  set_flaws("");
  subject()["finally"] = {{"never", "echo no; false"}};
  EXPECT_TRUE(matches("/^finally: never: /")) << said();
}

}  // namespace
}  // namespace clio::gate
