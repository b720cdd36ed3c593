// Commands are full of braces that mean something else: ${id}, awk's {print}, JSON. So only known names are replaced, and only what is
// almost a known name is refused.
//
// Tested by tests/simulator/servers/placeholders_test.cpp.
#include "src/simulator/servers/placeholders.hpp"

#include <algorithm>
#include <charconv>
#include <stdexcept>

#include "adapters/names/names.hpp"
#include "checker/support/listed.hpp"
#include "checker/support/nearest.hpp"
#include "src/simulator/runtime/runtime.hpp"
#include "src/support/text/joined.hpp"

namespace clio {
namespace {

constexpr std::string_view kAdvertised = "advertised_", kOtherPrefix = "other_";
constexpr std::string_view kPortForms[] = {"port", "ports", "address", "addresses"};
/// What newcomers guess. A server would accept these as they are: all nodes would share a folder named {data}, for example.
constexpr std::string_view kGuessedPlaceholders[] = {"data", "dir", "datadir", "directory", "peers", "seed"};

/// What placeholders of a port begin with: "", "peer_", ...
std::vector<std::string> port_prefixes(const Launch& launch) {
  std::vector<std::string> prefixes{"", "peer_"};
  for (const std::string& port : launch.ports) {
    if (!std::ranges::contains(prefixes, port + "_")) prefixes.push_back(port + "_");
  }
  return prefixes;
}

/// True if the words are equal but for one letter that is changed, added, missing or swapped with its neighbour.
bool one_typo_apart(std::string_view one, std::string_view other) {
  while (!one.empty() && !other.empty() && one.front() == other.front()) one.remove_prefix(1), other.remove_prefix(1);
  while (!one.empty() && !other.empty() && one.back() == other.back()) one.remove_suffix(1), other.remove_suffix(1);
  if (one.size() <= 1 && other.size() <= 1) return true;
  return one.size() == 2 && other.size() == 2 && one[0] == other[1] && one[1] == other[0];
}

bool looks_like_placeholder(std::string_view word, const std::vector<std::string>& known) {
  const std::string plain = names::plain_word(word);
  if (std::count(std::begin(kGuessedPlaceholders), std::end(kGuessedPlaceholders), plain) > 0) return true;
  const auto is_near = [&](const std::string& name) {
    return name == "id" ? plain == name : one_typo_apart(plain, names::plain_word(name));  // {i} and {pid} are somebody's variables
  };
  const auto is_port = [&](std::string_view form) { return word.ends_with("_" + std::string(form)); };
  return std::ranges::any_of(known, is_near) || std::ranges::any_of(kPortForms, is_port);
}

/// {other_ids} may be text of the command, such as a variable of Python. So the lists that begin with "other_" are placeholders only
/// beside one of ports or addresses.
bool has_other_ports(std::string_view text, const Launch& launch) {
  for (const std::string& prefix : port_prefixes(launch)) {
    for (const char* form : {"ports", "addresses"}) {
      const std::string name = std::string(kOtherPrefix) + prefix + form;
      if (text.contains("{" + name) || text.contains("." + name)) return true;
    }
  }
  return false;
}

class PlaceholderFiller {
 public:
  /// Without a runtime, it only checks the placeholders.
  PlaceholderFiller(const Launch& launch, Runtime* runtime, const PointOfView& view)
      : launch_(launch), runtime_(runtime), view_(view), cluster_(launch.cluster()) {}

  std::string filled(std::string_view text) {
    std::string in_name = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-[]";
    if (cluster_.has_roles() || !launch_.members.empty()) in_name += '.';
    has_other_ports_ = has_other_ports(text, launch_);
    std::string result;
    for (std::size_t at = 0; at < text.size(); ++at) {
      const bool opens = text[at] == '{' && (at == 0 || text[at - 1] != '$');
      const std::size_t end = opens ? text.find_first_not_of(in_name, at + 1) : std::string_view::npos;
      const bool closes = end != std::string_view::npos && text[end] == '}';
      if (closes && at > 0 && text[at - 1] == '{' && text.substr(end, 2) == "}}") {  // {{port}} is the text {port}
        result += text.substr(at + 1, end - at);
        at = end + 1;
      } else if (const std::optional<std::string> value = closes ? value_of(text.substr(at + 1, end - at - 1)) : std::nullopt) {
        result += *value;
        at = end;
      } else {
        result += text[at];
      }
    }
    return result;
  }

 private:
  /// Nothing if the braces are not Clio's.
  std::optional<std::string> value_of(std::string_view inside) {
    const std::string shown = "{" + std::string(inside) + "}";
    const std::size_t dot = inside.find('.');
    if (dot == std::string_view::npos || (is_list_of_members(inside) && cluster_.group_named(run::kMembersName) == nullptr))
      return own_value_of(inside, shown);
    return cluster_.has_roles() ? value_in_role(inside.substr(0, dot), inside.substr(dot + 1), shown) : std::nullopt;
  }

