// Decides what happens to each field of the Compose Specification. A field that no list names gets a warning, so a new field is never
// ignored silently.
//
// Tested by tests/simulator/images/compose_test.py.
#include <algorithm>
#include <filesystem>

#include "checker/support/listed.hpp"
#include "src/simulator/compose/services.hpp"

namespace clio::compose {
namespace {

/// Compose has already applied `env_file`, `extends` and `profiles`. The image must match `platform`, and the simulator reaps orphans as
/// `init` would.
constexpr std::string_view kHonoured[] = {"build",    "command",     "configs",  "container_name", "depends_on",  "deploy",   "entrypoint",
                                          "env_file", "environment", "expose",   "extends",        "healthcheck", "hostname", "image",
                                          "init",     "links",       "networks", "platform",       "ports",       "profiles", "restart",
                                          "scale",    "secrets",     "user",     "volumes",        "working_dir"};
/// These do not change what a container's programs see.
constexpr std::string_view kWithoutEffect[] = {"annotations", "attach", "develop", "label_file", "labels", "logging", "pull_policy"};

constexpr std::pair<std::string_view, std::string_view> kRejected[] = {
    {"devices", "the simulator has no devices"},
    {"gpus", "the simulator has no devices"},
    {"privileged", "the simulator cannot give a program access to the machine"},
    {"network_mode", "each node has its own address in one simulated network"},
    {"pid", "nodes cannot see each other's processes"},
    {"volumes_from", "nodes cannot share files"},
    {"provider", "Clio starts only images"}};

[[noreturn]] void reject(const std::string& service, const std::string& field, std::string_view why) {
  throw WrongMember{"services." + service + "." + field + " is not supported, because " + std::string(why) +
                    ". Change it in a second Compose file, or leave the service out with --without " + service};
}

bool is_unset(const Json& value) { return value.is_null() || value == false || (value.is_structured() && value.empty()); }

/// Collects, for each field that has no effect, the services that set it.
class IgnoredFields {
 public:
  void add(const Service& service, const std::string& field) { services_[field].insert(service.name); }

  /// Adds every field of the object except the listed ones.
  void add_others(const Service& service, const Json& object, const std::string& prefix, std::initializer_list<std::string_view> known) {
    for (const auto& [name, value] : object.items()) {
      if (!is_unset(value) && !name.starts_with("x-") && std::ranges::count(known, name) == 0) add(service, prefix + name);
    }
  }

  [[nodiscard]] std::vector<std::string> warnings() const {
    static const std::map<std::string, std::string> kConsequences{
        {"tmpfs", ": the directory is on the node's disk, and keeps its files when the node restarts"},
        {"networks.ipv4_address", ": the nodes have other addresses, so they must use host names"},
        {"stop_signal", ": a graceful shutdown uses SIGTERM"},
        {"volumes.external", ": the volume begins with the image's content"}};
    std::vector<std::string> texts;
    for (const auto& [field, services] : services_) {
      const auto consequence = kConsequences.find(field);
      texts.push_back("Clio ignores " + field + " of " + listed(std::vector(services.begin(), services.end())) +
                      (consequence == kConsequences.end() ? "" : consequence->second));
    }
    return texts;
  }

 private:
  std::map<std::string, std::set<std::string>> services_;
};

void check_fields(const Service& service, IgnoredFields& ignored) {
  for (const auto& [name, value] : service.fields.items()) {
    const bool is_default =
        is_unset(value) || (name == "network_mode" && value == "bridge") || (name == "stop_signal" && value == "SIGTERM");
    if (is_default || name.starts_with("x-") || std::ranges::count(kHonoured, name) + std::ranges::count(kWithoutEffect, name) > 0)
      continue;
    for (const auto& [rejected, why] : kRejected) {
      if (name == rejected) reject(service.name, name, why);
    }
    ignored.add(service, name);
  }
  ignored.add_others(service, field_of(service.fields, "deploy"), "deploy.", {"replicas", "restart_policy", "labels", "mode"});
  for (const Json& network : field_of(service.fields, "networks")) ignored.add_others(service, network, "networks.", {"aliases"});
}

void check_mounts(const Json& model, const Service& service, IgnoredFields& ignored) {
  std::set<std::string> volumes;
  for (const Json& mount : field_of(service.fields, "volumes")) {
    const std::string type = mount.at("type"), source = mount.value("source", "");
    if (type == "volume" && !source.empty() && !volumes.insert(source).second)
      reject(service.name, "volumes", "it mounts the volume " + source + " twice, and each mount would be a separate directory");
    const bool is_socket = source.ends_with(".sock") || std::filesystem::is_socket(source);
    if (type == "bind" && is_socket) reject(service.name, "volumes", "nodes cannot reach the machine's socket " + source);
    if (type == "tmpfs") ignored.add(service, "tmpfs");
    if (type != "bind" && type != "volume" && type != "tmpfs") reject(service.name, "volumes", "it has a mount of the type " + type);
    ignored.add_others(service, field_of(mount, "volume"), "volumes.", {});
    if (type == "volume")
      ignored.add_others(service, field_of(field_of(model, "volumes"), source), "volumes.", {"name", "labels", "driver"});
  }
  for (const std::string kind : {"configs", "secrets"}) {
    for (const Json& use : field_of(service.fields, kind)) {
      const std::string source = use.at("source");
      if (!model.at(kind).at(source).contains("file")) reject(service.name, kind, source + " is not defined by a file");
    }
  }
}

/// The nodes that mount one source.
struct MountUsers {
  std::vector<std::string> nodes;
  const Service* writer = nullptr;
};

void check_shared_mounts(const std::vector<Service>& services, std::vector<std::string>& warnings) {
  std::map<std::pair<std::string, std::string>, MountUsers> users;  // by type and source
  for (const Service& service : services) {
    for (const Json& mount : field_of(service.fields, "volumes")) {
      if (!mount.contains("source")) continue;
      MountUsers& of_source = users[{mount.at("type"), mount["source"]}];
      for (const std::string& node : service.nodes) {
        if (std::ranges::count(of_source.nodes, node) == 0) of_source.nodes.push_back(node);
      }
      if (!mount.value("read_only", false)) of_source.writer = &service;
    }
  }
  for (const auto& [key, of_source] : users) {
    const auto& [type, source] = key;
    if (of_source.nodes.size() < 2 || of_source.writer == nullptr) continue;
    const std::string sharers = listed(of_source.nodes);
    if (type == "volume")
      reject(of_source.writer->name, "volumes", sharers + " share the volume " + source + ", and each node has its own disk");
    const std::string shown = std::filesystem::proximate(source);
    warnings.push_back(sharers + " mount " + shown + ", but each gets its own copy, so they cannot exchange files through it");
  }
}

bool have_same_networks(const Service& one, const Service& other) {
  const auto names = [](const Service& service) {
    std::set<std::string> networks;
    for (const auto& [name, settings] : field_of(service.fields, "networks").items()) networks.insert(name);
    return networks;
  };
  return names(one) == names(other);
}

}  // namespace

std::vector<std::string> check_support(const Json& model, const std::vector<Service>& services) {
  IgnoredFields ignored;
  for (const Service& service : services) {
    check_fields(service, ignored);
    check_mounts(model, service, ignored);
  }
  std::vector<std::string> warnings = ignored.warnings();
  check_shared_mounts(services, warnings);
  if (!std::ranges::all_of(services, [&](const Service& service) { return have_same_networks(service, services.front()); }))
    warnings.emplace_back("Clio merges the Compose file's networks, so every service can reach every other");
  return warnings;
}

}  // namespace clio::compose
