// The bindings name every member of a description. So a new member does not compile until it is described here.
//
// Tested by tests/testing/gate/described_test.cpp.
#include "src/testing/gate/described.hpp"

#include <nlohmann/json.hpp>

#include "src/simulator/compose/variables.hpp"
#include "src/simulator/servers/run_secrets.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/support/json/members.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/secrets.hpp"
#include "src/testing/gate/run.hpp"
#include "src/testing/record/description_rules.hpp"
#include "src/testing/record/replay_options.hpp"

namespace clio::gate {
namespace {

/// A file that cannot be read adds nothing. Its runs say what is wrong with it.
void describe_server_file(const ServersToRun& servers, Described& parts) try {
  const Result<std::string, std::string> text = server_file_text(servers);
  if (!text) return;
  const Secrets secrets = secrets_of(servers);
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

void describe_servers(const ServersToRun& servers, Described& parts) {
  // `reads` is a setting. The translation shows the rest of `compose`, and the images are the programs under test.
  const auto& [system, at, login, reads, server, server_file, client, api, first_server, start, choose, leader, path, key_prefix, finally,
               compose, images, translation, image_ids] = servers;
  parts.insert({{"system", system},
                {"at", at},
                {"server", server},
                {"server_file", server_file},
                {"compose", joined(compose.files, ", ")},
                {"client", client},
                {"api", api},
                {"first_server", first_server},
                {"first_id", start.first_id == 0 ? "" : std::to_string(start.first_id)},
                {"start_in_order", start.in_order ? "yes" : ""},
                {"own_directory", start.own_directory ? "yes" : ""},
                {"choose", joined(choose, ", ")},
                {"leader", leader},
                {"path", joined(path, ":")},
                {"key_prefix", key_prefix.value_or("")}});
  for (const auto& [name, command] : finally) parts["finally/" + name] = command;
  parts.insert(login.begin(), login.end());
  if (servers.has_file()) describe_server_file(servers, parts);
}

void describe_settings(const TestDescription& test, Described& parts) {
  const auto& [fixed, lists, fills_duration, seeds_per_start, calibration] = test.given;
  for (const Setting& setting : settings()) {
    if (setting.name == "seed" || !takes(test, setting.name)) continue;
    if (setting.name == "one-writer" && !fixed.contains(setting.name)) continue;  // so results from before this setting do not differ
    if (setting.name == "version-order" && !test.scenario.workload.version_order) continue;  // likewise
    const bool is_open =
        (is_drawn(test.scenario, setting.name) && !fixed.contains(setting.name)) || (setting.name == "ops" && fills_duration);
    parts[std::string(setting.name)] = is_open ? "left to Clio" : value_of(test, setting);
  }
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
  const auto& [timeout, memory_mib, run, shrink, shrinks_briefly] = limits;
  Described parts{{"runtime", runtime == RuntimeKind::sim ? "sim" : "real time"},
                  {"caught_as", joined(expect.caught_as, ", ")},
                  {"caught_by", joined(expect.caught_by, ", ")},
                  {"limits.timeout", std::to_string(timeout.count()) + " ms"},
                  {"limits.memory", std::to_string(memory_mib) + " MiB"},
                  {"limits.run", std::to_string(run.count()) + " ms"},
                  {"limits.shrink", std::to_string(shrink.count()) + " ms"}};
  if (const auto* const command = std::get_if<HistoryCommand>(&what)) parts["command"] = Secrets(command->line).command();
  if (const auto* const nodes = std::get_if<MaelstromProgram>(&what)) parts["maelstrom"] = Secrets(nodes->options).command();
  if (test.is(kWithClients)) describe_servers(without_passwords(test).servers(), parts);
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
    if (one.before != one.now) found.push_back(std::move(one));
  }
  return found;
}

}  // namespace clio::gate
