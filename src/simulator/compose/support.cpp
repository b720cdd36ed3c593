// Decides what happens to each field of the Compose Specification. A field that no list names is rejected, so a new field is never
// ignored.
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
constexpr std::string_view kHonoured[] = {
    "build",       "command",   "configs",     "container_name", "depends_on", "deploy",      "domainname",
    "entrypoint",  "env_file",  "environment", "expose",         "extends",    "extra_hosts", "healthcheck",
    "hostname",    "image",     "init",        "links",          "networks",   "platform",    "ports",
    "profiles",    "read_only", "restart",     "scale",          "secrets",    "stdin_open",  "stop_grace_period",
    "stop_signal", "tmpfs",     "tty",         "user",           "volumes",    "working_dir"};
/// These do not change what a container's programs see.
constexpr std::string_view kWithoutEffect[] = {"annotations", "attach",  "develop",     "label_file",
                                               "labels",      "logging", "pull_policy", "pull_refresh_after"};
/// The beginnings of fields about resources, permissions and outside name servers. The simulator models none of these.
constexpr std::string_view kIgnored[] = {"blkio_",    "cap_",        "cgroup",  "cpu",     "device_cgroup", "dns",     "group_add",
                                         "isolation", "mac_address", "mem",     "oom_",    "pids_limit",    "runtime", "security_opt",
                                         "shm_size",  "storage_opt", "sysctls", "ulimits", "userns_mode"};

constexpr std::pair<std::string_view, std::string_view> kRejected[] = {
    {"devices", "the simulator has no devices"},
    {"gpus", "the simulator has no devices"},
    {"privileged", "the simulator cannot give a program access to the machine"},
    {"network_mode", "each node has its own address in one simulated network"},
    {"pid", "nodes cannot see each other's processes"},
    {"volumes_from", "nodes cannot share files"},
    {"ipc", "nodes cannot share memory"},
    {"post_start", "Clio runs no hooks"},
    {"pre_start", "Clio runs no hooks"},
    {"pre_stop", "Clio runs no hooks"},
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
    std::vector<std::string> texts;
    for (const auto& [field, services] : services_)
      texts.push_back("Clio ignores " + field + " of " + listed(std::vector(services.begin(), services.end())));
    return texts;
  }

 private:
  std::map<std::string, std::set<std::string>> services_;
};

void check_fields(const Service& service, IgnoredFields& ignored) {
  for (const auto& [name, value] : service.fields.items()) {
    const bool is_default =
        is_unset(value) || (name == "network_mode" && value == "bridge") || (name == "ipc" && (value == "private" || value == "shareable"));
    if (is_default || name.starts_with("x-") || std::ranges::count(kHonoured, name) + std::ranges::count(kWithoutEffect, name) > 0)
      continue;
    for (const auto& [rejected, why] : kRejected) {
      if (name == rejected) reject(service.name, name, why);
    }
    if (std::ranges::none_of(kIgnored, [&field = name](std::string_view beginning) { return field.starts_with(beginning); }))
      reject(service.name, name, "the simulator cannot honour it");
    ignored.add(service, name);
  }
  ignored.add_others(service, field_of(service.fields, "deploy"), "deploy.", {"replicas", "restart_policy", "labels", "mode"});
  for (const Json& network : field_of(service.fields, "networks")) {
    for (const std::string field : {"ipv6_address", "link_local_ips"}) {
      if (network.contains(field)) reject(service.name, "networks." + field, "nodes have only ordinary IPv4 addresses");
    }
    ignored.add_others(service, network, "networks.", {"aliases", "ipv4_address"});
  }
}

void check_mounts(const Json& model, const Service& service, IgnoredFields& ignored) {
  for (const Json& folder : field_of(service.fields, "tmpfs")) {
    if (folder.get<std::string>().contains("size=")) ignored.add(service, "tmpfs.size");
  }
  std::set<std::string> volumes;
  for (const Json& given : field_of(service.fields, "volumes")) {
    const Json mount = effective_mount(model, given);
    const std::string type = mount.at("type"), source = mount.value("source", "");
    if (type == "volume" && !source.empty() && !volumes.insert(source).second)
      reject(service.name, "volumes", "it mounts the volume " + source + " twice, and each mount would be a separate directory");
    const bool is_socket = source.ends_with(".sock") || std::filesystem::is_socket(source);
    if (type == "bind" && is_socket) reject(service.name, "volumes", "nodes cannot reach the machine's socket " + source);
    if (type != "bind" && type != "volume" && type != "tmpfs") reject(service.name, "volumes", "it has a mount of the type " + type);
    const Json& options = field_of(field_of(field_of(model, "volumes"), source), "driver_opts");
    if (type == "tmpfs" && (!is_unset(field_of(field_of(mount, "tmpfs"), "size")) || options.dump().contains("size=")))
      ignored.add(service, "tmpfs.size");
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

/// The simulator watches shared bind mounts while the nodes run, because many are only for logs.
void check_shared_volumes(const Json& model, const std::vector<Service>& services) {
  std::map<std::string, std::vector<std::string>> users;
  std::map<std::string, std::string> writers;
  for (const Service& service : services) {
    for (const Json& mount : field_of(service.fields, "volumes")) {
      if (mount.at("type") != "volume" || !mount.contains("source") || effective_mount(model, mount)["type"] == "bind") continue;
      std::ranges::copy(service.nodes, std::back_inserter(users[mount["source"]]));
      if (!mount.value("read_only", false)) writers[mount["source"]] = service.name;
    }
  }
  for (const auto& [volume, writer] : writers) {
    if (users[volume].size() > 1)
      reject(writer, "volumes", listed(users[volume]) + " share the volume " + volume + ", and each node has its own disk");
  }
}

/// A job that only `docker compose run` starts changes nothing.
void check_top_level(const Json& model) {
  constexpr std::string_view kKnown[] = {"configs", "jobs", "models", "name", "networks", "secrets", "services", "version", "volumes"};
  for (const auto& [name, value] : model.items()) {
    if (!is_unset(value) && !name.starts_with("x-") && std::ranges::count(kKnown, name) == 0)
      throw WrongMember{name + " is not supported, because the simulator cannot honour it"};
  }
  for (const auto& [name, job] : field_of(model, "jobs").items()) {
    if (!is_unset(field_of(field_of(job, "triggers"), "schedule")))
      throw WrongMember{"jobs." + name + " is not supported, because Clio runs no jobs on a schedule. Make it a service, or remove it"};
  }
}

void check_name_servers(const Service& service, const std::vector<Service>& services) {
  for (const Service& other : services) {
    for (const Json& network : field_of(other.fields, "networks")) {
      for (const Json& server : field_of(service.fields, "dns")) {
        if (server == field_of(network, "ipv4_address")) reject(service.name, "dns", "names resolve only through /etc/hosts");
      }
    }
  }
}

}  // namespace

std::vector<std::string> check_support(const Json& model, const std::vector<Service>& services) {
  check_top_level(model);
  IgnoredFields ignored;
  for (const Service& service : services) {
    check_fields(service, ignored);
    check_mounts(model, service, ignored);
    check_name_servers(service, services);
  }
  check_shared_volumes(model, services);
  std::vector<std::string> warnings = ignored.warnings();
  for (const auto& [name, job] : field_of(model, "jobs").items()) warnings.push_back("Clio does not run the job " + name);
  return warnings;
}

}  // namespace clio::compose
