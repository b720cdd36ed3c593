// Tested by tests/simulator/images/compose_test.py.
#include "src/simulator/servers/containers_in_file.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <array>

#include "src/support/text/regex.hpp"

namespace clio {
namespace {

using Exits = NodeContainer::Exits;
using Condition = NodeContainer::Condition;
using Restart = NodeContainer::Restart;
using MountType = tracer::Mount::Type;

/// Returns the objects of an array; a missing field is an empty array.
std::vector<Members> objects_in(Members& owner, const std::string& field) {
  std::vector<Members> objects;
  const nlohmann::ordered_json* const array = owner.find(field);
  if (array == nullptr) return objects;
  if (!array->is_array()) expected(owner.path(field), *array, "an array of objects");
  for (std::size_t i = 0; i < array->size(); ++i) objects.emplace_back((*array)[i], owner.path(field) + "[" + std::to_string(i) + "]");
  return objects;
}

void expect_host_name(const std::string& name, const std::string& where) {
  static const Regex kHostName("^[A-Za-z0-9_][A-Za-z0-9_.-]{0,252}$");
  if (kHostName.matches_in(name).empty()) expected(where, name, "a host name of letters, digits, -, _ and .");
}

std::optional<NodeContainer::Words> words_in(Members& container, const std::string& field) {
  return container.find(field) == nullptr ? std::nullopt : std::optional(container.texts(field));
}

std::vector<tracer::Mount> mounts_in(Members& container) {
  std::vector<tracer::Mount> mounts;
  for (Members& mount : objects_in(container, "mounts")) {
    mounts.push_back({mount.text("source"), mount.required_text("target"),
                      mount.choice("type", std::array{MountType::copy, MountType::empty, MountType::tmpfs}, std::optional(MountType::copy)),
                      mount.truth("read_only", false)});
    std::string& target = mounts.back().target;
    if (!target.starts_with('/')) expected(mount.path("target"), target, "an absolute path");
    target.erase(std::max<std::size_t>(1, target.find_last_not_of('/') + 1));
    mount.nothing_else();
  }
  return mounts;
}

tracer::Attachment attachment_in(Members& container) {
  const NodeContainer::Words networks = container.texts("networks");
  tracer::Attachment attachment{.networks = {networks.begin(), networks.end()}};
  for (const std::string& text : container.texts("ip_addresses")) {
    in_addr address{};
    if (inet_pton(AF_INET, text.c_str(), &address) != 1) expected("an entry of " + container.path("ip_addresses"), text, "an IPv4 address");
    attachment.addresses.push_back(ntohl(address.s_addr));
  }
  for (const std::string& text : container.texts("extra_hosts")) {
    static const Regex kExtraHost(R"(^([\w.-]+)[=:]\[?([0-9a-fA-F.:]+)\]?$)");
    const std::vector<Regex::Match> parts = kExtraHost.matches_in(text);
    if (parts.empty()) expected("an entry of " + container.path("extra_hosts"), text, "NAME=ADDRESS");
    attachment.extra_hosts.emplace_back(parts[0][1], parts[0][2]);
  }
  return attachment;
}

std::map<std::size_t, Condition> dependencies_in(Members& container, const run::Cluster& cluster) {
  std::map<std::size_t, Condition> dependencies;
  const nlohmann::ordered_json* const given = container.find("depends_on");
  if (given == nullptr) return dependencies;
  Members conditions(*given, container.path("depends_on"));
  const std::vector<std::string> nodes = cluster.names();
  for (const auto& [name, value] : given->items()) {
    const auto node = std::ranges::find(nodes, name);
    if (node == nodes.end()) expected("a name in " + container.path("depends_on"), name, "one of the nodes " + joined(nodes, ", "));
    if (!value.is_string()) expected(conditions.path(name), value, "started, healthy, checked or completed");
    const nlohmann::ordered_json alone{{name, value}};  // Members would confuse names that differ only in their separators
    dependencies[static_cast<std::size_t>(node - nodes.begin())] =
        Members(alone, container.path("depends_on"))
            .choice(name, std::array{Condition::started, Condition::healthy, Condition::checked, Condition::completed});
  }
  return dependencies;
}

NodeContainer container_in(Members fields, const std::string& image_of_role, const run::Cluster& cluster) {
  constexpr int kPortMax = 65'535, kDayMs = 86'400'000;
  (void)fields.find("name");
  NodeContainer container{
      .image_name = fields.find("image") == nullptr ? image_of_role : fields.required_text("image"),
      .entrypoint = words_in(fields, "entrypoint"),
      .command = words_in(fields, "command"),
      .environment = environment_in(fields),
      .user = fields.text("user"),
      .directory = fields.text("working_dir"),
      .hostname = fields.text("hostname"),
      .stop_signal = fields.text("stop_signal"),
      .aliases = fields.texts("aliases"),
      .unset = fields.texts("unset"),
      .mounts = mounts_in(fields),
      .is_read_only = fields.truth("read_only", false),
      .keeps_input_open = fields.truth("stdin_open", false),
      .attachment = attachment_in(fields),
      .port = static_cast<std::uint16_t>(fields.number("port", 1, kPortMax, 0)),
      .healthcheck = fields.texts("healthcheck"),
      .depends_on = dependencies_in(fields, cluster),
      .exits = fields.choice("exits", std::array{Exits::never, Exits::maybe, Exits::once}, std::optional(Exits::never)),
      .retries_start = fields.truth("retries_start", false),
      .restart = fields.choice("restart", std::array{Restart::no, Restart::on_failure, Restart::always}, std::optional(Restart::no))};
  container.stop.timeout = run::kMillisecond * fields.number("stop_timeout_ms", 0, kDayMs, container.stop.timeout / run::kMillisecond);
  fields.nothing_else();
  if (!container.hostname.empty()) expect_host_name(container.hostname, fields.path("hostname"));
  for (const std::string& alias : container.aliases) expect_host_name(alias, "an entry of " + fields.path("aliases"));
  return container;
}

}  // namespace

const char* name_of(Exits exits) { return std::array{"never", "maybe", "once"}.at(static_cast<std::size_t>(exits)); }
const char* name_of(Condition condition) {
  return std::array{"started", "healthy", "checked", "completed"}.at(static_cast<std::size_t>(condition));
}
const char* name_of(Restart restart) { return std::array{"no", "on-failure", "always"}.at(static_cast<std::size_t>(restart)); }
const char* tracer::name_of(Mount::Type type) { return std::array{"copy", "empty", "tmpfs"}.at(static_cast<std::size_t>(type)); }

Launch::Texts environment_in(Members& owner) {
  Launch::Texts environment;
  const std::string where = owner.path("environment");
  const nlohmann::ordered_json* const variables = owner.find("environment");
  if (variables == nullptr) return environment;
  if (!variables->is_object()) expected(where, *variables, "an object");
  for (const auto& [name, value] : variables->items()) {
    if (name.empty() || name.contains('=')) expected("a name in " + where, name, "the name of an environment variable");
    if (!value.is_string()) expected(std::string(where).append(".").append(name), value, "a string");
    environment.emplace_back(name, value.get<std::string>());
  }
  return environment;
}

std::vector<std::string> container_names_in(Members& role) {
  std::vector<Members> containers = objects_in(role, "containers");
  std::vector<std::string> names;
  if (std::ranges::none_of(containers, [](Members& container) { return container.find("name") != nullptr; })) return names;
  for (Members& container : containers) {
    names.push_back(container.required_text("name"));
    expect_host_name(names.back(), container.path("name"));
    if (run::is_reserved_node_name(names.back()))
      expected(container.path("name"), names.back(), "a different name, because Clio uses this one");
  }
  return names;
}

std::size_t container_count_in(Members& role) { return std::max<std::size_t>(1, objects_in(role, "containers").size()); }

void add_image_names(Members& role, std::set<std::string>& names) {
  std::vector<Members> containers = objects_in(role, "containers");
  if (role.find("image") != nullptr || !containers.empty()) names.insert(role.required_text("image"));
  for (Members& container : containers) {
    if (container.find("image") != nullptr) names.insert(container.required_text("image"));
  }
}

bool add_containers(Launch& launch, const run::Cluster::Group& group, Members& role) {
  const std::string image = role.text("image");
  const std::vector<Members> containers = objects_in(role, "containers");
  if (image.empty()) return false;
  const bool has_processes = role.find("processes") != nullptr;
  if (has_processes && !containers.empty())
    throw WrongMember{role.path("containers") + " and " + role.path("processes") + " cannot be used together"};
  const bool is_shared = containers.size() <= 1 && group.role->node_names.empty();
  if (!is_shared && containers.size() != group.size)
    throw WrongMember{role.path("containers") + " must have an entry for each of the role's " + std::to_string(group.size) +
                      " nodes, or one entry without a name"};
  for (std::size_t i = 0; i < group.size; ++i) {
    launch.containers[group.first + i] =
        containers.empty() ? NodeContainer{.image_name = image} : container_in(containers[is_shared ? 0 : i], image, launch.cluster());
    if (!has_processes) launch.processes.push_back({.node = group.first + i, .name = "server", .command = ""});
  }
  return !has_processes;
}

void expect_possible_dependencies(const Launch& launch, std::size_t node) {
  const std::vector<std::string> names = launch.cluster().names();
  for (const auto& [other, condition] : launch.containers.at(node).depends_on) {
    const NodeContainer* const awaited = launch.container_of(other);
    const std::string waits = names[node] + " waits until " + names[other] + " is " + name_of(condition) + ", but " + names[other];
    if (condition == Condition::healthy && (awaited == nullptr || awaited->healthcheck.empty()))
      throw WrongMember{waits + " has no \"healthcheck\"; Clio does not use the HEALTHCHECK of an image, so add one"};
    if (condition == Condition::completed && (awaited == nullptr || awaited->exits != Exits::once))
      throw WrongMember{waits + R"( does not have "exits": "once")"};
  }
}

}  // namespace clio
