// What starts a store. A system's program prints a server file too, so both take one way.
//
// Tested by tests/simulator/servers/server_file_test.cpp.
#include "src/simulator/servers/launch.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <optional>

#include "base/text/shell_word.hpp"
#include "checker/platform/platform.hpp"
#include "src/simulator/runtime/command_output.hpp"
#include "src/simulator/scenario/deal.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/support/text/secrets.hpp"

namespace clio {

const Launch::OfRole& Launch::of_node(std::size_t node) const {
  static const OfRole kDefaults;
  return roles.empty() ? kDefaults : of_roles[cluster().place_of(run::node_at(node))];
}

const NodeContainer* Launch::container_of(std::size_t node) const {
  const auto found = containers.find(node);
  return found == containers.end() ? nullptr : &found->second;
}

run::Changes Launch::changes() const {
  std::vector<run::Membership::Rules> groups;
  for (const MemberCommands& group : members) groups.push_back(group.rules);
  return {run::Membership(std::move(groups)), run::Versions(versions.rules)};
}

const std::string& Launch::command_of(const run::Fault& change) const {
  if (change.kind == run::Fault::Kind::finalize) return versions.finalize;
  const auto group = std::ranges::find_if(members, [&](const MemberCommands& one) { return one.rules.nodes.contains(change.node()); });
  return change.kind == run::Fault::Kind::add ? group->add : group->remove;
}

run::NodeSet Launch::homes_of(std::size_t session) const {
  run::NodeSet all, named;
  for (const run::Cluster groups = cluster(); const run::Cluster::Group& group : groups.groups()) {
    all.insert(group.node(session));
    if (group.role != nullptr && client.contains("{" + group.role->name + ".")) named.insert(group.node(session));
  }
  return named.empty() ? all : named;
}

std::optional<std::string> Launch::fix(const std::string& assignment) {
  if (std::ranges::any_of(roles, [&](const run::Role& role) { return assignment.starts_with(role.name + ".nodes="); })) return std::nullopt;
  for (Choice& choice : choices) {
    if (!assignment.starts_with(choice.name + "=")) continue;
    choice.values = {assignment.substr(choice.name.size() + 1)};
    return std::nullopt;
  }
  return "cannot choose " + assignment + "; expected " + (roles.empty() ? "" : "ROLE.nodes=N or ") +
         "NAME=VALUE, where NAME is one of the server file's choices" +
         (choices.empty() ? " (the file has no choices)" : ": " + joined(choices, ", ", &Choice::name));
}

Result<run::Choices, std::string> Launch::choose(const run::Scenario& scenario) {
  run::Choices asked = scenario.choices.value_or(run::Choices()), unusual;
  for (Choice& choice : choices) {
    choice.chosen = scenario.choices ? 0 : run::dealt(choice.name, scenario.seed_of_start() - 1, choice.values.size());
    if (auto given = asked.extract(choice.name)) {  // it need not be among those of the file
      // A scenario lists only values other than the first, and has *** in place of their secrets.
      const auto is_meant = [&](const std::string& value) { return may_hide(given.mapped(), value); };
      const auto meant = std::find_if(choice.values.begin() + 1, choice.values.end(), is_meant);
      choice.chosen = static_cast<std::size_t>(meant - choice.values.begin());
      choice.values.push_back(std::move(given.mapped()));
    }
    if (choice.values[choice.chosen] != choice.values.front()) unusual[choice.name] = choice.values[choice.chosen];
  }
  if (!asked.empty())
    return Unexpected("the scenario sets the choice \"" + asked.begin()->first + "\", which the server file does not define");
  return unusual;
}

Result<SystemProgram, std::string> SystemProgram::named(const std::string& system) {
  const std::string name = system.substr(0, system.find(' '));
  if (name.empty() || name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos)
    return Unexpected("found \"" + system + "\"; expected a system and its settings, such as redis or \"redis --wait 1\"");
  const std::filesystem::path beside = platform::own_program().parent_path() / ("clio-" + name);
  const bool here = beside.is_absolute() && access(beside.c_str(), X_OK) == 0;
  SystemProgram program{.command = here ? shell_quoted(beside.string()) : "clio-" + name, .arguments = system.substr(name.size())};
  if (!here && !output_of("command -v " + program.command))
    return Unexpected("cannot find the program clio-" + name + " next to clio or on the PATH; see docs/recipes.md for its requirements");
  return program;
}

bool SystemProgram::takes_hidden_arguments() const {
  const Result<CommandOutput, std::string> help = output_of("exec " + command + " --help </dev/null");
  return help && help->output.contains("CLIO_ARGUMENT_1");
}

Launch launch_of_command(const std::string& server, std::size_t nodes) {
  Launch launch{.nodes = nodes};
  for (std::size_t node = 0; node < nodes; ++node) launch.processes.push_back({.node = node, .name = "server", .command = server});
  return launch;
}

Result<Launch, std::string> launch_of_system(const SystemProgram& program, const std::string& settings, std::size_t nodes) {
  const std::string all_settings = settings + " --nodes " + std::to_string(nodes);
  const Result<CommandOutput, std::string> text = output_of(program.line("servers", all_settings));
  if (!text) return Unexpected(text.error());
  try {
    const nlohmann::ordered_json json = parsed(text->output);
    Members file(json, "", "its output");
    const std::string arguments = all_settings + " " + file.text("arguments");
    Launch launch = launch_in(file, nodes);
    launch.ready = "exec " + program.line("ready", arguments);
    launch.client = "exec " + program.line("client", arguments);
    return launch;
  } catch (const WrongMember& wrong) {
    return Unexpected(program.command + ": " + wrong.message);
  }
}

}  // namespace clio