  /// {members} has their numbers, and {members.NAME} their entries of another list.
  [[nodiscard]] bool is_list_of_members(std::string_view name) const {
    return !launch_.members.empty() && name.substr(0, name.find('.')) == run::kMembersName;
  }

  /// Those that are certainly members. A node's own processes also count the node itself.
  std::vector<std::string> list_of_members(std::string_view name, std::string& separator) {
    const std::size_t dot = name.find('.');
    const std::vector<std::string> all = dot == std::string_view::npos ? std::vector<std::string>() : list(name.substr(dot + 1), separator);
    if (all.empty() && dot != std::string_view::npos)
      throw std::runtime_error("{" + std::string(name) + "} does not name a list; expected a list such as {members.addresses}");
    std::vector<std::string> entries;
    for (std::size_t id = 0; id < group().size; ++id) {
      if (view_.changes->members.is_in(group().node(id)) || view_.at_home == group().first + id)
        entries.push_back(all.empty() ? id_text(id) : all[id]);
    }
    return entries;
  }

  /// {ROLE.NAME} is {NAME} as the role's node with the same number has it.
  std::optional<std::string> value_in_role(std::string_view role, std::string_view inside, const std::string& shown) {
    const std::vector<std::string> known = placeholder_names(launch_);
    const run::Cluster::Group* const group = cluster_.group_named(role);
    if (group == nullptr) {  // "{config.port}" may be Python's
      const auto is_near = [&](const run::Role& one) { return one_typo_apart(names::plain_word(role), names::plain_word(one.name)); };
      const std::string_view name = inside.substr(0, inside.find('['));
      const bool is_list = name == "hosts" || name.ends_with("ports") || name.ends_with("addresses");
      if (!is_list && (std::ranges::count(known, name) == 0 || std::ranges::none_of(launch_.roles, is_near))) return std::nullopt;
      throw std::runtime_error(shown + " does not name a role; expected one of " + joined(launch_.roles, ", ", &run::Role::name) +
                               ", as in {" + launch_.roles.front().name + ".hosts[0]}");
    }
    PlaceholderFiller of_role(
        launch_, runtime_,
        {.id = view_.id % group->size, .node = index(group->node(view_.id)), .at_home = view_.at_home, .changes = view_.changes});
    of_role.in_list_ = in_list_;
    of_role.has_other_ports_ = has_other_ports_;
    if (std::optional<std::string> value = of_role.own_value_of(inside, shown)) return value;
    refuse(shown, known);
  }

  [[noreturn]] void refuse(const std::string& shown, const std::vector<std::string>& known) const {
    const auto braced = [](std::string_view one) { return "{" + std::string(one) + "}"; };
    std::vector<std::string> of_roles;
    for (const run::Role& role : launch_.roles) {
      for (const std::string& name : known) of_roles.push_back(braced(role.name + "." + name));
    }
    const std::string hint = did_you_mean(shown, std::vector<std::string_view>(of_roles.begin(), of_roles.end()));
    if (!hint.empty()) throw std::runtime_error(shown + " is not a placeholder; " + hint);
    throw std::runtime_error(
        shown + " is not a placeholder; expected " + joined(known, ", ", braced) + ", or a form such as {other_addresses}" +
        (of_roles.empty() ? "" : ". A placeholder may also begin with a role, as in {" + launch_.roles.front().name + ".hosts}"));
  }

  [[nodiscard]] std::string id_text(std::size_t id) const { return std::to_string(launch_.start.first_id + id); }

  /// {other_NAME} is the list {NAME} without this node's entry, and {other_ids} has the ids. Nothing for other names.
  std::optional<std::vector<std::string>> list_of_others(std::string_view name, std::string& separator) {
    if (!name.starts_with(kOtherPrefix) || view_.node >= launch_.nodes) return std::nullopt;
    if (!has_other_ports_ && !name.ends_with("_ports") && !name.ends_with("_addresses")) return std::nullopt;
    std::vector<std::string> entries = list(name.substr(kOtherPrefix.size()), separator);
    for (std::size_t id = entries.size(); name == "other_ids" && id < group().size; ++id) entries.push_back(id_text(id));
    if (entries.empty()) return std::nullopt;
    entries.erase(entries.begin() + static_cast<std::ptrdiff_t>(view_.node - group().first));
    return entries;
  }

  /// The nodes that lists have.
  [[nodiscard]] const run::Cluster::Group& group() const { return cluster_.group_of(run::node_at(view_.node)); }

