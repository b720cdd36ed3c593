// Tested by tests/simulator/servers/command_test.cpp.

#include "src/testing/record/replay_options.hpp"

#include <algorithm>
#include <vector>

#include "adapters/text/shell_word.hpp"
#include "src/simulator/run/fault_table.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/joined.hpp"
#include "src/support/text/secrets.hpp"
#include "src/support/text/server_urls.hpp"
#include "src/testing/record/description_rules.hpp"

namespace clio {
namespace {

/// Each as "loss=0.5".
std::vector<std::string> members_set_in(const run::Faults& faults) { return split_at_commas(text_of(faults)); }

/// "partition,crash,loss=0.5": the names of kinds in place of the members that they set.
std::string short_fault_list(const run::Faults& faults, RuntimeKind runtime, const OwnFaultNames& own) {
  if (faults.swarm) return text_of(faults);
  std::vector<std::string_view> kinds = run::fault_names(run::kOfServers);
  if (own.value_or(faults.commands) == faults.commands) kinds.insert(kinds.begin(), "all");
  std::vector<std::string> names, members = members_set_in(faults);
  for (const std::string_view kind : kinds) {
    const Result<run::Faults, std::string> of_kind = faults_of_servers(kind, runtime, faults.commands);
    if (!of_kind) continue;
    const std::vector<std::string> set = members_set_in(*of_kind);
    const auto is_left = [&](const std::string& member) { return std::find(members.begin(), members.end(), member) != members.end(); };
    if (!std::all_of(set.begin(), set.end(), is_left)) continue;
    names.emplace_back(kind);
    for (const std::string& member : set) std::erase(members, member);
  }
  names.insert(names.end(), members.begin(), members.end());
  return joined(names, ",");
}

}  // namespace

std::string options_of(const TestDescription& test, run::Scenario usual, const std::string& scenario_file, Seed seed) {
  const ServersToRun& servers = test.servers();
  const run::Scenario& config = test.scenario;
  if (scenario_file.empty() && !config.faults.swarm && !config.plan) usual.duration = default_duration(config.workload, usual);
  std::string text;
  const auto add = [&text](std::string_view name, const std::string& value) {
    text += (text.empty() ? "--" : " --") + std::string(name) + " " + shell_quoted(value);
  };
  if (!servers.server.empty()) add("server", servers.server);
  if (!servers.server_file.empty()) add("server-file", servers.server_file);
  const compose::Request& compose = servers.compose;
  for (const auto& [name, values] : {std::pair("compose", &compose.files),
                                     {"without", &compose.without},
                                     {"once", &compose.once},
                                     {"role", &compose.roles},
                                     {"images", &servers.images}}) {
    for (const std::string& value : *values) add(name, value);
  }
  if (!servers.client.empty()) add("client", servers.client);
  if (!servers.api.empty()) add("client-api", servers.api);
  if (!servers.first_server.empty()) add("first-server", servers.first_server);
  if (servers.start.first_id != 0) add("first-id", std::to_string(servers.start.first_id));
  if (servers.start.in_order) text += " --start-in-order";
  if (servers.start.own_directory) text += " --own-directory";
  if (!servers.system.empty()) add("system", servers.system);
  if (!servers.at.empty()) add("at", servers.at);
  text += servers.login_options();
  if (test.is(kKnownSystem)) text += " --launch";
  if (test.judges_servers()) add("runtime", test.simulated() ? "sim" : "tcp");
  if (!scenario_file.empty()) add("scenario", scenario_file);
  for (const std::string& pattern : test.expect.fail_on) add("fail-on", pattern);
  for (const std::string& pattern : test.expect.rules.agree) add("agree", pattern);
  for (const std::string& pattern : test.expect.rules.never_falls) add("never-falls", pattern);
  for (const auto& [name, command] : servers.finally)
    text.append(" --finally ").append(shell_quoted(name)).append(" ").append(shell_quoted(command));
  if (!servers.leader.empty()) add("leader", servers.leader);
  for (const std::string& choice : servers.choose) add("choose", choice);
  for (const std::string& folder : servers.path) add("path", folder);
  if (servers.key_prefix) add("key-prefix", *servers.key_prefix);

  for (const Setting& setting : settings()) {
    const std::string_view name = setting.name;
    if (!takes(test, name) || (name == "seed" && seed == Seed::left_out)) continue;
    const std::string value = value_of(test, setting);
    const bool differs = name == "reads" ? !value.empty() : value != setting.get(usual);
    // Without --ops, a --duration would choose the number of operations.
    const bool would_change = name == "ops" && config.duration != usual.duration && !config.plan;
    if (name != "seed" && !differs && !would_change && !(is_drawn(config, name) && !usual.faults.swarm)) continue;
    add(name, name == "faults" && test.judges_servers() ? short_fault_list(config.faults, test.runtime, test.own_faults) : value);
  }
  return text;
}

TestDescription without_passwords(TestDescription test) {
  auto& servers = std::get<ServersToRun>(test.what);
  for (std::string* command : {&servers.system, &servers.server, &servers.first_server, &servers.client, &servers.api})
    *command = Secrets(*command).command();
  for (auto& [name, command] : servers.finally) command = Secrets(command).command();
  servers.at = urls_without_passwords(servers.at);
  return test;
}

run::Scenario default_scenario(const TestDescription& test) {
  return test.is(kStartedServers) ? default_system_config() : default_client_config();
}

}  // namespace clio
