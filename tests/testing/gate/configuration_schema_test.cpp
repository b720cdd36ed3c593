// docs/schema/gate.schema.json and the reader of configurations take the same files.

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "src/testing/gate/config/config.hpp"
#include "src/testing/record/description_rules.hpp"
#include "src/testing/record/settings.hpp"
#include "src/store/catalogue/catalogue.hpp"
#include "tests/analysis/report/json_schema.hpp"
#include "tests/support/paths.hpp"

namespace clio::gate {
namespace {

using Json = nlohmann::ordered_json;
namespace fs = std::filesystem;

const Json& configuration_schema() {
  static const Json document = Json::parse(std::ifstream(clio::test::source_dir() + "/docs/schema/gate.schema.json"));
  return document;
}

std::string configuration_wrong(const std::string& text) {
  const nlohmann::json document = configuration_schema();
  return clio::test::schema_violation(document, document, nlohmann::json::parse(text));
}

std::string contents(const fs::path& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

TEST(GateSchema, GivesEachKindOfSubjectTheMembersThatItTakes) {
  const std::pair<const char*, TestDescription> kinds[] = {{"protocol", {}},
                                                           {"server", description_of({.server = "s"}, RuntimeKind::sim)},
                                                           {"system", description_of({.system = "redis"}, RuntimeKind::sim)},
                                                           {"deployment", description_of({.system = "redis", .at = "host:1"}, std::nullopt)},
                                                           {"client", description_of({.client = "c"}, std::nullopt)},
                                                           {"command", {.what = HistoryCommand{}, .runtime = RuntimeKind::tcp}},
                                                           {"maelstrom", {.what = MaelstromProgram{}}}};
  std::vector<std::string> names{"nodes", "object", "faults"};
  for (const TestMember& member : test_members()) {
    if (member.of_subject && member.name != "format") names.emplace_back(member.name);  // a format is of no use to most who may have one
  }
  for (const auto& [kind, test] : kinds) {
    for (const std::string& name : names) EXPECT_EQ(configuration_schema()["$defs"][kind]["properties"].contains(name), takes(test, name)) << kind << " " << name;
  }
}

TEST(GateSchema, ListsTheModelsAndProtocolsThatThereAre) {
  std::vector<std::string> models, protocols;
  for (const Model* model : catalogue()) models.emplace_back(model->id);
  for (const store::Entry* entry : store::protocols()) protocols.emplace_back(entry->id);
  EXPECT_EQ(configuration_schema()["$defs"]["model"]["enum"].get<std::vector<std::string>>(), models);
  EXPECT_EQ(configuration_schema()["$defs"]["protocol"]["properties"]["protocol"]["oneOf"][0]["enum"].get<std::vector<std::string>>(), protocols);
}

/// Every configuration in the repository: the examples of the documents and those of this test.
std::vector<fs::path> configurations() {
  std::vector<fs::path> all;
  for (const char* folder : {"docs", "recipes", "tests/testing/gate/configurations", ".ci"}) {
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(fs::path(clio::test::source_dir()) / folder)) {
      if (entry.path().extension() != ".json") continue;
      const Json json = Json::parse(contents(entry.path()), nullptr, false);
      if (json.is_object() && json.contains("clio_gate")) all.push_back(entry.path());
    }
  }
  std::sort(all.begin(), all.end());
  return all;
}

TEST(GateSchema, FitsEveryConfigurationOfTheRepository) {
  const std::vector<fs::path> all = configurations();
  EXPECT_GE(all.size(), 2u);
  const fs::path before = fs::current_path();
  for (const fs::path& path : all) {
    const std::string text = contents(path);
    fs::current_path(path.parent_path());  // a gate names its script from there
    EXPECT_EQ(configuration_wrong(text), "") << path;
    const Result<Config, std::string> config = read_config(text);
    EXPECT_TRUE(config) << path << ": " << config.error();
  }
  fs::current_path(before);
}

TEST(GateSchema, TakesEverySettingThatTheReaderTakes) {
  for (const Setting& setting : settings()) {
    if (setting.name == "protocol" || setting.name.ends_with("seed") || setting.name == "faults" || setting.name == "mutant") continue;
    const std::string usual = setting.get(default_config(*store::protocol_named("primary-backup")));
    const Json value = Json::parse(usual, nullptr, false).is_number() ? Json::parse(usual) : Json(usual);
    Json json = Json::parse(R"({"clio_gate":1,"subjects":[{"name":"s","protocol":"primary-backup"}]})");
    json["subjects"][0]["settings"][std::string(setting.name)] = value;
    EXPECT_EQ(configuration_wrong(json.dump()), "") << json;
    const Result<Config, std::string> config = read_config(json.dump());
    EXPECT_TRUE(config) << json << config.error();
  }
}

struct BadSetting {
  const char* at;
  const char* value;
};
void PrintTo(const BadSetting& bad, std::ostream* out) { *out << bad.at << " = " << bad.value; }

class BadConfiguration : public testing::TestWithParam<BadSetting> {};

TEST_P(BadConfiguration, IsRefusedByTheSchemaAndByTheReader) {
  Json json = Json::parse(contents(clio::test::source_dir() + "/tests/testing/gate/configurations/everything.json"));
  json[Json::json_pointer(GetParam().at)] = Json::parse(GetParam().value);
  EXPECT_NE(configuration_wrong(json.dump()), "");
  EXPECT_FALSE(read_config(json.dump()));
}

INSTANTIATE_TEST_SUITE_P(Gate, BadConfiguration,
                         testing::Values(BadSetting{"/clio_gate", "2"}, BadSetting{"/unknown", "1"}, BadSetting{"/seeds/count", "0"}, BadSetting{"/seeds/seconds", "5"}, BadSetting{"/run_twice", "2"},
                                         BadSetting{"/keep/failing", "0"}, BadSetting{"/limits/timeout", "\"long\""}, BadSetting{"/stop", "\"soon\""}, BadSetting{"/workloads/mixed/speed", "1"},
                                         BadSetting{"/workloads/mixed/mutant", "\"x\""}, BadSetting{"/workloads/mixed/reads", "\"mine\""}, BadSetting{"/faults/all", "1"}, BadSetting{"/subjects", "[]"},
                                         BadSetting{"/subjects/0/protocol", "\"gossip\""}, BadSetting{"/subjects/0/command", "\"x {out}\""}, BadSetting{"/subjects/0/keeps", "[\"best\"]"},
                                         BadSetting{"/subjects/0/invariants", "\"bent\""}, BadSetting{"/subjects/0/workloads", "[]"}, BadSetting{"/subjects/0/settings/seed", "1"},
                                         BadSetting{"/subjects/3/settings", "{}"}, BadSetting{"/subjects/3/keeps", "\"promise\""}, BadSetting{"/subjects/3/canary", "1"}));

}  // namespace
}  // namespace clio::gate
