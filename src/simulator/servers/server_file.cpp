// Tested by tests/simulator/servers/server_file_test.cpp and roles_test.cpp.
#include "src/simulator/servers/server_file.hpp"

#include <algorithm>
#include <filesystem>

#include "base/json/configuration_text.hpp"
#include "checker/support/number_text.hpp"
#include "src/simulator/compose/compose.hpp"
#include "src/simulator/runtime/line_patterns.hpp"
#include "src/simulator/servers/changes_in_file.hpp"
#include "src/simulator/servers/containers_in_file.hpp"
#include "src/simulator/servers/placeholders.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/support/text/regex.hpp"

namespace clio {
namespace {

using LaunchJson = nlohmann::ordered_json;

constexpr std::size_t kNodesOfRolesMax = run::kNodesMax - 1;

void expect_plain_name(const std::string& name, const std::string& where) {
  if (name.empty() || name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") != std::string::npos || name[0] < 'a')
    expected(where, name, "a name of lowercase letters, digits and _ that begins with a letter");
}

/// A member that is an object with names of the user's; absent is empty.
LaunchJson named_entries(Members& members, const std::string& name) {
  const LaunchJson* const object = members.find(name);
  if (object != nullptr && !object->is_object()) expected(members.path(name), *object, "an object");
  return object == nullptr ? LaunchJson::object() : *object;
}

StartOptions start_options_in(Members& members) {
  return {.first_id = static_cast<std::size_t>(members.number("first_id", 0, kFirstIdMax, 0)),
          .in_order = members.truth("start_in_order", false),
          .own_directory = members.truth("own_directory", false)};
}

Launch::Texts final_checks_in(Members& members) {
  Launch::Texts checks;
  const LaunchJson entries = named_entries(members, "finally");
  for (const auto& [name, command] : entries.items()) {
    if (!command.is_string()) expected(members.path("finally") + "." + name, command, "a command");
    checks.emplace_back(name, command.get<std::string>());
  }
  return checks;
}

Launch::Texts files_of_process(Members& process) {
  Launch::Texts files;
  const LaunchJson entries = named_entries(process, "files");
  for (const auto& [name, content] : entries.items()) {
    const std::filesystem::path path = std::filesystem::path(name).lexically_normal();
    if (!path.has_filename() || path.is_absolute() || *path.begin() == ".." || path == ".")
      expected("a name in " + process.path("files"), name, "the path of a file inside the node's directory");
    std::string text = content.is_string() ? content.get<std::string>() : "";
    if (!content.is_string()) {
      const auto is_line = [](const LaunchJson& line) { return line.is_string(); };
      if (!content.is_array() || !std::ranges::all_of(content, is_line))
        expected(process.path("files") + "." + name, content, "a string or an array of lines");
      for (const LaunchJson& line : content) text += line.get<std::string>() + "\n";
    }
    files.emplace_back(path.string(), std::move(text));
  }
  return files;
}

void add_process(Launch& launch, const run::Cluster::Group& group, Members members) {
  Launch::Process process{.name = members.find("name") == nullptr ? "server" : members.text("name"), .files = files_of_process(members)};
  process.fenced = members.truth("fenced", false);
  process.first_start = members.text("first_start");
  process.join_command = members.text("join_command");
  const auto returns_empty = [&](const Launch::MemberCommands& one) { return one.rules.returns_empty && one.rules.nodes == group.nodes(); };
  if (!process.join_command.empty() && std::ranges::none_of(launch.members, returns_empty))
    throw WrongMember{members.path("join_command") + R"( has no effect; it is used only if "members" has "returns": "empty")"};
  expect_plain_name(process.name, members.path("name"));
  if (process.name == kSetupName)
    expected(members.path("name"), process.name, "a different name, because this one is reserved for the set-up command");
  const std::string command = members.required_text("command"), first_command = members.text("first_command");
  std::size_t begin = group.first, end = group.first + group.size;
  if (const LaunchJson* const node = members.find("node")) {
    const bool is_beside = *node == "none" && group.role == nullptr;
    if (!is_beside && (!node->is_number_unsigned() || node->get<std::size_t>() >= group.size)) {
      const std::string nodes = "a node from 0 to " + std::to_string(group.size - 1);
      expected(members.path("node"), *node,
               group.role == nullptr ? R"("none" or )" + nodes
                                     : nodes + R"(; to exempt a process from faults, use a role with "faults": false)");
    }
    begin = is_beside ? launch.nodes : group.first + node->get<std::size_t>();
    end = begin + 1;
  }
  members.nothing_else();
  for (process.node = begin; process.node < end; ++process.node) {
    for (const Launch::Process& other : launch.processes) {
      if (other.node == process.node && other.name == process.name)
        expected(members.path("name"), process.name, "a name that no other process of the node has");
    }
    process.command = process.node == group.first && !first_command.empty() ? first_command : command;
    launch.processes.push_back(process);
  }
}

/// `owner` is the file, or one of its roles.
void add_processes(Launch& launch, const run::Cluster::Group& group, Members& owner) {
  const std::string where = owner.path("processes");
  const LaunchJson* const processes = owner.find("processes");
  owner.nothing_else();
  if (processes == nullptr) throw WrongMember{where + " is missing"};
  if (!processes->is_array()) expected(where, *processes, "an array of objects");
  for (std::size_t i = 0; i < processes->size(); ++i)
    add_process(launch, group, Members((*processes)[i], where + "[" + std::to_string(i) + "]"));
  for (const run::Node node : group.nodes()) {
    if (std::ranges::count(launch.processes, index(node), &Launch::Process::node) > 0) continue;
    throw WrongMember{group.role == nullptr ? "no process runs on node " + std::to_string(index(node)) + "; add one, or reduce --nodes"
                                            : "no process runs on " + node_name(node, launch.roles) + "; add one to " + where};
  }
}

/// A fault that is for one of `roles` is entered there.
std::vector<Launch::OwnFault> own_faults_in(Members& file, run::Roles& roles) {
  std::vector<Launch::OwnFault> faults;
  const LaunchJson entries = named_entries(file, "faults");
  for (const auto& [name, value] : entries.items()) {
    if (name.empty() || name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_-") != std::string::npos || name[0] < 'a')
      expected("a name in faults", name, "a name of lowercase letters, digits, - and _ that begins with a letter");
    if (is_name_of_fault(name)) expected("a name in faults", name, "a name that is not already a built-in fault");
    if (!value.is_string() && !value.is_object()) expected("faults." + name, value, "a command, or an object with command and undo");
    const LaunchJson object = value.is_string() ? LaunchJson{{"command", value}} : value;
    Members fault(object, "faults." + name);
    faults.push_back({name, fault.required_text("command"), fault.text("undo")});
    if (const std::string role = fault.text("role"); !role.empty()) {
      const auto found = std::ranges::find(roles, role, &run::Role::name);
      if (found == roles.end())
        expected(fault.path("role"), role,
                 roles.empty() ? "no role, because the file has no roles" : "one of " + joined(roles, ", ", &run::Role::name));
      found->commands.push_back(name);
    }
    fault.nothing_else();
  }
  return faults;
}

void expect_free_placeholder(const Launch& launch, const std::string& name, const std::string& where) {
  expect_plain_name(name, where);
  const std::vector<std::string> taken = placeholder_names(launch);
  if (std::ranges::contains(taken, name)) expected(where, name, "a name that is not already a placeholder");
}

void add_choices(Launch& launch, Members& file) {
  const LaunchJson entries = named_entries(file, "choices");
  for (const auto& [name, values] : entries.items()) {
    expect_free_placeholder(launch, name, "a name in choices");
    if (!values.is_array() || values.empty()) expected("choices." + name, values, "an array of at least one value");
    if (!file.json().dump().contains("{" + name + "}"))
      throw WrongMember{"choices." + name + " has no effect; write {" + name + "} where the chosen value should be inserted"};
    Launch::Choice choice{name, {}};
    for (const LaunchJson& value : values) {
      if (value.is_structured() || value.is_null()) expected("an entry of choices." + name, value, "a string, a number, true or false");
      choice.values.push_back(value.is_string() ? value.get<std::string>() : value.dump());
    }
    launch.choices.push_back(std::move(choice));
  }
}

void add_lists(Launch& launch, Members& file) {
  const LaunchJson lists = named_entries(file, "lists");
  for (const auto& [name, value] : lists.items()) {
    expect_free_placeholder(launch, name, "a name in lists");
    Members list(value, "lists." + name);
    launch.lists.push_back({name, list.required_text("each"), list.find("separator") == nullptr ? "," : list.text("separator")});
    list.nothing_else();
  }
}

// Roles.

/// It becomes a part of host names.
void expect_name_of_role(const std::string& name) {
  constexpr std::size_t kLengthMax = 60;
  if (name.empty() || name.size() > kLengthMax || name[0] < 'a' ||
      name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos)
    expected("a name in roles", name, "a host name: at most 60 lowercase letters, digits and -, beginning with a letter");
  if (name == "client") expected("a name in roles", name, "a different name, because this one is reserved for the clients' hosts");
}

std::vector<std::size_t> counts_in(Members& role) {
  const LaunchJson* const given = role.find("nodes");
  if (given == nullptr) return {container_count_in(role)};
  const LaunchJson list = given->is_array() ? *given : LaunchJson::array({*given});
  const auto is_count = [](const LaunchJson& count) { return count.is_number_unsigned() && count >= 1 && count <= kNodesOfRolesMax; };
  if (list.empty() || !std::ranges::all_of(list, is_count))
    expected(role.path("nodes"), *given, "a number from 1 to " + std::to_string(kNodesOfRolesMax) + ", or a list of such numbers");
  return list;
}

ServerFileOutline outline_in(Members& file, const std::vector<std::string>& choose) {
  ServerFileOutline outline;
  for (const char* name : {"finally", "fail_on", "agree", "never_falls"}) {
    if (const LaunchJson* const checks = file.find(name)) outline.has_checks = outline.has_checks || !checks->empty();
  }
  std::size_t most = 0;
  const LaunchJson entries = named_entries(file, "roles");
  for (const auto& [name, value] : entries.items()) {
    expect_name_of_role(name);
    Members role(value, "roles." + name);
    std::vector<std::size_t> counts = counts_in(role);
    const std::string prefix = name + ".nodes=";
    for (const std::string& choice : choose) {
      if (!choice.starts_with(prefix)) continue;
      counts = {0};
      if (!read_number_text(choice.substr(prefix.size()), counts.front()) || counts.front() < 1 || counts.front() > kNodesOfRolesMax)
        throw WrongMember{"cannot choose " + choice + "; expected a number from 1 to " + std::to_string(kNodesOfRolesMax)};
    }
    most += std::ranges::max(counts);
    outline.roles.push_back({name, counts.front(), role.truth("faults", true), {}, container_names_in(role)});
    add_image_names(role, outline.images);
    outline.counts.push_back(std::move(counts));
  }
  if (most > kNodesOfRolesMax)
    throw WrongMember{"the roles have up to " + std::to_string(most) + " nodes in total; expected at most " +
                      std::to_string(kNodesOfRolesMax)};
  if (file.find("roles") != nullptr && std::ranges::none_of(outline.roles, &run::Role::faults))
    throw WrongMember{"all roles are exempt from faults; expected at least one role that faults can target"};
  for (Launch::OwnFault& fault : own_faults_in(file, outline.roles)) outline.faults.push_back(std::move(fault.name));
  add_names_of_changes(file, outline.faults);
  return outline;
}

std::uint16_t port_in(const LaunchJson& json, const std::string& where, const std::string& or_else = "") {
  constexpr int kPortMax = 65'535;
  if (!json.is_number_unsigned() || json < 1 || json > kPortMax) expected(where, json, "a port from 1 to 65535" + or_else);
  return json;
}

/// Whether a text of the file has the role's {port}, alone or in an address or a list.
bool uses_port_of(const std::string& name, Members& role, Members& file) {
  const auto has_it = [](const std::string& text, const std::string& prefix) {
    return !Regex(R"([^${]\{)" + prefix + R"((advertised_)?(ports?|address(es)?)[}[])").matches_in(text).empty();
  };
  const std::string own = role.json().dump() + named_entries(file, "environment").dump() + " " + file.text("setup");
  return has_it(own, "") || has_it(file.json().dump(), name + R"(\.)");
}

/// All roles have each named port, and only its number is the role's own.
Launch::OfRole ports_of_role(Launch& launch, const std::string& name, Members& role, Members& file) {
  using enum Launch::OfRole::Listens;
  Launch::OfRole own;
  const LaunchJson* const ports = role.find("ports");
  if (ports != nullptr && ports->is_object()) {
    for (const auto& [port, number] : ports->items()) {
      own.fixed_ports[port] = port_in(number, role.path("ports") + "." + port);
      launch.ports.push_back(port);
    }
  } else {
    for (const std::string& port : role.texts("ports")) launch.ports.push_back(port);
  }
  if (const LaunchJson* const port = role.find("port"); port == nullptr) {
    own.listens = uses_port_of(name, role, file) ? on_its_port : on_any_port;
  } else if (*port == "none") {
    own.listens = nowhere;
  } else {
    own.fixed_ports[""] = port_in(*port, role.path("port"), R"(, or "none")");
  }
  return own;
}

void add_roles(Launch& launch, Members& file) {
  if (file.find("processes") != nullptr)
    throw WrongMember{R"(a file with "roles" cannot have "processes" at the top level; move each process into a role)"};
  const run::Cluster cluster = launch.cluster();
  for (const run::Cluster::Group& group : cluster.groups()) {
    const std::string& name = group.role->name;
    Members role(file.required("roles").at(name), "roles." + name);
    Launch::OfRole& own = launch.of_roles.emplace_back(ports_of_role(launch, name, role, file));
    own.setup = role.text("setup");
    own.environment = environment_in(role);
    for (const char* of_outline : {"nodes", "faults", run::kMembersName}) (void)role.find(of_outline);
    if (add_containers(launch, group, role)) {
      role.nothing_else();
      if (role.find("port") == nullptr) own.listens = Launch::OfRole::Listens::on_any_port;
    } else {
      add_processes(launch, group, role);
    }
  }
  const std::vector<std::string> nodes = cluster.names();
  for (const std::string& node : nodes) {
    if (std::ranges::count(nodes, node) > 1) throw WrongMember{"two nodes have the name " + node};
  }
  for (const auto& [node, container] : launch.containers) expect_possible_dependencies(launch, node);
}

template <class Read>
auto read_server_file(const ServersToRun& servers, const Read& read) -> Result<decltype(read(std::declval<Members&>())), std::string> try {
  const Result<std::string, std::string> text = server_file_text(servers);
  if (!text) return Unexpected(text.error());
  const LaunchJson json = parsed(*text);
  Members file(json, "");
  return read(file);
} catch (const WrongMember& wrong) {
  return Unexpected(servers.file_name() + ": " + wrong.message);
}

}  // namespace

Launch launch_in(Members& file, std::size_t nodes, const run::Roles& roles) {
  if (const LaunchJson* const version = file.find("clio_servers"); version != nullptr && *version != 1)
    expected("clio_servers", *version, "1, the only version that this Clio reads");
  run::Roles offered = outline_in(file, {}).roles;
  if (!std::ranges::equal(offered, roles, {}, &run::Role::name, &run::Role::name))
    throw WrongMember{"its roles differ from the roles that the run uses"};
  Launch launch{.nodes = nodes,
                .roles = roles,
                .ports = file.texts("ports"),
                .translated_ports = file.texts("translated_ports"),
                .environment = environment_in(file),
                .setup = file.text("setup"),
                .init = file.text("init"),
                .ready = file.text("ready"),
                .client = file.text("client"),
                .faults = own_faults_in(file, offered),
                .fail_on = file.texts("fail_on")};
  if (const auto patterns = LinePatterns::of(launch.fail_on); !patterns) throw WrongMember{"fail_on: " + patterns.error()};
  for (const auto& [name, kind] : kLogRuleKinds) launch.rules.*kind = file.texts(std::string(name));
  if (const auto wrong = wrong_rule_in(launch.rules)) throw WrongMember{wrong->first + ": " + wrong->second};
  launch.finally = final_checks_in(file);
  launch.start = start_options_in(file);
  launch.leader = file.text("leader");
  launch.addresses = file.text("addresses");
  launch.warnings = file.texts("warnings");
  if (const auto wrong = wrong_pattern(launch.leader)) throw WrongMember{"leader: " + *wrong};
  (void)file.text("$schema");
  add_changes(launch, file);
  if (!roles.empty()) add_roles(launch, file);
  for (const std::string& port : launch.ports) expect_plain_name(port, "an entry of ports");
  for (const std::string& port : launch.translated_ports) {
    if (port != "peer" && !std::ranges::contains(launch.ports, port))
      expected("an entry of translated_ports", port, R"("peer" or a name that is listed in "ports")");
  }
  add_lists(launch, file);
  add_choices(launch, file);
  if (roles.empty()) add_processes(launch, {.size = nodes}, file);
  expect_version_in_each_start(launch, file);
  file.nothing_else();
  return launch;
}

Result<std::string, std::string> server_file_text(const ServersToRun& servers) {
  if (!servers.compose.is_used()) return configuration_text(servers.server_file);
  if (!servers.translation.empty()) return servers.translation;
  return compose::server_file_of(servers.compose);
}

Result<ServerFileOutline, std::string> outline_of_file(const ServersToRun& servers) {
  return read_server_file(servers, [&](Members& file) { return outline_in(file, servers.choose); });
}

Result<Launch, std::string> launch_of_file(const ServersToRun& servers, std::size_t nodes, const run::Roles& roles) {
  return read_server_file(servers, [&](Members& file) { return launch_in(file, nodes, roles); });
}

}  // namespace clio