  void expect_role_for(std::string_view name) const {
    if (!cluster_.has_roles() || view_.node < launch_.nodes) return;
    const auto in_role = [&](const run::Role& role) { return "{" + role.name + "." + std::string(name) + "}"; };
    throw std::runtime_error(
        "{" + std::string(name) + "} must begin with a role here; use " + listed(launch_.roles, "or", in_role) +
        (launch_.roles.size() == 1 ? "" : ". If several roles serve requests, write one placeholder for each of those roles"));
  }

  std::optional<std::string> own_value_of(std::string_view inside, const std::string& shown) {
    const std::string_view name = inside.substr(0, inside.find('[')), index = inside.substr(name.size());
    const std::vector<std::string> known = placeholder_names(launch_);
    if (is_list_of_members(name)) expect_role_for(name);
    const bool is_of_run = name == "id" || name == "version" || std::ranges::count(launch_.choices, name, &Launch::Choice::name) > 0;
    if (!is_of_run && std::ranges::count(known, name.substr(name.starts_with(kAdvertised) ? kAdvertised.size() : 0)) > 0)
      expect_role_for(name);
    if (std::optional<std::string> value = single(name, view_.node)) {
      if (!index.empty())
        throw std::runtime_error(shown + " has an index, but {" + std::string(name) + "} is not a list" +
                                 (name == "host" ? "; use {hosts}" : ""));
      return value;
    }
    std::string separator = ",";
    std::vector<std::string> entries = is_list_of_members(name) ? list_of_members(name, separator) : list(name, separator);
    if (const auto others = entries.empty() ? list_of_others(name, separator) : std::nullopt) {
      if (others->empty() && !index.empty()) throw std::runtime_error(shown + " refers to another node, but there is only one node");
      entries = *others;
    } else if (entries.empty()) {
      if (!looks_like_placeholder(name, known) && !(cluster_.has_roles() && names::plain_word(name) == "hostname")) return std::nullopt;
      refuse(shown, known);
    }
    if (index.empty()) return joined(entries, separator);
    std::size_t node = entries.size();
    const char* const end = std::from_chars(index.data() + 1, index.data() + index.size(), node).ptr;
    if (node >= entries.size() || std::string_view(end, index.data() + index.size()) != "]")
      throw std::runtime_error(shown + " has an invalid index; expected an index from 0 to " + std::to_string(entries.size() - 1));
    return entries[node];
  }

  /// Outside an image, the node's directory is the image's root, and the node's own {folder} lies below it.
  [[nodiscard]] std::string folder_of(std::size_t node) const {
    const std::string folder = runtime_->seen_folder() + "/" + node_name(run::node_at(node), launch_.roles);
    const bool is_seen_from_outside = launch_.container_of(node) != nullptr && view_.at_home != node;
    return is_seen_from_outside ? folder + folder : folder;
  }

  std::optional<std::string> single(std::string_view name, std::size_t node) {
    if (name == "id") return view_.is_client ? std::to_string(view_.id) : id_text(view_.id);
    if (name == "nodes") return std::to_string(group().size);
    if (name == "version" && !launch_.versions.order.empty())
      return launch_.versions.order[node < launch_.nodes ? view_.changes->versions.of(run::node_at(node)) : 0];
    if (name == "identity" && !launch_.members.empty() && node < launch_.nodes)
      return id_text(node - group().first + group().size * view_.changes->members.returns_of(run::node_at(node)));
    const std::string called = node_name(run::node_at(node), launch_.roles);
    if (name == "folder") return runtime_ == nullptr ? "" : folder_of(node);
    const bool simulated = runtime_ != nullptr && runtime_->kind() == RuntimeKind::sim;
    std::string host = cluster_.has_roles() && simulated ? called : "127.0.0.1";
    if (name == "host" && cluster_.has_roles()) return host;
    for (const Launch::Choice& choice : launch_.choices) {
      if (choice.name == name) return choice.values[choice.chosen];
    }
    const bool advertised = name.starts_with(kAdvertised);
    if (advertised) name.remove_prefix(kAdvertised.size());
    for (const std::string& prefix : port_prefixes(launch_)) {
      if (name != prefix + "port" && name != prefix + "address") continue;
      if (node >= launch_.nodes)
        throw NoOwnPort("{" + std::string(name) +
                        "} is available only in a process that belongs to a node; use a list such as {addresses} instead");
      if (runtime_ == nullptr) return "";
      const std::string port = prefix.substr(0, prefix.size() - 1);
      const bool own = simulated || (!advertised && view_.at_home == node);
      return (name.ends_with("port") ? "" : host + ":") +
             std::to_string(own ? own_port_of(launch_, *runtime_, port, node) : runtime_->reached_port(port, node));
    }
    return std::nullopt;
  }

