// Scenario files (docs/formats/maelstrom-scenario.md). Tested by tests/testing/maelstrom/scenario_file_test.cpp.

#include "src/testing/maelstrom/scenario_file.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "checker/support/sort_and_unique.hpp"
#include "src/support/json/members.hpp"

namespace clio::maelstrom {
namespace {

using ScenarioJson = nlohmann::ordered_json;
using NodeGroups = std::vector<std::vector<run::Node>>;

constexpr std::string_view kScenarioFormat = "clio-maelstrom-scenario";
constexpr Micros kScenarioTimeMax = 1'000'000'000 * kSecond;

/// Exact, without trailing zeros: "1.25".
std::string scenario_seconds(Micros time) {
  std::string text = std::to_string(std::abs(time) / kSecond) + "." + std::to_string(kSecond + std::abs(time) % kSecond).substr(1);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return time < 0 ? "-" + text : text;
}

Fault::Links links_between_groups(const NodeGroups& groups) {
  Fault::Links links;
  for (const auto& senders : groups) {
    for (const auto& receivers : groups) {
      if (&senders == &receivers) continue;
      for (const run::Node from : senders) {
        for (const run::Node to : receivers) links.emplace_back(from, to);
      }
    }
  }
  sort_and_unique(links);
  return links;
}

/// Each node joins the first group whose first node it reaches. A ring has no groups, so the caller must check the result.
NodeGroups guessed_groups(const Fault::Links& blocked, std::size_t nodes) {
  NodeGroups groups;
  for (std::size_t i = 0; i < nodes; ++i) {
    const run::Node node = run::node_at(i);
    const auto reached = std::ranges::find_if(
        groups, [&](const std::vector<run::Node>& group) { return !std::ranges::binary_search(blocked, std::pair(node, group.front())); });
    (reached == groups.end() ? groups.emplace_back() : *reached).push_back(node);
  }
  return groups;
}

std::string scenario_fault_members(const Fault& fault, const Test& test) {
  const auto names = [&](const std::vector<run::Node>& nodes) {
    return "[" + joined(nodes, ", ", [&](run::Node node) { return Value(test.nodes[index(node)]).to_json(); }) + "]";
  };
  const auto link_names = [&](const auto& link) { return names({link.first, link.second}); };
  std::string blocked = R"("blocked": [)" + joined(fault.blocked, ", ", link_names) + "]";
  switch (fault.kind) {
    case Fault::Kind::partition:
      if (const NodeGroups groups = guessed_groups(fault.blocked, test.nodes.size()); links_between_groups(groups) == fault.blocked) {
        return R"("groups": [)" + joined(groups, ", ", names) + "]";
      }
      return blocked;
    case Fault::Kind::hold: return blocked + (fault.overtaken ? R"(, "overtaken": true)" : "");
    case Fault::Kind::loss:
    case Fault::Kind::duplication: return R"("ratio": )" + Value(fault.ratio).to_json();
    case Fault::Kind::clock: return R"("nodes": )" + names(fault.nodes) + R"(, "jump": )" + scenario_seconds(fault.amount);
    default: break;
  }
  return R"("nodes": )" + names(fault.nodes);
}

/// Throws WrongMember.
class ScenarioFileReader {
 public:
  explicit ScenarioFileReader(const Test& test) : test_(test) {}

  Scenario read(const ScenarioJson& json) {
    Members members(json, "", "the scenario");
    check_head(members);
    Scenario scenario = test_.as_scenario();
    scenario.plan.emplace();
    scenario.schedule.emplace();
    duration_ = scenario.duration = seconds(members, "duration", 0, kScenarioTimeMax);
    if (const ScenarioJson* const found = members.find("reseed")) {
      Members reseed(*found, "reseed");
      scenario.reseed = {seconds(reseed, "at", 0, kScenarioTimeMax),
                         static_cast<std::uint64_t>(reseed.number("seed", 0, std::numeric_limits<std::int64_t>::max()))};
      reseed.nothing_else();
    }
    each(members.find("operations"), "operations",
         [&](const ScenarioJson& one, const std::string& where) { scenario.plan->push_back(operation({one, where})); });
    each(members.find("faults"), "faults",
         [&](const ScenarioJson& one, const std::string& where) { scenario.schedule->push_back(fault({one, where})); });
    members.nothing_else();
    const auto earlier = [](const auto& a, const auto& b) { return a.at < b.at; };
    std::stable_sort(scenario.plan->begin(), scenario.plan->end(), earlier);
    std::stable_sort(scenario.schedule->begin(), scenario.schedule->end(), earlier);
    return scenario;
  }

