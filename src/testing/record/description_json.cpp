// Fields and settings go through their tables, so a new one needs no line here.
//
// Tested by tests/simulator/servers/description_test.cpp and tests/compatibility/replay_test.py.
#include "src/testing/record/description_json.hpp"

#include <nlohmann/json.hpp>

#include "src/support/text/usage_error.hpp"
#include "src/testing/record/fields.hpp"

namespace clio::run {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(FewerRounds, profile_seed, rounds)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Reading, format, columns, staleness, settled_after, version_order)
}  // namespace clio::run

namespace clio {
namespace {

template <class T>
nlohmann::json stored_value(const T* value) {
  return *value;
}
nlohmann::json stored_value(const std::optional<std::string>* text) { return text->value(); }

template <class T>
void read_stored(const nlohmann::json& json, T* value) {
  json.get_to(*value);
}
void read_stored(const nlohmann::json& json, std::optional<std::string>* text) { *text = json.get<std::string>(); }

TestDescription subject_in(const nlohmann::json& json, ServersToRun servers) {
  const RuntimeKind runtime = json.at("runtime") == "sim" ? RuntimeKind::sim : RuntimeKind::tcp;
  if (json.contains("command")) return {.what = HistoryCommand{json["command"]}, .runtime = runtime};
  if (json.contains("maelstrom")) return {.what = MaelstromProgram{json["maelstrom"]}, .runtime = runtime};
  if (json.at("settings").contains("protocol")) return {.runtime = runtime};
  servers.translation = json.value("translation", "");
  servers.image_ids = json.value("image_ids", servers.image_ids);
  return description_of(std::move(servers), runtime);
}

void read_stored_settings(const nlohmann::json& json, TestDescription& test) {
  for (const Setting& setting : settings()) {
    const std::string name(setting.name), value = json.value(name, "");
    // The server file may have changed since its faults were read.
    if (const std::optional<WrongValue> wrong = value.empty() ? std::nullopt : set_setting(test, setting, value))
      throw UsageError(name + ": " + (wrong->why.empty() ? "expected " + wrong->expected : wrong->why));
  }
  test.given.fixed.insert("duration");
}

}  // namespace

nlohmann::json description_json(const TestDescription& test) {
  nlohmann::json json{{"runtime", test.simulated() ? "sim" : "tcp"}, {"reading", test.reading}};
  json["limits"] = {
      {"timeout_ms", test.limits.timeout.count()}, {"memory_mib", test.limits.memory_mib}, {"run_ms", test.limits.run.count()}};
  if (const auto* const command = std::get_if<HistoryCommand>(&test.what)) json["command"] = command->line;
  if (const auto* const nodes = std::get_if<MaelstromProgram>(&test.what)) json["maelstrom"] = nodes->options;
  FieldValues values = field_values(test);
  for (const TestField& field : test_fields()) {
    if (field.arguments(values).empty()) continue;
    json[std::string(field.name)] = std::visit([](const auto* value) { return stored_value(value); }, field.place(values));
  }
  if (!values.servers.translation.empty()) json["translation"] = values.servers.translation;
  if (!values.servers.image_ids.empty()) json["image_ids"] = values.servers.image_ids;
  if (test.scenario.fewer_rounds) json["fewer_rounds"] = *test.scenario.fewer_rounds;
  for (const Setting& setting : settings()) {
    const std::string value = test.is(setting.kinds & (kProtocol | kWithClients)) ? value_of(test, setting) : "";
    if (!value.empty()) json["settings"][std::string(setting.name)] = value;
  }
  return json;
}

TestDescription description_in(const nlohmann::json& json) {
  FieldValues values;
  for (const TestField& field : test_fields()) {
    const auto stored = json.find(std::string(field.name));
    if (stored != json.end()) std::visit([&](auto* value) { read_stored(*stored, value); }, field.place(values));
  }
  TestDescription test = subject_in(json, std::move(values.servers));
  test.expect.fail_on = values.fail_on;
  test.expect.rules = values.rules;
  test.reading = json.value("reading", run::Reading());
  test.expect.staleness = test.reading.staleness;
  const nlohmann::json limits = json.value("limits", nlohmann::json::object());
  test.limits.timeout = std::chrono::milliseconds(limits.value("timeout_ms", test.limits.timeout.count()));
  test.limits.memory_mib = limits.value("memory_mib", test.limits.memory_mib);
  test.limits.run = std::chrono::milliseconds(limits.value("run_ms", test.limits.run.count()));
  if (json.contains("fewer_rounds")) test.scenario.fewer_rounds = json["fewer_rounds"].get<run::FewerRounds>();
  if (json.contains("settings")) read_stored_settings(json["settings"], test);
  return test;
}

}  // namespace clio
