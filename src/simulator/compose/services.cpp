// Finds the services of a test, and groups them into roles.
//
// Tested by tests/simulator/images/compose_test.py.
#include "src/simulator/compose/services.hpp"

#include <algorithm>
#include <cctype>

#include "src/simulator/scenario/cluster.hpp"
#include "src/support/text/regex.hpp"

namespace clio::compose {
namespace {

void expect_service(const Json& model, const std::string& name, const std::string& option) {
  const Json& services = field_of(model, "services");
  if (services.contains(name)) return;
  std::vector<std::string> names;
  for (const auto& [known, fields] : services.items()) names.push_back(known);
  expected("the service in " + option, name, "one of " + joined(names, ", "));
}

std::size_t replicas_of(const Json& fields) {
  const Json& in_deploy = field_of(field_of(fields, "deploy"), "replicas");
  return std::min<std::size_t>(in_deploy.is_null() ? fields.value("scale", 1U) : in_deploy.get<unsigned>(), run::kNodesMax);
}

bool is_awaited_to_complete(const Json& model, const std::string& name, const Request& request) {
  for (const auto& [other, fields] : field_of(model, "services").items()) {
    if (field_of(field_of(field_of(fields, "depends_on"), name), "condition") == "service_completed_successfully") return true;
  }
  return std::ranges::count(request.once, name) > 0;
}

Service service_of(const Json& model, const std::string& name, const Request& request) {
  const Json& fields = model.at("services").at(name);
  Service service{.name = name,
                  .fields = fields,
                  .image = fields.value("image", model.value("name", "") + "-" + name),
                  .nodes = {},
                  .published = {},
                  .ports = {},
                  .runs_once = is_awaited_to_complete(model, name, request)};
  const std::size_t replicas = replicas_of(fields);
  for (std::size_t replica = 1; replica <= replicas; ++replica) {
    const std::string node = replicas == 1 ? name : name + "-" + std::to_string(replica);
    service.nodes.push_back(run::is_reserved_node_name(node) ? "service-" + node : node);
  }
  for (const Json& port : field_of(fields, "ports")) {
    if (port.value("protocol", "tcp") != "tcp") continue;
    service.published.push_back(port.at("target"));
    service.ports.insert(port["target"].dump());
  }
  for (const Json& port : field_of(fields, "expose")) {
    const std::string text = port.is_string() ? port.get<std::string>() : port.dump();
    if (!text.ends_with("/udp")) service.ports.insert(text.substr(0, text.find('/')));
  }
  return service;
}

std::string without_digits(std::string name) {
  std::erase_if(name, [](unsigned char letter) { return std::isdigit(letter) != 0; });
  return name;
}

/// Numbered services such as node1 and node2 often differ in their ports, because they also run without containers.
bool is_numbered(const Service& service) { return without_digits(service.name) != service.name; }

/// One image often serves several purposes. Without ports, only the names tell etcd1 and etcd2 from db1 and db2.
bool belong_together(const Service& one, const Service& other) {
  if (!have_same_image(one, other) || one.runs_once != other.runs_once) return false;
  if (without_digits(one.name) == without_digits(other.name)) return true;
  const auto is_single_server = [](const Service& service) {
    return !service.published.empty() && service.nodes.size() == 1 && !is_numbered(service);
  };
  if (is_single_server(one) && is_single_server(other)) return true;
  if (one.ports != other.ports) return false;
  return !one.ports.empty() || (!is_numbered(one) && !is_numbered(other));
}

/// Returns lowercase letters, digits and -, beginning with a letter. The result may be empty.
std::string as_role_name(std::string text) {
  constexpr std::size_t kLengthMax = 50;
  for (char& letter : text) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  return Regex("^[^a-z]+|-+$").replaced_in(Regex("[^a-z0-9]+").replaced_in(text, "-"), "").substr(0, kLengthMax);
}

/// Returns what the services' names begin with, or else the name of their image.
std::string natural_name_of(const Group& group) {
  constexpr std::size_t kPrefixMin = 2;
  const Service& first = *group.services.front();
  if (group.services.size() == 1) return as_role_name(first.name);
  std::string prefix = first.name;
  for (const Service* service : group.services) prefix.erase(std::ranges::mismatch(prefix, service->name).in1, prefix.end());
  prefix = as_role_name(prefix.substr(0, prefix.find_last_not_of("0123456789") + 1));
  if (prefix.size() >= kPrefixMin) return prefix;
  const std::string image = first.image.substr(first.image.rfind('/') + 1);
  return first.fields.contains("image") ? as_role_name(image.substr(0, image.find_first_of(":@"))) : "";
}

void name_roles(std::vector<Group>& groups) {
  for (Group& group : groups) {
    if (!group.role.empty()) continue;
    const std::string natural = natural_name_of(group), base = natural.empty() ? "node" : natural;
    std::string name = base == "client" ? "service-client" : base;
    for (int number = 2; std::ranges::count(groups, name, &Group::role) > 0; ++number) name = base + "-" + std::to_string(number);
    group.role = name;
  }
}

/// Returns the role that the user has chosen for the service, or "".
std::string chosen_role_of(const Service& service, const Request& request) {
  const auto found = std::ranges::find_if(request.roles, [&](const std::string& choice) { return choice.starts_with(service.name + "="); });
  return found == request.roles.end() ? "" : found->substr(service.name.size() + 1);
}

}  // namespace

const Json& field_of(const Json& object, std::string_view name) {
  static const Json kNull;
  const auto found = object.find(std::string(name));
  return found == object.end() ? kNull : *found;
}

Json effective_mount(const Json& model, Json mount) {
  const Json& options = field_of(field_of(field_of(model, "volumes"), mount.value("source", "")), "driver_opts");
  if (mount.at("type") != "volume" || options.empty()) return mount;
  const bool is_bind = options.value("o", "").contains("bind");
  mount["type"] = is_bind ? "bind" : options.value("type", "volume");
  if (is_bind) mount["source"] = options.at("device");
  return mount;
}

bool have_same_image(const Service& one, const Service& other) {
  const Json& build = field_of(one.fields, "build");
  return one.image == other.image || (!build.is_null() && build == field_of(other.fields, "build"));
}

bool may_be_job(const Service& service, const Group& group) {
  const auto is_sibling = [&](const Service* other) {
    return other != &service && without_digits(other->name) == without_digits(service.name);
  };
  return service.ports.empty() && service.nodes.size() == 1 && std::ranges::none_of(group.services, is_sibling);
}

std::vector<Service> services_in(const Json& model, const Request& request) {
  for (const std::string& name : request.without) expect_service(model, name, "--without");
  for (const std::string& name : request.once) expect_service(model, name, "--once");
  for (const std::string& choice : request.roles) {
    const std::size_t equals = choice.find('=');
    if (equals == std::string::npos || equals + 1 == choice.size()) expected("--role", choice, "SERVICE=ROLE");
    expect_service(model, choice.substr(0, equals), "--role");
  }
  std::vector<Service> services;
  for (const auto& [name, fields] : field_of(model, "services").items()) {
    if (std::ranges::count(request.without, name) == 0 && replicas_of(fields) > 0) services.push_back(service_of(model, name, request));
  }
  if (services.empty()) throw WrongMember{"no service is left to test"};
  return services;
}

std::vector<Group> groups_of(const std::vector<Service>& services, const Request& request) {
  std::vector<Group> groups;
  for (const Service& service : services) {
    const std::string chosen = chosen_role_of(service, request);
    const auto fits = [&](const Group& group) {
      return group.role == chosen && (!chosen.empty() || belong_together(*group.services.front(), service));
    };
    auto group = std::ranges::find_if(groups, fits);
    if (group == groups.end()) group = groups.insert(group, {chosen, {}});
    group->services.push_back(&service);
  }
  name_roles(groups);
  return groups;
}

}  // namespace clio::compose