 private:
  void check_head(Members& members) const {
    const std::string format = '"' + std::string(kScenarioFormat) + '"';
    const ScenarioJson* const found = members.find("format");
    if (found == nullptr)
      throw WrongMember{"format is missing; expected " + format + " (scenarios of `clio record` have a different format)"};
    if (*found != std::string(kScenarioFormat)) expected("format", *found, format);
    if (const ScenarioJson& version = members.required("version"); version != 1) {
      expected("version", version, "1, the newest version that this Clio can read");
    }
    const std::string workload(name_of(test_.workload));
    if (const ScenarioJson* const named = members.find("workload"); named != nullptr && *named != workload) {
      expected("workload", *named, '"' + workload + "\", to match --workload");
    }
    (void)members.text("about");
  }

  template <class Use>
  static void each(const ScenarioJson* array, const std::string& where, const Use& use) {
    if (array == nullptr) return;
    if (!array->is_array()) expected(where, *array, "an array");
    for (std::size_t i = 0; i < array->size(); ++i) use((*array)[i], where + "[" + std::to_string(i) + "]");
  }

  static Micros seconds(Members& members, const std::string& name, Micros least, Micros most, const std::string& why = "") {
    const ScenarioJson& value = members.required(name);
    const double time = value.is_number() ? std::round(value.get<double>() * kSecond) : 0;
    if (!value.is_number() || time < static_cast<double>(least) || time > static_cast<double>(most)) {
      expected(members.path(name), value, "a number of seconds from " + scenario_seconds(least) + " to " + scenario_seconds(most) + why);
    }
    return static_cast<Micros>(time);
  }
  Micros beginning(Members& members) const { return seconds(members, "at", 0, duration_, " (the scenario's duration)"); }

  [[nodiscard]] Call operation(Members members) const {
    const Micros at = beginning(members);
    const ScenarioJson& worker = members.required("worker");
    if (!worker.is_number_unsigned() || worker.get<std::uint64_t>() >= test_.concurrency) {
      expected(members.path("worker"), worker,
               "a whole number below " + std::to_string(test_.concurrency) + " (the value of --concurrency)");
    }
    (void)members.required("f");
    Invocation invocation{.worker = worker.get<std::size_t>(), .f = members.text("f")};
    if (const ScenarioJson* const value = members.find("value")) invocation.value = value_in(*value, members.path("value"));
    if (const ScenarioJson* const name = members.find("node")) {
      if (test_.workload != Workload::lin_kv) throw WrongMember{members.path("node") + " is supported only by the lin-kv workload"};
      invocation.node = index(node_named(*name, members.path("node")));
    }
    members.nothing_else();
    return call_of(at, std::move(invocation));
  }

  [[nodiscard]] Fault fault(Members members) const {
    Fault fault;
    const ScenarioJson& name = members.required("fault");
    const std::optional<Fault::Kind> kind =
        name == "hold" ? Fault::Kind::hold : nemesis_named(name.is_string() ? name.get<std::string>() : "");
    if (!kind) expected(members.path("fault"), name, "one of " + joined(nemesis_names(), ", ") + ", hold");
    fault.kind = *kind;
    fault.at = beginning(members);
    fault.until = seconds(members, "until", fault.at, kScenarioTimeMax);
    if (fault.kind == Fault::Kind::partition) {
      fault.blocked = partition(members);
    } else if (fault.kind == Fault::Kind::hold) {
      fault.blocked = links(members.required("blocked"), members.path("blocked"));
      fault.overtaken = members.truth("overtaken", false);
    } else if (fault.kind == Fault::Kind::loss || fault.kind == Fault::Kind::duplication) {
      (void)members.required("ratio");
      fault.ratio = members.ratio("ratio", 0);
    } else {
      fault.nodes = nodes(members.required("nodes"), members.path("nodes"));
    }
    if (fault.kind == Fault::Kind::clock) fault.amount = seconds(members, "jump", -kScenarioTimeMax, kScenarioTimeMax);
    members.nothing_else();
    return fault;
  }