  /// One entry for each node, or none if there is no such list.
  std::vector<std::string> list(std::string_view name, std::string& separator) {
    std::vector<std::string> entries;
    for (const Launch::List& own : launch_.lists) {
      if (own.name != name) continue;
      if (in_list_) throw std::runtime_error("the list {" + own.name + "} cannot be used in the definition of a list");
      separator = own.separator;
      for (std::size_t id = 0; id < group().size; ++id) {
        PlaceholderFiller entry(launch_, runtime_,
                                {.id = id, .node = group().first + id, .at_home = view_.at_home, .changes = view_.changes});
        entry.in_list_ = true;
        entries.push_back(entry.filled(own.each));
      }
      return entries;
    }
    const std::size_t plural = name.ends_with("ports") || (name == "hosts" && cluster_.has_roles()) ? 1
                               : name.ends_with("addresses")                                        ? 2
                                                                                                    : 0;
    for (std::size_t node = group().first; plural > 0 && node < group().first + group().size; ++node) {
      if (std::optional<std::string> entry = single(name.substr(0, name.size() - plural), node)) entries.push_back(std::move(*entry));
    }
    return entries;
  }

  const Launch& launch_;
  bool has_other_ports_ = false;  ///< of the text that is being filled
  Runtime* runtime_;
  PointOfView view_;
  const run::Cluster cluster_;
  bool in_list_ = false;
};

}  // namespace

PointOfView view_of_node(const Launch& launch, std::size_t node, const run::Changes& changes) {
  return {.id = node - launch.cluster().group_of(run::node_at(node)).first, .node = node, .changes = &changes};
}

PointOfView view_of_client(const Launch& launch, std::size_t session) {
  return {.id = session, .node = launch.roles.empty() ? session % launch.nodes : launch.nodes, .is_client = true};
}

std::uint16_t own_port_of(const Launch& launch, Runtime& runtime, const std::string& name, std::size_t node) {
  const NodeContainer* const container = launch.container_of(node);
  if (name.empty() && container != nullptr && container->port != 0) return container->port;
  const auto& fixed = launch.of_node(node).fixed_ports;
  const auto found = fixed.find(name);
  return found != fixed.end() && runtime.kind() == RuntimeKind::sim ? found->second : runtime.own_port(name, node);
}

std::vector<std::string> placeholder_names(const Launch& launch) {
  std::vector<std::string> names{"id", "nodes", "folder"};
  if (!launch.roles.empty()) names.insert(names.end(), {"host", "hosts"});
  if (!launch.members.empty()) names.insert(names.end(), {run::kMembersName, "identity"});
  if (!launch.versions.order.empty()) names.emplace_back("version");
  for (const std::string& prefix : port_prefixes(launch)) {
    for (const std::string_view form : kPortForms) names.push_back(prefix + std::string(form));
  }
  for (const Launch::List& list : launch.lists) names.push_back(list.name);
  for (const Launch::Choice& choice : launch.choices) names.push_back(choice.name);
  return names;
}

std::string filled_in(std::string_view text, const Launch& launch, Runtime& runtime, const PointOfView& view) {
  return PlaceholderFiller(launch, &runtime, view).filled(text);
}

std::optional<std::string> wrong_placeholder(const Launch& launch) try {
  const auto check = [&](std::string_view text, const PointOfView& view) { (void)PlaceholderFiller(launch, nullptr, view).filled(text); };
  for (const std::string& command : {launch.client, launch.ready, launch.init}) check(command, view_of_client(launch, 0));
  for (const auto& [name, command] : launch.finally) check(command, view_of_client(launch, 0));
  for (const Launch::Process& process : launch.processes) {
    const PointOfView view = view_of_node(launch, process.node);
    for (const std::string& command : {process.command, process.first_start, process.join_command}) check(command, view);
    for (const auto& [name, text] : process.files) check(text, view);
    if (process.node == launch.nodes) continue;
    if (const NodeContainer* const container = launch.container_of(process.node)) {
      for (const auto& words : {container->entrypoint, container->command, std::optional(container->healthcheck)}) {
        for (const std::string& word : words.value_or(NodeContainer::Words())) check(word, view);
      }
      for (const auto& [name, value] : container->environment) check(value, view);
    }
    const Launch::OfRole& role = launch.of_node(process.node);
    check(role.setup.empty() ? launch.setup : role.setup, view);
    for (const auto& [name, value] : launch.roles.empty() ? launch.environment : role.environment) check(value, view);
    for (const Launch::MemberCommands& group : launch.members) {
      if (group.rules.nodes.contains(run::node_at(process.node))) check(group.add, view), check(group.remove, view);
    }
    if (launch.versions.rules.nodes.contains(run::node_at(process.node))) check(launch.versions.finalize, view);
    for (const Launch::OwnFault& fault : launch.faults) {
      if (launch.cluster().targets(fault.name).contains(run::node_at(process.node))) check(fault.command, view), check(fault.undo, view);
    }
  }
  return std::nullopt;
} catch (const std::runtime_error& error) {
  return error.what();
}

}  // namespace clio
