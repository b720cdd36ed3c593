// Writes the server file. Compose has already resolved anchors, variables, defaults and relative paths.
//
// Tested by tests/simulator/images/compose_test.py.
#include "src/simulator/compose/compose.hpp"

#include <algorithm>
#include <cmath>
#include <filesystem>

#include "base/text/shell_word.hpp"
#include "src/simulator/compose/services.hpp"
#include "src/simulator/runtime/command_output.hpp"
#include "src/support/text/regex.hpp"
#include "src/support/text/replace_all.hpp"
#include "src/support/text/words.hpp"

namespace clio::compose {
namespace {

/// Compose prints each $ twice, so that its output is a Compose file again.
std::string unescaped(const Json& value) {
  static const Regex kDollars(R"(\$\$)");
  return kDollars.replaced_in(value.get<std::string>(), "$$");
}

/// Returns a text of the server file that expands to the value. Doubled braces are never a placeholder.
std::string literal(const Json& value) {
  constexpr std::string_view kInName = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-[].";
  std::string text = unescaped(value);
  for (std::size_t at = text.find('{'); at != std::string::npos; at = text.find('{', at + 1)) {
    const std::size_t end = text.find_first_not_of(kInName, at + 1);
    if (end == std::string::npos || text[end] != '}' || (at > 0 && text[at - 1] == '$')) continue;
    text.insert(end, "}").insert(at++, "{");
  }
  return text;
}

Json literal_words(const Json& words) {
  Json all = Json::array();
  for (const Json& word : words) all.push_back(literal(word));
  return all;
}

/// Returns null if the service has no health check.
Json healthcheck_of(const Service& service) {
  const Json& check = field_of(service.fields, "healthcheck");
  const Json& test = field_of(check, "test");
  if (test.size() < 2 || field_of(check, "disable") == true) return {};
  Json words = literal_words(test);
  words.erase(0);
  if (test[0] == "CMD-SHELL") words.insert(words.begin(), {"/bin/sh", "-c"});
  return words;
}

/// Returns the container's field `restart`.
std::string restart_policy_of(const Service& service) {
  const Json& in_deploy = field_of(field_of(service.fields, "deploy"), "restart_policy");
  const std::string policy = in_deploy.is_null() ? service.fields.value("restart", "no") : in_deploy.value("condition", "any");
  if (policy == "no" || policy == "none") return "no";
  return policy.starts_with("on-failure") || service.runs_once ? "on-failure" : "always";
}

/// Compose prints a duration as Go does, such as "1m30s".
std::int64_t milliseconds_in(const std::string& duration) {
  static const std::map<std::string, double> kUnits{{"h", 3'600'000}, {"m", 60'000}, {"s", 1000}, {"ms", 1}};
  double sum = 0;
  for (const Regex::Match& part : Regex(R"((\d[\d.]*)(ms|h|m|s))").matches_in(duration)) sum += std::stod(part[1]) * kUnits.at(part[2]);
  return std::llround(sum);
}

/// Older versions of Compose print a mapping. The name host-gateway stands for the machine, which has this address under Docker.
Json extra_hosts_of(const Service& service) {
  const Json& given = field_of(service.fields, "extra_hosts");
  Json entries;
  for (const auto& [name, value] : given.items()) {
    const std::string entry = (given.is_object() ? name + "=" : "") + value.get<std::string>();
    const std::size_t address = entry.find_last_of("=:") + 1;
    entries.push_back(entry.substr(address) == "host-gateway" ? entry.substr(0, address) + "172.17.0.1" : entry);
  }
  return entries;
}

std::set<std::string> networks_of(const Service& service) {
  std::set<std::string> names;
  for (const auto& [name, settings] : field_of(service.fields, "networks").items()) names.insert(name);
  return names;
}

class Translation {
 public:
  Translation(const Json& model, const Request& request)
      : model_(model), services_(services_in(model, request)), groups_(groups_of(services_, request)) {}

  [[nodiscard]] Json server_file(std::vector<std::string> warnings) const {
    for (std::string& warning : check_support(model_, services_)) warnings.push_back(std::move(warning));
    Json file{{"clio_servers", 1}};
    if (const std::string addresses = client_addresses(); !addresses.empty()) file["addresses"] = addresses;
    if (!warnings.empty()) file["warnings"] = warnings;
    for (const Group& group : groups_) file["roles"][group.role] = role_of(group);
    return file;
  }

 private:
  [[nodiscard]] Json role_of(const Group& group) const {
    Json role{{"image", group.services.front()->image}};
    if (std::ranges::all_of(group.services, &Service::runs_once)) role["faults"] = false;
    if (std::ranges::all_of(group.services, [](const Service* service) { return service->ports.empty(); })) role["port"] = "none";
    for (const Service* service : group.services) {
      for (std::size_t replica = 0; replica < service->nodes.size(); ++replica)
        role["containers"].push_back(container_of(group, *service, replica));
    }
    return role;
  }

  [[nodiscard]] Json container_of(const Group& group, const Service& service, std::size_t replica) const {
    Json container{{"name", service.nodes[replica]}};
    const auto add = [&](const char* name, const Json& value) {
      if (!value.empty()) container[name] = value;
    };
    if (!have_same_image(service, *group.services.front())) container["image"] = service.image;
    for (const char* name : {"entrypoint", "command"}) {
      if (const Json& words = field_of(service.fields, name); !words.is_null()) container[name] = literal_words(words);
    }
    for (const auto& [name, value] : field_of(service.fields, "environment").items()) {
      if (value.is_null()) container["unset"].push_back(name);
      if (!value.is_null()) container["environment"][name] = literal(value);
    }
    for (const char* name : {"user", "working_dir", "hostname", "stop_signal"}) {
      if (service.fields.contains(name)) container[name] = unescaped(service.fields[name]);
    }
    add("aliases", aliases_of(service, replica));
    add("mounts", mounts_of(service));
    if (service.fields.value("read_only", false)) container["read_only"] = true;
    // Reading from a terminal waits too.
    if (service.fields.value("stdin_open", false) || service.fields.value("tty", false)) container["stdin_open"] = true;
    for (const Json& network : field_of(service.fields, "networks")) {
      if (network.contains("ipv4_address")) container["ip_addresses"].push_back(network["ipv4_address"]);
    }
    if (std::ranges::any_of(services_, [&](const Service& other) { return networks_of(other) != networks_of(service); }))
      add("networks", networks_of(service));
    add("extra_hosts", extra_hosts_of(service));
    if (!service.published.empty()) container["port"] = service.published.front();
    add("healthcheck", healthcheck_of(service));
    add("depends_on", dependencies_of(service));
    if (service.runs_once || may_be_job(service, group)) container["exits"] = service.runs_once ? "once" : "maybe";
    if (const std::string policy = restart_policy_of(service); policy != "no") container["restart"] = policy;
    if (service.fields.contains("stop_grace_period")) container["stop_timeout_ms"] = milliseconds_in(service.fields["stop_grace_period"]);
    return container;
  }

  [[nodiscard]] std::set<std::string> aliases_of(const Service& service, std::size_t replica) const {
    const std::string generated = model_.value("name", "") + "-" + service.name + "-" + std::to_string(replica + 1);
    std::set<std::string> aliases{service.name, service.fields.value("container_name", generated)};
    for (const Json& network : field_of(service.fields, "networks")) {
      for (const Json& alias : field_of(network, "aliases")) aliases.insert(alias.get<std::string>());
    }
    for (const Service& other : services_) {
      for (const Json& link : field_of(other.fields, "links")) {
        const std::string text = link;
        if (text.starts_with(service.name + ":")) aliases.insert(text.substr(service.name.size() + 1));
      }
    }
    if (service.fields.contains("domainname"))
      aliases.insert(service.fields.value("hostname", service.nodes[replica]) + "." + service.fields["domainname"].get<std::string>());
    aliases.erase(service.nodes[replica]);
    return aliases;
  }

  /// Sources are relative to the working directory, so that the file is the same in every checkout.
  [[nodiscard]] Json mounts_of(const Service& service) const {
    Json mounts;
    const auto add = [&](const Json& given) {
      const Json& volume = field_of(given, "volume");
      Json& mount = mounts.emplace_back();
      if (given.at("type") == "bind")
        mount["source"] = std::filesystem::path(unescaped(given.at("source"))).lexically_proximate(std::filesystem::current_path());
      mount["target"] = "/" / std::filesystem::path(unescaped(given.at("target")));
      if (given["type"] == "volume" && (field_of(volume, "nocopy") == true || volume.contains("subpath"))) mount["type"] = "empty";
      if (given["type"] == "tmpfs") mount["type"] = "tmpfs";
      if (given.value("read_only", false)) mount["read_only"] = true;
    };
    for (const Json& mount : field_of(service.fields, "volumes")) add(effective_mount(model_, mount));
    for (const Json& folder : field_of(service.fields, "tmpfs")) {
      const std::string text = folder;
      add({{"type", "tmpfs"}, {"target", text.substr(0, text.find(':'))}, {"read_only", !Regex("[:,]ro(,|$)").matches_in(text).empty()}});
    }
    for (const auto& [kind, folder] : {std::pair("configs", "/"), {"secrets", "/run/secrets"}}) {
      for (const Json& use : field_of(service.fields, kind)) {
        const std::string source = use.at("source");
        const std::string target = std::filesystem::path(folder) / use.value("target", source);
        add({{"type", "bind"}, {"source", model_.at(kind).at(source).at("file")}, {"target", target}, {"read_only", true}});
      }
    }
    return mounts;
  }

  /// A service that was left out is not awaited.
  [[nodiscard]] Json dependencies_of(const Service& service) const {
    static const std::map<std::string, std::string> kConditions{
        {"service_started", "started"}, {"service_healthy", "healthy"}, {"service_completed_successfully", "completed"}};
    Json dependencies;
    for (const Service& other : services_) {
      const Json& dependency = field_of(field_of(service.fields, "depends_on"), other.name);
      if (dependency.is_null()) continue;
      const std::string condition = dependency.value("condition", "service_started");
      if (!kConditions.contains(condition)) expected("services." + service.name + ".depends_on", condition, "a condition that Clio knows");
      const bool may_be_unhealthy = condition == "service_healthy" && !dependency.value("required", true);
      for (const std::string& node : other.nodes) dependencies[node] = may_be_unhealthy ? "checked" : kConditions.at(condition);
    }
    return dependencies;
  }

  /// Returns the placeholders for the group's nodes that publish a port, and their number.
  [[nodiscard]] static std::pair<std::string, std::size_t> addresses_in(const Group& group) {
    std::vector<std::string> addresses;
    std::size_t nodes = 0;
    for (const Service* service : group.services) {
      for (std::size_t replica = 0; replica < service->nodes.size(); ++replica, ++nodes) {
        if (!service->published.empty() && !service->runs_once)
          addresses.push_back("{" + group.role + ".addresses[" + std::to_string(nodes) + "]}");
      }
    }
    return {addresses.size() == nodes ? "{" + group.role + ".addresses}" : joined(addresses, ","), addresses.size()};
  }

  /// Returns the nodes with a published port, in the roles of the image that has the most of them.
  [[nodiscard]] std::string client_addresses() const {
    std::string best;
    std::size_t most = 0;
    for (const Group& one : groups_) {
      std::vector<std::string> parts;
      std::size_t nodes = 0;
      for (const Group& group : groups_) {
        const auto [addresses, count] = addresses_in(group);
        if (count == 0 || !have_same_image(*group.services.front(), *one.services.front())) continue;
        parts.push_back(addresses);
        nodes += count;
      }
      if (nodes <= most) continue;
      most = nodes;
      best = joined(parts, ",");
    }
    return best;
  }

  const Json& model_;
  const std::vector<Service> services_;
  const std::vector<Group> groups_;
};

Result<CommandOutput, std::string> run_compose_config(const Request& request) {
  for (const std::string program : {"docker compose", "docker-compose"}) {
    if (!output_of(program + " version </dev/null")) continue;
    const std::string command = program + request.file_options() + " config --format json";
    Result<CommandOutput, std::string> said = output_of(command + " </dev/null");
    if (!said) return Unexpected(command + " failed: " + printable_text(said.error()));
    return said;
  }
  return Unexpected<std::string>(
      "Clio needs docker compose or docker-compose, version 2 or later, to read a Compose file; it needs no engine");
}

/// Returns warnings such as the one about an unset variable.
std::vector<std::string> warnings_of_compose(const std::string& errors) {
  std::vector<std::string> warnings;
  for (Regex::Match match : Regex(R"re(level=warning msg="((\\.|[^"\\])*)")re").matches_in(errors)) {
    replace_all(match[1], "\\\"", "\"");
    const std::string warning = "Compose says: " + match[1];
    if (!warning.contains("`version` is obsolete") && std::ranges::count(warnings, warning) == 0) warnings.push_back(warning);
  }
  std::ranges::sort(warnings);
  return warnings;
}

}  // namespace

std::string Request::file_options() const {
  return joined(files, "", [](const std::string& file) { return " -f " + shell_quoted(file); });
}

Result<std::string, std::string> server_file_of(const Request& request) try {
  const Result<CommandOutput, std::string> said = run_compose_config(request);
  if (!said) return Unexpected(said.error());
  const Json model = Json::parse(said->output);
  return Translation(model, request).server_file(warnings_of_compose(said->errors)).dump(2) + "\n";
} catch (const WrongMember& wrong) {
  return Unexpected(request.files.front() + ": " + printable(wrong.message));
} catch (const std::exception& error) {
  return Unexpected(request.files.front() + ": cannot read the output of docker compose config: " + printable(error.what()));
}

}  // namespace clio::compose
