// Users' `known` entries quote Clio's own sentences, and must keep matching when a sentence is reworded. These texts are from version
// 0.6.0.
#include <filesystem>
#include <fstream>
#include <string>

#include "src/testing/gate/known_match.hpp"
#include "src/testing/gate/released_wording.hpp"
#include "tests/support/paths.hpp"
#include "tests/testing/gate/gate_of_servers.hpp"

namespace clio::gate {
namespace {

class ReleasedEntries : public GateOfServers {
 protected:
  ReleasedEntries() {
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

TEST_F(ReleasedEntries, MatchUnreadableKeys) {
  set_flaws("hangs");
  EXPECT_TRUE(matches("/keys stay unreadable/")) << said();
  EXPECT_TRUE(matches("the servers did not recover: k1 could not be read for 2000 ms after the faults had healed")) << said();
  EXPECT_FALSE(matches("no update succeeded")) << said();
}

TEST_F(ReleasedEntries, MatchFailingUpdates) {
  set_flaws("read-only");
  EXPECT_TRUE(matches("/no update succeeds/")) << said();
  EXPECT_TRUE(matches("the servers did not recover: no update succeeded for 2000 ms after the faults had healed")) << said();
  EXPECT_TRUE(matches("(the last one: write k")) << said();
  EXPECT_TRUE(matches("(the last attempted update: write k")) << "today's wording of the same sentence";
}

TEST_F(ReleasedEntries, MatchAHangForWhichTheGateNowSuggestsItsStep) {
  set_flaws("");
  subject()["server"] = "mkdir {folder}/started || exec sleep 1000; " + subject()["server"].get<std::string>();
  gate();
  EXPECT_NE(said().find(R"("log": "step: not-listening")"), std::string::npos) << said();
  EXPECT_TRUE(matches("step: not-listening")) << said();
  EXPECT_FALSE(matches("step: ready-fails")) << said();
  EXPECT_TRUE(matches("/^the servers are not ready after # ms: # does not listen on its port #$/")) << said();
}

TEST_F(ReleasedEntries, MatchAHangOfTheIncludedStore) {
  config_["workloads"]["w"] = {{"liveness", "1us"}, {"duration", "300ms"}, {"deadline", "12ms"}};
  config_["faults"]["f"] = "delay_mean=3000";
  subject() = {{"name", "store"}, {"protocol", "primary-backup"}, {"keeps", {"linearizable"}}, {"available", true}};
  EXPECT_TRUE(matches("/^not available again: session # got no answer/")) << said();
}

TEST_F(ReleasedEntries, MatchAnExit) {
  set_flaws("exits");
  EXPECT_TRUE(matches("/^exited with status 1: cannot write #$/")) << said();
}

TEST(ReleasedEntriesOfExits, MatchAlthoughTheyLackTheCause) {
  const Symptom symptom{.finding = {.grade = Grade::server_exited,
                                    .ending = run::Ending{.number = 1},
                                    .fatal_line = "throw error; ... Error: failed ... caused by: Error: ENOENT",
                                    .released_line = "Error: failed"}};
  const auto matches = [&](const std::string& reason) {
    return looks_like({.log = "/^exited with status 1, reason: throw error; ... " + reason + "$/"}, symptom);
  };
  EXPECT_TRUE(matches("Error: failed")) << "the entry that 0.7.0 printed";
  EXPECT_TRUE(matches("Error: failed ... caused by: Error: ENOENT"));
  EXPECT_FALSE(matches("Error: failed ... caused by: Error: EIO"));
}

TEST_F(ReleasedEntries, MatchAFailedFinalCheck) {
  set_flaws("");
  subject()["finally"] = {{"never", "echo no; false"}};
  EXPECT_TRUE(matches("/^finally: never: /")) << said();
}

/// Returns the product's source code without the table itself. String literals that continue on the next line are joined.
std::string product_sources() {
  std::string all;
  for (const char* part : {"/src", "/adapters"}) {
    for (const std::filesystem::path& file : std::filesystem::recursive_directory_iterator(clio::test::source_dir() + part)) {
      if (!file.string().ends_with("pp") || file.filename() == "released_wording.cpp") continue;
      std::ifstream lines(file);
      for (std::string line; std::getline(lines >> std::ws, line);) {
        const bool continues = line.starts_with('"') && all.ends_with('"');
        if (continues) all.pop_back();
        all += line.substr(continues ? 1 : 0);
      }
    }
  }
  std::erase(all, '\\');
  return all;
}

TEST(ReleasedWording, ListsPhrasesThatTheProgramStillUses) {
  const std::string sources = product_sources();
  ASSERT_EQ(rewordings().size(), 55U) << "the table is frozen; keep the wording of the finding instead";
  for (const Rewording& one : rewordings())
    EXPECT_NE(sources.find(one.today), std::string::npos) << "users' entries may quote this phrase, so restore it: " << one.today;
}

}  // namespace
}  // namespace clio::gate
