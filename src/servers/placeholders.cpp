// Commands are full of braces that mean something else: ${id}, awk's {print}, JSON. So only known names are replaced, and only what is
// almost a known name is refused.
//
// Tested by tests/servers/placeholders_test.cpp.
#include "src/servers/placeholders.hpp"

#include <algorithm>
#include <charconv>
#include <stdexcept>

#include "adapters/names/names.hpp"
#include "src/runtime/runtime.hpp"
#include "src/text/joined.hpp"

namespace clio {
namespace {

constexpr std::string_view kAdvertised = "advertised_";
constexpr std::string_view kPortForms[] = {"port", "ports", "address", "addresses"};
/// What newcomers guess. A server would accept these as they are: all nodes would share a folder named {data}, for example.
constexpr std::string_view kGuessedPlaceholders[] = {"data", "dir", "datadir", "directory", "peers", "seed"};

/// What placeholders of a port begin with: "", "peer_", ...
std::vector<std::string> port_prefixes(const Launch& launch) {
  std::vector<std::string> prefixes{"", "peer_"};
  for (const std::string& port : launch.ports) {
    if (std::find(prefixes.begin(), prefixes.end(), port + "_") == prefixes.end()) prefixes.push_back(port + "_");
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
  return std::any_of(known.begin(), known.end(), is_near) || std::any_of(std::begin(kPortForms), std::end(kPortForms), is_port);
}

class PlaceholderFiller {
 public:
  PlaceholderFiller(const Launch& launch, Runtime& runtime, const PointOfView& view) : launch_(launch), runtime_(runtime), view_(view) {}

  std::string filled(std::string_view text) {
    constexpr std::string_view kInName = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-[]";
    std::string result;
    for (std::size_t at = 0; at < text.size(); ++at) {
      const bool opens = text[at] == '{' && (at == 0 || text[at - 1] != '$');
      const std::size_t end = opens ? text.find_first_not_of(kInName, at + 1) : std::string_view::npos;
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
    const std::string_view name = inside.substr(0, inside.find('[')), index = inside.substr(name.size());
    const std::string shown = "{" + std::string(inside) + "}";
    if (std::optional<std::string> value = single(name, view_.node)) {
      if (!index.empty()) throw std::runtime_error(shown + " has an index, but {" + std::string(name) + "} is no list");
      return value;
    }
    std::string separator = ",";
    const std::vector<std::string> entries = list(name, separator);
    if (entries.empty()) {
      const std::vector<std::string> known = placeholder_names(launch_);
      if (!looks_like_placeholder(name, known)) return std::nullopt;
      throw std::runtime_error(shown + " is no placeholder; expected " +
                               joined(known, ", ", [](const std::string& one) { return "{" + one + "}"; }));
    }
    if (index.empty()) return joined(entries, separator);
    std::size_t node = entries.size();
    const char* const end = std::from_chars(index.data() + 1, index.data() + index.size(), node).ptr;
    if (node >= entries.size() || std::string_view(end, index.data() + index.size()) != "]")
      throw std::runtime_error(shown + " names no node; expected an index from 0 to " + std::to_string(entries.size() - 1));
    return entries[node];
  }

  std::optional<std::string> single(std::string_view name, std::size_t node) {
    if (name == "id") return std::to_string(view_.id);
    if (name == "nodes") return std::to_string(launch_.nodes);
    if (name == "folder") return runtime_.seen_folder() + "/n" + std::to_string(node);
    for (const Launch::Choice& choice : launch_.choices) {
      if (choice.name == name) return choice.values[choice.chosen];
    }
    const bool advertised = name.starts_with(kAdvertised);
    if (advertised) name.remove_prefix(kAdvertised.size());
    for (const std::string& prefix : port_prefixes(launch_)) {
      if (name != prefix + "port" && name != prefix + "address") continue;
      if (node >= launch_.nodes) throw NoOwnPort("a process beside the nodes has no {" + std::string(name) + "}; use a list");
      const std::string port = prefix.substr(0, prefix.size() - 1);
      const bool own = !advertised && view_.at_home == node;
      return (name.ends_with("port") ? "" : "127.0.0.1:") +
             std::to_string(own ? runtime_.own_port(port, node) : runtime_.reached_port(port, node));
    }
    return std::nullopt;
  }

  /// One entry for each node, or none if there is no such list.
  std::vector<std::string> list(std::string_view name, std::string& separator) {
    std::vector<std::string> entries;
    for (const Launch::List& own : launch_.lists) {
      if (own.name != name) continue;
      if (in_list_) throw std::runtime_error("the list {" + own.name + "} cannot be used inside a list");
      separator = own.separator;
      for (std::size_t node = 0; node < launch_.nodes; ++node) {
        PlaceholderFiller entry(launch_, runtime_, {.id = node, .node = node, .at_home = view_.at_home});
        entry.in_list_ = true;
        entries.push_back(entry.filled(own.each));
      }
      return entries;
    }
    const std::size_t plural = name.ends_with("ports") ? 1 : name.ends_with("addresses") ? 2 : 0;
    for (std::size_t node = 0; plural > 0 && node < launch_.nodes; ++node) {
      if (std::optional<std::string> entry = single(name.substr(0, name.size() - plural), node)) entries.push_back(std::move(*entry));
    }
    return entries;
  }

  const Launch& launch_;
  Runtime& runtime_;
  PointOfView view_;
  bool in_list_ = false;
};

}  // namespace

std::vector<std::string> placeholder_names(const Launch& launch) {
  std::vector<std::string> names{"id", "nodes", "folder"};
  for (const std::string& prefix : port_prefixes(launch)) {
    for (const std::string_view form : kPortForms) names.push_back(prefix + std::string(form));
  }
  for (const Launch::List& list : launch.lists) names.push_back(list.name);
  for (const Launch::Choice& choice : launch.choices) names.push_back(choice.name);
  return names;
}

std::string filled_in(std::string_view text, const Launch& launch, Runtime& runtime, const PointOfView& view) {
  return PlaceholderFiller(launch, runtime, view).filled(text);
}

}  // namespace clio
