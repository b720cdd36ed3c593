// Tested by tests/apps/cli/record_safety_test.cpp and tests/simulator/api/defaults_test.py.
#include "src/simulator/servers/run_secrets.hpp"

#include "base/text/shell_word.hpp"
#include "src/simulator/compose/variables.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/support/text/request_text.hpp"

namespace clio {

std::vector<std::string> commands_in(const ServersToRun& servers) {
  std::vector<std::string> commands{servers.client, servers.api, servers.server, servers.first_server, servers.system};
  for (const auto& [name, command] : servers.finally) commands.push_back(command);
  commands.insert(commands.end(), servers.choose.begin(), servers.choose.end());
  if (!servers.has_file()) return commands;
  if (const Result<std::string, std::string> text = server_file_text(servers)) commands.push_back(*text);
  return commands;
}

std::optional<std::string> unset_variable(const ServersToRun& servers) {
  for (const auto& [name, value] : variables_in(servers.api + servers.server + servers.first_server + servers.leader)) {
    if (!value) return name;
  }
  return std::nullopt;
}

Secrets secrets_of(const ServersToRun& servers) {
  Secrets secrets("--at " + shell_quoted(servers.at));
  for (const std::string& command : commands_in(servers)) secrets.add(Secrets(command));
  secrets.add(Secrets::of_pattern(servers.leader));
  for (const auto& [name, value] : variables_in(servers.leader)) secrets.add_value(value.value_or(""));
  if (!servers.compose.is_used()) return secrets;
  for (const compose::OutsideValues outside(servers.compose, servers.translation); const std::string& value : outside.all())
    secrets.add_value(value);
  return secrets;
}

}  // namespace clio