  Fault::Links partition(Members& members) const {
    const ScenarioJson* const groups = members.find("groups");
    const ScenarioJson* const blocked = members.find("blocked");
    if ((groups == nullptr) == (blocked == nullptr))
      throw WrongMember{members.path("fault") + R"( is "partition", which needs exactly one of the fields "groups" and "blocked")"};
    if (blocked != nullptr) return links(*blocked, members.path("blocked"));
    NodeGroups sides;
    std::vector<bool> placed(test_.nodes.size());
    each(groups, members.path("groups"), [&](const ScenarioJson& group, const std::string& where) {
      for (const run::Node node : sides.emplace_back(nodes(group, where))) {
        if (placed[index(node)]) throw WrongMember{where + " has " + test_.nodes[index(node)] + ", which is also in another group"};
        placed[index(node)] = true;
      }
    });
    if (const auto left = std::ranges::find(placed, false); left != placed.end()) {
      const std::string& name = test_.nodes[static_cast<std::size_t>(left - placed.begin())];
      throw WrongMember{members.path("groups") + " is missing " + name + "; every node must be in exactly one of the groups"};
    }
    return links_between_groups(sides);
  }

  [[nodiscard]] Fault::Links links(const ScenarioJson& pairs, const std::string& path) const {
    Fault::Links links;
    each(&pairs, path, [&](const ScenarioJson& link, const std::string& where) {
      const std::vector<run::Node> ends = nodes(link, where);
      if (ends.size() != 2) expected(where, link, "a sender and a receiver");
      links.emplace_back(ends[0], ends[1]);
    });
    sort_and_unique(links);
    return links;
  }

  [[nodiscard]] run::Node node_named(const ScenarioJson& name, const std::string& where) const {
    const auto found = std::ranges::find_if(test_.nodes, [&](const std::string& node) { return name == node; });
    if (found == test_.nodes.end()) expected(where, name, "one of the nodes " + joined(test_.nodes, ", "));
    return run::node_at(static_cast<std::size_t>(found - test_.nodes.begin()));
  }

  [[nodiscard]] std::vector<run::Node> nodes(const ScenarioJson& names, const std::string& where) const {
    std::vector<run::Node> places;
    each(&names, where, [&](const ScenarioJson& name, const std::string& here) {
      const run::Node place = node_named(name, here);
      if (std::ranges::contains(places, place)) throw WrongMember{where + " has " + test_.nodes[index(place)] + " twice"};
      places.push_back(place);
    });
    if (places.empty()) expected(where, names, "at least one node");
    return places;
  }

  const Test& test_;
  Micros duration_ = 0;
};

}  // namespace

std::string scenario_text(const Scenario& scenario, const Test& test) {
  const auto one_a_line = [](const auto& parts, const auto& members) {
    return parts.empty() ? "[]" : "[\n    {" + joined(parts, "},\n    {", members) + "}\n  ]";
  };
  const auto operation = [&](const Call& call) {
    const Invocation planned = invocation_of(call);
    const std::string node = planned.node ? R"(, "node": )" + Value(test.nodes[*planned.node]).to_json() : "";
    return R"("at": )" + scenario_seconds(call.at) + R"(, "worker": )" + std::to_string(planned.worker) + node + R"(, "f": )" +
           Value(planned.f).to_json() + (planned.value.is_null() ? "" : R"(, "value": )" + planned.value.to_json());
  };
  const auto fault = [&](const Fault& one) {
    return R"("at": )" + scenario_seconds(one.at) + R"(, "until": )" + scenario_seconds(one.until) + R"(, "fault": ")" +
           std::string(nemesis_name(one.kind)) + "\", " + scenario_fault_members(one, test);
  };
  const std::string reseed = !scenario.reseed ? ""
                                              : ",\n  \"reseed\": {\"at\": " + scenario_seconds(scenario.reseed->at) +
                                                    ", \"seed\": " + std::to_string(scenario.reseed->seed) + "}";
  return "{\n  \"format\": \"" + std::string(kScenarioFormat) + "\",\n  \"version\": 1,\n  \"workload\": \"" +
         std::string(name_of(test.workload)) + "\",\n  \"duration\": " + scenario_seconds(scenario.duration) + reseed +
         ",\n  \"operations\": " + one_a_line(*scenario.plan, operation) + ",\n  \"faults\": " + one_a_line(*scenario.schedule, fault) +
         "\n}\n";
}

Result<Scenario, std::string> read_scenario(std::string_view text, const Test& test) {
  try {
    return ScenarioFileReader(test).read(parsed(text));
  } catch (const WrongMember& wrong) {
    return Unexpected(wrong.message);
  }
}

}  // namespace clio::maelstrom
