// The lecture's scenarios as stories.

#include "src/apps/playground/story.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "adapters/formats/native/native.hpp"
#include "src/testing/record/expectations.hpp"
#include "src/testing/record/history_of_run.hpp"
#include "tests/apps/playground/asking.hpp"
#include "tests/support/paths.hpp"

namespace clio::test {
namespace {

using nlohmann::json;

std::filesystem::path lecture_scenarios() { return std::filesystem::path(source_dir()) / "histories/lecture/scenarios"; }
json lecture_scenario(const std::string& name) { return json::parse(std::ifstream(lecture_scenarios() / (name + ".json"))); }

std::set<std::string> lecture_scenario_names() {
  std::set<std::string> names;
  for (const auto& file : std::filesystem::directory_iterator(lecture_scenarios())) names.insert(file.path().stem().string());
  return names;
}

/// The answer at the first moment whose sentence has this part.
json moment_with(const std::string& name, const std::string& part) {
  const json scenario = lecture_scenario(name);
  const std::vector<std::string> story = store_answer({{"scenario", scenario}}).at("story");
  for (std::size_t i = 0; i < story.size(); ++i) {
    if (story[i].contains(part)) return store_answer({{"scenario", scenario}, {"position", i + 1}});
  }
  ADD_FAILURE() << "no moment has " << part;
  return json::object();
}

class LectureStory : public testing::TestWithParam<std::string> {
 protected:
  const json file_ = lecture_scenario(GetParam());
  const ScenarioFile scenario_ = read_scenario(file_.dump()).value();
};

TEST_P(LectureStory, EndsWithTheHistoryOfTheSimulator) {
  store::RunConfig config = scenario_.config;
  config.stop_when_broken = false;
  Header header = header_of(config);
  header.about = scenario_.about;
  add_expectations(header, scenario_);
  std::ostringstream native;
  ASSERT_TRUE(write_native(history_of(store::simulate(config), config, header, "c"), native).empty());
  json end = store_answer({{"scenario", file_}});
  EXPECT_EQ(end["history"], native.str());
  EXPECT_EQ(end["byHand"], false);
  EXPECT_EQ(end.contains("stuck"), !scenario_.available);
  EXPECT_EQ(end.contains("broken"), !scenario_.invariants);
  EXPECT_TRUE(end["page"].contains("trace"));
  EXPECT_GE(end["length"], 5);
  EXPECT_LE(end["length"], 200);
}

TEST_P(LectureStory, ChangesOneNodeAMomentAndNeverShowsTheFuture) {
  const StoreStory story(scenario_.config);
  Scene before = story.scene(0);
  EXPECT_TRUE(before.run.operations.empty());
  for (std::size_t position = 1; position <= story.length(); ++position) {
    Scene now = story.scene(position);
    const std::string& sentence = now.story[position - 1];
    SCOPED_TRACE(sentence);
    std::size_t changed = 0;
    for (std::size_t i = 0; i < now.nodes.size(); ++i) {
      EXPECT_EQ(now.nodes[i].facts_before, before.nodes[i].facts);
      changed += now.nodes[i].facts == before.nodes[i].facts ? 0 : 1;
    }
    if (!sentence.starts_with("The playback skips")) {
      EXPECT_LE(changed, 1U);
      EXPECT_GE(now.messages.size() + 1, before.messages.size());
    }
    for (const store::Recorded& operation : now.run.operations) EXPECT_LE(std::max(operation.call, operation.response), now.run.ended);
    EXPECT_GE(now.run.operations.size(), before.run.operations.size());
    EXPECT_EQ(clio::history_of(now.run, scenario_.config, {}).size(), now.run.operations.size());
    before = std::move(now);
  }
}

INSTANTIATE_TEST_SUITE_P(All, LectureStory, testing::ValuesIn(lecture_scenario_names()), [](const auto& one) { return one.param; });

TEST(StoreStory, ShowsTheWriteThatIsStillInFlightWhenThePrimaryCrashes) {
  json crash = moment_with("async_failover", "n0 crashes.");
  EXPECT_EQ(crash["nodes"][0]["up"], false);
  EXPECT_EQ(crash["clients"][0]["last"], "wrote 1");
  EXPECT_EQ(crash["clients"][0]["steps"], json::object());
  ASSERT_EQ(crash["messages"].size(), 2U);
  EXPECT_EQ(crash["messages"][0]["name"], "replicate");
  EXPECT_EQ(crash["history"].get<std::string>().find("\"read\""), std::string::npos);
}

TEST(StoreStory, ShowsAnOperationThatWaitsAsUnknown) {
  json asked = moment_with("async_failover", "c0 asks n0 to write 1.");
  EXPECT_EQ(asked["clients"][0]["waits"], "write 1 at n0");
  EXPECT_NE(asked["history"].get<std::string>().find("\"return\":null"), std::string::npos);
}

TEST(StoreStory, TellsOfANewView) {
  EXPECT_FALSE(moment_with("async_failover", "The manager creates view 2.")["nodes"][3]["changed"].empty());
}

TEST(StoreStory, SaysWhyAndWhenAValueIsChosen) {
  EXPECT_EQ(moment_with("async_failover", "without waiting for n1, n2.")["messages"].size(), 2U);
  EXPECT_LT(moment_with("paxos_back_off", " is chosen.")["position"], moment_with("paxos_back_off", " decides ")["position"]);
  EXPECT_EQ(store_answer({{"scenario", lecture_scenario("paxos_not_live")}})["story"].dump().find(" is chosen."), std::string::npos);
}

TEST(StoreStory, ShowsTheWriteThatWaitsForItsCause) {
  EXPECT_EQ(moment_with("causal_checked", "n2 delays k1 = 2")["nodes"][2]["facts"][2],
            json::array({"delays", "k1 = 2 until it has applied the 1st write of n0"}));
}

TEST(StoreStory, SaysWhereItSkipsALongDuel) {
  EXPECT_GT(moment_with("paxos_not_live", "The playback skips")["position"], StoreStory::kMomentsInDetail);
}

TEST(StoreStory, RefusesARunThatIsTooLong) {
  json scenario = lecture_scenario("async_failover");
  scenario["plan"][2]["at"] = 3'000'000'000;
  scenario["settings"]["duration"] = 3'600'000'000;
  EXPECT_EQ(store_answer({{"scenario", scenario}})["problem"]["message"],
            "this run is too long for the page; use clio record --scenario FILE");
}

}  // namespace
}  // namespace clio::test
