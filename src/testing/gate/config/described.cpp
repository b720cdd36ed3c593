// The bindings name every member of a description. So a new member does not compile until it is described here.
//
// Tested by tests/testing/gate/described_test.cpp.
#include "src/testing/gate/config/described.hpp"

#include <nlohmann/json.hpp>

#include "src/simulator/compose/variables.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/support/json/members.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/secrets.hpp"
#include "src/testing/gate/run.hpp"
#include "src/testing/record/description_rules.hpp"
#include "src/testing/record/fields.hpp"
#include "src/testing/record/test_secrets.hpp"

namespace clio::gate {
namespace {

constexpr const char* kLeftToClio = "left to Clio";

/// A description lacks the settings that were introduced after it was written. Their defaults do not change a test.
bool is_new_default(const Difference& one) {
  const Setting* const setting = setting_named(one.name);
  return setting != nullptr && one.before.empty() && (one.now == kLeftToClio || one.now == setting->get(run::Scenario()));
}

/// A file that cannot be read adds nothing. Its runs say what is wrong with it.
void describe_server_file(const ServersToRun& servers, const Secrets& secrets, Described& parts) try {
  const Result<std::string, std::string> text = server_file_text(servers);
  if (!text) return;
  std::optional<compose::OutsideValues> outside;
  if (servers.compose.is_used()) outside.emplace(servers.compose, *text);
  const nlohmann::ordered_json leaves = parsed(*text).flatten();
  for (const auto& leaf : leaves.items()) {
    if (leaf.value().is_null()) continue;  // an empty list
    const std::string value = leaf.value().is_string() ? leaf.value().get<std::string>() : leaf.value().dump();
    const bool is_private = outside && outside->may_be_in(leaf.key(), value);
    parts["server_file" + leaf.key()] = is_private ? std::string(Secrets::kHidden) : Secrets(secrets.hidden_in(value)).command();
  }
} catch (const WrongMember&) {
  return;
}

void describe_fields(const TestDescription& test, const Secrets& secrets, Described& parts) {
  const FieldValues values = field_values(test);
  for (const TestField& field : test_fields()) {
    for (const TestField::Texts& arguments : field.is_compared ? field.arguments(values) : std::vector<TestField::Texts>()) {
      std::string& part = parts[std::string(field.name) + (arguments.size() == 2 ? "/" + arguments.front() : "")];
      part += (part.empty() ? "" : ", ") + (arguments.empty() ? "yes" : arguments.back());
    }
  }
  if (values.servers.has_file()) describe_server_file(values.servers, secrets, parts);
}

void describe_settings(const TestDescription& test, Described& parts) {
  const auto& [fixed, lists, fills_duration, seeds_per_start, calibration] = test.given;
  for (const Setting& setting : settings()) {
    if (setting.name == "seed" || !takes(test, setting.name)) continue;
    const bool is_open =
        (is_drawn(test.scenario, setting.name) && !fixed.contains(setting.name)) || (setting.name == "ops" && fills_duration);
    parts[std::string(setting.name)] = is_open ? kLeftToClio : value_of(test, setting);
  }
  if (test.is(kProtocol)) parts["protocol"] = test.of_store().protocol->id;  // a base may have its script in another directory
  if (test.simulated() && test.has_script_invariant()) parts["invariant"] = "checked";
  for (const auto& [name, values] : lists) parts[name] = joined(values, ", ");
  if (test.is(kStartedServers)) parts["seeds_per_start"] = std::to_string(seeds_per_start);
  parts["calibration"] = calibration_text(calibration);
}

void describe_reading(const run::Reading& reading, Described& parts) {
  // The bound of `staleness` is a promise.
  const auto& [format, columns, object_name, object, staleness, settled_after, version_order] = reading;
  parts.insert({{"format", format}, {"settled_after", settled_after}});
  if (version_order) parts["version_order"] = "true";
  for (const auto& [name, column] : columns) parts["columns/" + name] = column;
  if (object) parts["the hash of the object's script"] = hex_text(hash_of(object->source()));
}

}  // namespace

Described described_test(const TestDescription& test) {
  // The scenario is made of settings. The user's own faults and the roles stand in the server file.
  const auto& [what, runtime, scenario, given, expect, limits, reading, own_faults, role_counts] = test;
  const auto& [timeout, memory_mib, run, shrink, shrinks_briefly, clock] = limits;
  Described parts{{"runtime", runtime == RuntimeKind::sim ? "sim" : "real time"},
                  {"caught_as", joined(expect.caught_as, ", ")},
                  {"caught_by", joined(expect.caught_by, ", ")},
                  {"limits.timeout", std::to_string(timeout.count()) + " ms"},
                  {"limits.memory", std::to_string(memory_mib) + " MiB"},
                  {"limits.run", std::to_string(run.count()) + " ms"},
                  {"limits.shrink", std::to_string(shrink.count()) + " ms"}};
  const TestDescription shown = without_passwords(test);
  if (const auto* const command = std::get_if<HistoryCommand>(&shown.what)) parts["command"] = command->line;
  if (const auto* const nodes = std::get_if<MaelstromProgram>(&shown.what)) parts["maelstrom"] = nodes->options;
  if (test.is(kWithClients)) describe_fields(shown, secrets_of(test), parts);
  if (test.is(kWithClients | kProtocol)) describe_settings(test, parts);
  describe_reading(reading, parts);
  std::erase_if(parts, [](const auto& part) { return part.second.empty(); });
  return parts;
}

bool Difference::changes_the_load() const {
  const Setting* const setting = setting_named(name);
  return setting != nullptr && (setting->kinds & kOwnServers) != 0;
}

std::vector<Difference> differences(const Described& before, const Described& now) {
  std::map<std::string, Difference> all;
  for (const auto& [name, value] : before) all[name] = {name, value, ""};
  for (const auto& [name, value] : now) all.try_emplace(name, Difference{name, "", ""}).first->second.now = value;
  std::vector<Difference> found;
  for (auto& [name, one] : all) {
    if (one.before != one.now && !is_new_default(one)) found.push_back(std::move(one));
  }
  return found;
}

}  // namespace clio::gate
