// The file is CBOR, because paths and commands need not be UTF-8. Settings go through their table, so a new one needs no line here.
//
// Tested by tests/simulator/servers/description_test.cpp and snapshots_test.cpp.
#include "src/testing/record/order.hpp"

#include <fstream>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "src/support/text/usage_error.hpp"
#include "src/testing/record/description_rules.hpp"

namespace clio::run {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(FewerRounds, world_seed, rounds)
}  // namespace clio::run

namespace clio::compose {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Request, files, without, once, roles)
}  // namespace clio::compose

namespace clio {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StartOptions, first_id, in_order, own_directory)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ServersToRun, system, at, login, server, server_file, client, api, first_server, start, choose, leader,
                                   path, finally, compose, images, translation, image_ids)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(LogRules, agree, never_falls)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RecordOutputs, history, trace, tested, pcap, folder, record)

namespace {

nlohmann::json json_of_test(const TestDescription& test) {
  nlohmann::json json{{"runtime", test.runtime}, {"fail_on", test.expect.fail_on}, {"rules", test.expect.rules}};
  if (test.scenario.fewer_rounds) json["fewer_rounds"] = *test.scenario.fewer_rounds;
  if (const auto* const servers = std::get_if<ServersToRun>(&test.what)) {
    json["servers"] = *servers;
    if (servers->key_prefix) json["key_prefix"] = *servers->key_prefix;
  }
  for (const Setting& setting : settings()) {
    const std::string value = test.is(setting.kinds) ? value_of(test, setting) : "";
    if (!value.empty()) json["settings"][std::string(setting.name)] = value;
  }
  return json;
}

TestDescription test_in_json(const nlohmann::json& json) {
  TestDescription test{.runtime = json.at("runtime")};
  if (json.contains("servers")) {
    ServersToRun servers = json["servers"];
    if (json.contains("key_prefix")) servers.key_prefix = json["key_prefix"].get<std::string>();
    test = description_of(std::move(servers), test.runtime);
  }
  if (json.contains("fewer_rounds")) test.scenario.fewer_rounds = json["fewer_rounds"].get<run::FewerRounds>();
  json.at("fail_on").get_to(test.expect.fail_on);
  json.at("rules").get_to(test.expect.rules);
  for (const Setting& setting : settings()) {
    const std::string name(setting.name), value = json.at("settings").value(name, "");
    // The server file may have changed since its faults were read.
    if (const std::optional<WrongValue> wrong = value.empty() ? std::nullopt : set_setting(test, setting, value))
      throw UsageError(name + ": " + (wrong->why.empty() ? "expected " + wrong->expected : wrong->why));
  }
  return test;
}

}  // namespace

void Order::write(const std::filesystem::path& file) const {
  const nlohmann::json json{{"test", json_of_test(test)},  {"scenario_file", scenario_file},
                            {"outputs", outputs},          {"stops_at_exit", stops_at_exit},
                            {"goes_on", goes_on},          {"moments", moments},
                            {"skips_checks", skips_checks}};
  std::ofstream out(file, std::ios::binary);
  nlohmann::json::to_cbor(json, out);
  if (!out.flush()) throw std::runtime_error(file.string() + " cannot be written");
}

Order Order::read(const std::filesystem::path& file) try {
  const nlohmann::json json = nlohmann::json::from_cbor(std::ifstream(file, std::ios::binary));
  return {.test = test_in_json(json.at("test")),
          .scenario_file = json.at("scenario_file"),
          .outputs = json.at("outputs"),
          .stops_at_exit = json.at("stops_at_exit"),
          .skips_checks = json.at("skips_checks"),
          .goes_on = json.at("goes_on"),
          .moments = json.at("moments")};
} catch (const nlohmann::json::exception&) {
  throw UsageError(file.string() +
                   " is not a valid --order file; this option is internal, and the same version of Clio must have written the file");
}

}  // namespace clio
