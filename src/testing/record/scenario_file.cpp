// Scenarios are JSON objects; every member is known, and every value is checked where it is read.
//
// Tested by tests/store/record_test.cpp, scenario_files_test.cpp and scenario_steps_test.cpp.

#include "src/testing/record/scenario_file.hpp"

#include <algorithm>
#include <boost/algorithm/string/split.hpp>
#include <charconv>

#include "checker/history/duration.hpp"
#include "checker/models/catalogue.hpp"
#include "src/testing/record/by_hand.hpp"
#include "src/support/json/members.hpp"
#include "src/testing/record/settings.hpp"
#include "src/simulator/scenario/fault_table.hpp"
#include "src/store/hand/hand_run.hpp"
#include "src/store/script/script.hpp"

namespace clio {
namespace {

using OrderedJson = nlohmann::ordered_json;

constexpr std::int64_t kLongest = 3600 * store::kSecond;

void refuse_swarm(const Setting& setting, const OrderedJson& value, const std::string& where) {
  if (setting.name == "faults" && run::names_swarm(setting_text(value, where))) expected(where, value, "a fault list without \"swarm\", because a scenario describes a single run");
}

const store::Entry& script_in(const OrderedJson& lines, const std::string& name) {
  if (!store::names_script(name)) expected("settings.protocol", name, "the name of the scenario's script, such as \"chain.lua\"");
  const bool has_lines = lines.is_array() && std::all_of(lines.begin(), lines.end(), [](const OrderedJson& line) { return line.is_string(); });
  if (!has_lines) expected("script", lines, "an array with the lines of a Lua script");
  std::string text;
  for (std::size_t i = 0; i < lines.size(); ++i) text += (i == 0 ? "" : "\n") + lines[i].get<std::string>();
  const Result<const store::Entry*, std::string> entry = store::script_protocol(name, text);
  if (!entry) throw WrongMember{entry.error()};
  return **entry;
}

/// `script` is null if the scenario contains none.
void read_settings(const OrderedJson& json, const OrderedJson* script, store::RunConfig& config) {
  Members members(json, "settings");
  // In the table's order: the protocol first, for it decides the defaults of the others.
  for (const Setting& setting : settings()) {
    const OrderedJson* value = members.find(std::string(setting.name));
    const std::string where = members.path(std::string(setting.name));
    if (value == nullptr && setting.name == "protocol") throw WrongMember{where + " is missing; if the scenario is not for the included store, pass --server, --server-file or --launch"};
    if (value == nullptr) continue;
    refuse_swarm(setting, *value, where);
    if (setting.name == "protocol" && script != nullptr) config = default_config(script_in(*script, setting_text(*value, where)));
    else if (const auto wrong = setting.set(config, setting_text(*value, where))) expected(where, *value, *wrong);
  }
  members.nothing_else();
  if (const auto wrong = contradiction_in(config)) throw WrongMember{"settings: " + *wrong};
}

/// In a scenario of servers, this stands for the system's own preference.
constexpr std::string_view kUsualReads = "primary";

void read_settings_of_servers(const OrderedJson& json, ServersScenario& scenario, RuntimeKind runtime, const OwnFaultNames& own) {
  run::Scenario& config = scenario.config;
  Members members(json, "settings");
  for (const Setting& setting : settings()) {
    const OrderedJson* value = members.find(std::string(setting.name));
    const std::string where = members.path(std::string(setting.name));
    if (value == nullptr) continue;
    if (setting.name == "nodes" && !config.roles.empty()) throw WrongMember{where + " cannot be used with a server file that has roles; set the node counts in the scenario's \"roles\""};
    if ((setting.kinds & kStartedServers) == 0) throw WrongMember{where + " applies only to the included store, and cannot be used with --server or --system"};
    refuse_swarm(setting, *value, where);
    if (setting.name == "faults") {
      const Result<run::Faults, std::string> faults = faults_of_servers(setting_text(*value, where), runtime, own);
      if (!faults) throw WrongMember{where + ": " + faults.error()};
      config.faults = *faults;
    } else if (const auto wrong = setting.set(config, setting_text(*value, where))) {
      expected(where, *value, *wrong);
    } else if (setting.name == "reads" && *value != kUsualReads) {
      scenario.reads = setting_text(*value, where);
    }
  }
  members.nothing_else();
}

/// An operation in the clients' protocol. One without a key gets `key`.
Value operation_in(OrderedJson json, const std::string& where, run::Key key) {
  const bool named = json.is_object() && json.contains("op") && json["op"].is_string();
  if (!named || json["op"] == "txn" || json["op"] == "ready" || json.contains("id") || json.contains("txn"))
    expected(where, json, R"(an operation without an id, such as {"op": "append", "key": "k0", "value": 1})");
  if (json["op"] == "scan" && !json.contains("key")) return value_in(json, where);
  if (!json.contains("key")) json["key"] = "k" + std::to_string(key);
  if (!json["key"].is_string()) expected(where + ".key", json["key"], "the name of a key, such as \"k0\"");
  return value_in(json, where);
}

Value request_in(const OrderedJson& json, const std::string& where, run::Key key) {
  if (!json.is_object() || json.value("op", OrderedJson()) != "txn") return operation_in(json, where, key);
  Members members(json, where);
  (void)members.find("op");
  const OrderedJson& given = members.required("txn");
  members.nothing_else();
  if (!given.is_array() || given.empty()) expected(members.path("txn"), given, "an array of at least one operation");
  Value::Array steps;
  for (const OrderedJson& step : given) steps.push_back(operation_in(step, members.path("txn") + "[" + std::to_string(steps.size()) + "]", key));
  return Value::object({{"op", "txn"}, {"txn", std::move(steps)}});
}

/// `protocol` is null for servers.
void read_plan(const OrderedJson& json, run::Scenario& config, const store::Entry* protocol) {
  if (!json.is_array()) expected("plan", json, "an array of operations");
  run::Plan& plan = config.plan.emplace();
  std::int64_t most = 0;
  for (std::size_t i = 0; i < json.size(); ++i) {
    Members members(json[i], "plan[" + std::to_string(i) + "]");
    run::Call& call = plan.emplace_back();
    call.session = static_cast<std::size_t>(members.number("session", 0, static_cast<std::int64_t>(config.workload.sessions) - 1));
    const OrderedJson* const request = protocol == nullptr ? members.find("request") : nullptr;
    if (request != nullptr && members.find("op") != nullptr) throw WrongMember{members.path("op") + " and " + members.path("request") + " cannot be used together"};
    if (request == nullptr && !config.workload.object.empty() && members.find("op") == nullptr) throw WrongMember{members.path("request") + " is missing"};
    call.operation = request != nullptr ? run::Operation::write : members.choice("op", std::array{run::Operation::read, run::Operation::write, run::Operation::cas});
    call.key = static_cast<run::Key>(members.number("key", 0, static_cast<std::int64_t>(config.workload.keys) - 1, 0));
    call.at = members.number("at", 0, kLongest, 0);
    call.think = members.number("think", 0, kLongest, 0);
    if (members.find("node") != nullptr) call.node = static_cast<std::size_t>(members.number("node", 0, static_cast<std::int64_t>(config.nodes) - 1));
    if (request != nullptr) {
      call.request = request_in(*request, members.path("request"), call.key);
      call.adapts = call.steps() == nullptr && members.truth("adapts", false);
    }
    if (request != nullptr ? call.adapts : call.operation != run::Operation::read) call.value = members.number("value", 1, std::numeric_limits<std::int64_t>::max(), most + 1);
    most = std::max(most, call.value);
    members.nothing_else();
  }
}

/// One of the first `nodes`: by its number, or with roles by its name.
run::Node node_in(const OrderedJson& json, const std::string& where, std::size_t nodes, const run::Roles& roles, const std::string& otherwise) {
  std::vector<std::string> names;
  for (const run::Node node : run::NodeSet::first(nodes)) {
    names.push_back(node_name(node, roles));
    if (json == names.back() || (roles.empty() && json.is_number_integer() && json == index(node))) return node;
  }
  expected(where, json, roles.empty() ? otherwise + " from 0 to " + std::to_string(nodes - 1) : "one of " + joined(names, ", "));
}

run::NodeSet node_set(const OrderedJson& json, const std::string& where, std::size_t nodes, const run::Roles& roles) {
  run::NodeSet set;
  if (!json.is_array()) expected(where, json, "an array of nodes");
  for (const OrderedJson& node : json) set.insert(node_in(node, where, nodes, roles, "nodes"));
  return set;
}

/// A role that the file does not name keeps its first count.
void read_roles(const OrderedJson* json, run::Roles roles, run::Scenario& config) {
  if (json != nullptr && roles.empty()) throw WrongMember{"the scenario has \"roles\", which requires a server file that defines roles"};
  if (json != nullptr) {
    Members members(*json, "roles");
    for (run::Role& role : roles) role.nodes = static_cast<std::size_t>(members.number(role.name, 1, run::kNodesMax - 1, static_cast<std::int64_t>(role.nodes)));
    members.nothing_else();
  }
  if (nodes_in(roles) >= run::kNodesMax) throw WrongMember{"the roles have " + std::to_string(nodes_in(roles)) + " nodes in total; expected at most " + std::to_string(run::kNodesMax - 1)};
  if (!roles.empty()) config.nodes = nodes_in(roles);
  config.roles = std::move(roles);
}

run::Fault::Kind kind_in(Members& fault, run::FaultSubjects subject) {
  const std::vector<run::Fault::Kind> kinds = run::scheduled_kinds(subject);
  const OrderedJson* const name = fault.find("fault");
  for (const run::Fault::Kind kind : kinds) {
    if (name != nullptr && name->is_string() && run::in_table_words(name->get<std::string>()) == name_of(kind)) return kind;
  }
  const std::string words = "one of " + joined(kinds, ", ", [](run::Fault::Kind kind) { return name_of(kind); });
  if (name == nullptr) throw WrongMember{fault.path("fault") + " is missing; expected " + words};
  expected(fault.path("fault"), *name, words);
}

void read_site(Members& members, run::Fault& fault) {
  constexpr std::int64_t kSkipMax = 100'000;
  const std::string site = members.text("site");
  const std::size_t plus = site.rfind("+0x");
  const char* const end = site.data() + site.size();
  const auto read = std::from_chars(plus == std::string::npos ? end : site.data() + plus + 3, end, fault.address, 16);
  if (plus == 0 || read.ec != std::errc() || read.ptr != end) expected(members.path("site"), members.required("site"), "a file and an address, such as \"kv+0x4a10\"");
  fault.name = site.substr(0, plus);
  fault.skip = static_cast<std::uint32_t>(members.number("skip", 0, kSkipMax, 0));
}

constexpr const char* kClientsAsEnd = "clients";

/// Only the included store has links to clients that can lose a message.
void read_message_fault(Members& members, run::Fault& fault, const run::Scenario& config, std::size_t reachable, bool servers) {
  const auto end_named = [&](const std::string& name) {
    const OrderedJson& end = members.required(name);
    const bool is_clients = !servers && fault.kind == run::Fault::Kind::loss && end == kClientsAsEnd;
    return is_clients ? run::kNobody : node_in(end, members.path(name), reachable, config.roles, "a whole number");
  };
  const run::Node from = end_named("from"), to = end_named("to");
  if (from == to) expected(members.path("to"), members.required("to"), "a receiver that differs from the sender");
  if (from != run::kNobody) fault.nodes = {from};
  if (to != run::kNobody) fault.side.insert(to);
  fault.skip = static_cast<std::uint32_t>(members.number("nth", 1, 1'000'000, 0));
  const bool is_old = servers && fault.kind == run::Fault::Kind::duplication && members.truth("old", false);
  if (fault.kind != run::Fault::Kind::loss && !is_old) fault.amount = members.number("amount", 1, kLongest);
  members.nothing_else();
}

void read_schedule(const OrderedJson& json, run::Scenario& config, const store::Entry* protocol) {
  const bool servers = protocol == nullptr;
  if (!json.is_array()) expected("schedule", json, "an array of faults");
  // A single server is cut off from its clients, which count as node 1.
  const std::size_t reachable = config.nodes + ((servers ? config.nodes == 1 : protocol->managed) ? 1 : 0);
  std::vector<run::Fault> schedule;
  for (std::size_t i = 0; i < json.size(); ++i) {
    using Kind = run::Fault::Kind;
    using run::Cut;
    const std::string where = "schedule[" + std::to_string(i) + "]";
    Members members(json[i], where);
    run::Fault fault;
    fault.kind = kind_in(members, servers ? run::kOfServers : run::kOfStore);
    fault.at = members.number("at", 0, kLongest);
    if (fault.kind == Kind::reset || fault.is_change_by_command()) fault.until = members.number("until", fault.at, kLongest + 1, fault.at + 1);
    else fault.until = fault.kind == Kind::join ? fault.at + 1 : members.number("until", fault.at + 1, kLongest);
    if (fault.is_message_fault()) {
      read_message_fault(members, fault, config, reachable, servers);
      schedule.push_back(fault);
      continue;
    }
    if ((fault.kind == Kind::leave || fault.kind == Kind::join) && !protocol->managed) {
      throw WrongMember{where + ".fault is \"" + std::string(name_of(fault.kind)) + "\", which needs a membership manager, but the protocol " + std::string(protocol->id) + " has none"};
    }
    const bool of_some_links = fault.kind == Kind::reset && members.find("side") != nullptr;
    const bool several = fault.kind == Kind::partition || fault.kind == Kind::hold || fault.kind == Kind::round || of_some_links;
    if (fault.kind == Kind::partition) fault.cut = members.choice("cut", std::array{Cut::symmetric, Cut::one_way, Cut::bridge, Cut::ring, Cut::flapping}, std::optional(Cut::symmetric));
    if ((fault.kind != Kind::partition && fault.kind != Kind::round && fault.kind != Kind::finalize) || fault.cut == Cut::bridge) {
      const bool of_the_network = type_of(fault.kind).hits == run::FaultType::Hits::links;
      fault.nodes = {node_in(members.required("node"), members.path("node"), of_the_network ? reachable : config.nodes, config.roles, "a whole number")};
    }
    if (several && fault.cut != Cut::ring) {
      const OrderedJson* side = members.find("side");
      if (side == nullptr) throw WrongMember{where + ".side is missing"};
      fault.side = node_set(*side, where + ".side", reachable, config.roles);
      if (of_some_links && (fault.side.empty() || fault.side.contains(fault.node()))) expected(where + ".side", *side, "at least one node, not including the fault's own node");
      const OrderedJson* const other = servers && fault.kind == Kind::partition ? members.find("against") : nullptr;
      if (other != nullptr) fault.other_side = node_set(*other, where + ".against", reachable, config.roles);
      if (other != nullptr && (fault.other_side.empty() || !fault.other_side.intersected(fault.side).empty())) expected(where + ".against", *other, "at least one node, and no node that is also in \"side\"");
    }
    const bool delays = fault.kind == Kind::hold && members.find("amount") != nullptr;
    if (type_of(fault.kind).pace.amount != nullptr || delays || fault.cut == Cut::flapping) fault.amount = members.number("amount", 1, kLongest);
    if (fault.kind == Kind::hold && !delays) fault.overtaken = members.truth("overtaken", false), fault.connects = members.truth("connects", false);
    if (fault.kind == Kind::round) fault.amount = members.number("amount", 0, kLongest, 0), fault.connects = members.truth("connects", false);
    if (fault.kind == Kind::clock) fault.amount = members.number("amount", -kLongest, kLongest);
    if (fault.kind == Kind::crash) fault.torn = members.truth("torn", false);
    if (fault.kind == Kind::crash && servers) fault.kill = members.truth("kill", false), fault.in_sync = members.truth("in_sync", false);
    if (const OrderedJson* const peers = fault.kind == Kind::crash ? members.find("lost_to") : nullptr) fault.lost_to = node_set(*peers, where + ".lost_to", servers ? config.nodes : reachable, config.roles);
    if (fault.lost_to.contains(fault.node())) throw WrongMember{where + ".lost_to lists the crashed node; expected only its peers"};
    if (fault.kill && !fault.lost_to.empty()) throw WrongMember{where + " has both \"kill\" and \"lost_to\"; the kernel still sends the messages of a killed process"};
    if (fault.in_sync) fault.amount = members.number("amount", 1, kLongest, 0);
    if (fault.kill && fault.torn) throw WrongMember{where + " has both \"kill\" and \"torn\"; torn writes need a power failure, but \"kill\" only kills the process"};
    if (fault.kind == Kind::partition && servers) fault.with_clients = members.truth("with_clients", false);
    if (fault.kind == Kind::command) fault.name = members.text("name");
    if (fault.kind == Kind::command && fault.name.empty()) throw WrongMember{where + ".name is missing; expected the name of a fault in the server file"};
    if (fault.holds_thread()) read_site(members, fault), config.faults.preempts = 1;
    if (fault.kind == Kind::corrupt) fault.sector = members.truth("sector", false);
    members.nothing_else();
    schedule.push_back(fault);
  }
  std::stable_sort(schedule.begin(), schedule.end(), [](const run::Fault& a, const run::Fault& b) { return a.at < b.at; });
  config.schedule = std::move(schedule);
}

run::Choices choices_in(const OrderedJson& json) {
  if (!json.is_object()) expected("choices", json, "an object with values for the choices of the server file");
  run::Choices choices;
  for (const auto& [name, value] : json.items()) choices[name] = value.is_boolean() ? value.dump() : setting_text(value, "choices." + name);
  return choices;
}

run::Reseed reseed_in(const OrderedJson& json) {
  Members members(json, "reseed");
  const run::Reseed reseed{members.number("at", 0, kLongest), static_cast<std::uint64_t>(members.number("seed", 0, std::numeric_limits<std::int64_t>::max()))};
  members.nothing_else();
  return reseed;
}

std::string place_of_step(std::size_t i) { return "steps[" + std::to_string(i) + "]"; }

std::vector<store::Step> steps_in(const OrderedJson& json) {
  if (!json.is_array()) expected("steps", json, "an array of steps, such as \"read c0 n0\"");
  if (json.size() > store::kHandStepsMax) throw WrongMember{"the scenario has " + std::to_string(json.size()) + " steps; expected at most " + std::to_string(store::kHandStepsMax)};
  std::vector<store::Step> steps;
  for (std::size_t i = 0; i < json.size(); ++i) {
    const std::optional<store::Step> step = json[i].is_string() ? store::step_in(json[i].get<std::string>()) : std::nullopt;
    if (!step) expected(place_of_step(i), json[i], "a step such as " + std::string(store::kStepForms));
    steps.push_back(*step);
  }
  return steps;
}

/// Reads a run by hand, and tries each of its steps. The settings have been read.
void read_steps(const OrderedJson& json, Members& members, ScenarioFile& scenario) {
  store::RunConfig& config = scenario.config;
  for (const std::string timed : {"plan", "schedule"}) {
    if (members.find(timed) != nullptr) throw WrongMember{"\"steps\" and \"" + timed + "\" cannot be used together, because the steps define the whole run"};
  }
  Members given(members.required("settings"), "settings");
  for (const Setting& setting : settings()) {
    const std::string name(setting.name);
    if (given.find(name) != nullptr && !means_something_by_hand(name))
      throw WrongMember{given.path(name) + " cannot be used with \"steps\"; a scenario with steps accepts only the settings " + joined(kHandSettings, ", ")};
  }
  std::vector<store::Step> steps = steps_in(json);
  if (given.find("clients") == nullptr) {
    std::size_t clients = 3;
    for (const store::Step& step : steps) clients = std::max<std::size_t>(clients, store::index(step.client) + 1);
    config.workload.sessions = std::min(clients, store::kHandClientsMax);
  }
  config = for_run_by_hand(config);
  if (const std::string wrong = store::HandRun::refusal(config); !wrong.empty()) throw WrongMember{"settings: " + wrong};
  store::HandRun run(config);
  for (std::size_t i = 0; i < steps.size(); ++i) {
    if (const std::string wrong = run.take(steps[i]); !wrong.empty()) throw WrongMember{place_of_step(i) + " is " + shown(json[i]) + ", but " + wrong};
  }
  scenario.steps = std::move(steps);
}

void read_expectations(const OrderedJson& json, ScenarioStory& scenario) {
  Members members(json, "expect");
  for (const auto& [name, value] : json.items()) {
    if (name == "available" || name == "invariants") continue;
    if (model_named(name) == nullptr) throw WrongMember{"expect." + name + " is not a model"};
    scenario.expect.emplace_back(name, members.truth(name, true));
  }
  scenario.available = members.truth("available", true);
  scenario.invariants = members.truth("invariants", true);
}

void read_staleness(Members& members, ScenarioStory& scenario) {
  scenario.staleness = members.text("staleness");
  const bool needed = std::any_of(scenario.expect.begin(), scenario.expect.end(), [](const auto& one) { return one.first == kBoundedStaleness.id; });
  if (scenario.staleness.empty() && needed) throw WrongMember{"staleness is missing; expected the bound of bounded-staleness, such as \"50ms\""};
  const Result<Duration, std::string> bound = duration_of(scenario.staleness);
  if (!scenario.staleness.empty() && !(bound && bound->in_seconds)) expected("staleness", scenario.staleness, "a duration with its unit, such as \"50ms\"");
}

/// Those that differ from `usual`, and the protocol and the seed in any case.
template <class Config>
void write_setting(const Setting& setting, const Config& config, const Config& usual, OrderedJson& json) {
  const std::string value = setting.get(config);
  if (setting.name == "protocol" || setting.name == "seed" || value != setting.get(usual)) json["settings"][std::string(setting.name)] = value;
}

/// Laid out for people: one member a line, and one operation, fault or step a line.
std::string lines_of(const OrderedJson& json) {
  std::string text = "{";
  const char* separator = "\n";
  for (const auto& [name, value] : json.items()) {
    text += separator + ("  " + OrderedJson(name).dump()) + ": ";
    if (value.is_array() && !value.empty()) {
      const char* comma = "[\n";
      for (const OrderedJson& element : value) {
        (text += comma) += "    " + element.dump(-1, ' ', false, OrderedJson::error_handler_t::replace);
        comma = ",\n";
      }
      text += "\n  ]";
    } else {
      text += value.dump(-1, ' ', false, OrderedJson::error_handler_t::replace);
    }
    separator = ",\n";
  }
  return text + "\n}\n";
}

/// Reads what scenarios of the store and of servers have alike, after their settings.
void read_run(Members& members, ScenarioStory& story, run::Scenario& config, const store::Entry* protocol) {
  if (const OrderedJson* plan = members.find("plan")) read_plan(*plan, config, protocol);
  if (const OrderedJson* schedule = members.find("schedule")) read_schedule(*schedule, config, protocol);
  if (const OrderedJson* expect = members.find("expect")) read_expectations(*expect, story);
  read_staleness(members, story);
  members.nothing_else();
}

OrderedJson json_of_name(const ScenarioStory& scenario) {
  OrderedJson json;
  if (!scenario.name.empty()) json["name"] = scenario.name;
  if (!scenario.about.empty()) json["about"] = scenario.about;
  return json;
}

/// Adds the run to `json`, which has the name and the settings.
std::string text_of_run(OrderedJson json, const ScenarioStory& scenario, const run::Scenario& config, const store::Script* script = nullptr) {
  const auto name_of_node = [&](run::Node node) { return config.roles.empty() ? OrderedJson(index(node)) : OrderedJson(node_name(node, config.roles)); };
  for (const run::Role& role : config.roles) json["roles"][role.name] = role.nodes;
  if (config.choices) json["choices"] = *config.choices;
  if (config.reseed) json["reseed"] = {{"at", config.reseed->at}, {"seed", config.reseed->seed}};
  if (config.plan) {
    json["plan"] = OrderedJson::array();
    for (const run::Call& call : *config.plan) {
      OrderedJson one{{"session", call.session}};
      if (call.request.is_null()) one["op"] = name_of(call.operation);
      if (call.steps() == nullptr) one["key"] = call.key;
      if (call.request.is_null() ? call.operation != run::Operation::read : call.adapts) one["value"] = call.value;
      if (call.node) one["node"] = *call.node;
      if (call.at != 0) one["at"] = call.at;
      if (call.think != 0) one["think"] = call.think;
      if (!call.request.is_null()) one["request"] = parsed(call.request.to_json());
      if (call.adapts) one["adapts"] = true;
      json["plan"].push_back(std::move(one));
    }
  }
  if (config.schedule) {
    json["schedule"] = OrderedJson::array();
    for (const run::Fault& fault : *config.schedule) {
      OrderedJson one{{"fault", name_of(fault.kind)}, {"at", fault.at}, {"until", fault.until}};
      if (fault.is_message_fault()) {
        for (const auto& [name, end] : {std::pair("from", fault.node()), {"to", fault.receiver()}}) one[name] = end == run::kNobody ? OrderedJson(kClientsAsEnd) : OrderedJson(name_of_node(end));
        if (fault.skip != 0) one["nth"] = fault.skip;
        if (fault.amount != 0) one["amount"] = fault.amount;
        if (fault.repeats_old_datagrams()) one["old"] = true;
        json["schedule"].push_back(std::move(one));
        continue;
      }
      const bool partition = fault.kind == run::Fault::Kind::partition;
      if (fault.holds_thread()) one["site"] = site_of(fault);
      else if (!fault.name.empty()) one["name"] = fault.name;
      if (fault.skip != 0) one["skip"] = fault.skip;
      if (partition) one["cut"] = name_of(fault.cut);
      const bool round = fault.kind == run::Fault::Kind::round;
      if ((!partition && !round && !fault.nodes.empty()) || fault.cut == run::Cut::bridge) one["node"] = name_of_node(fault.node());
      if ((round || !fault.side.empty()) && !(partition && fault.cut == run::Cut::ring)) {
        one["side"] = OrderedJson::array();
        for (const store::Node node : fault.side) one["side"].push_back(name_of_node(node));
        for (const store::Node node : fault.other_side) one["against"].push_back(name_of_node(node));
      }
      for (const store::Node node : fault.lost_to) one["lost_to"].push_back(name_of_node(node));
      if ((fault.amount != 0 || fault.kind == run::Fault::Kind::clock) && (!partition || fault.cut == run::Cut::flapping)) one["amount"] = fault.amount;
      run::Fault::fields(fault, [&](const char* name, const auto& member) {
        if constexpr (std::is_same_v<decltype(member), const bool&>) {
          if (member) one[name] = true;
        }
      });
      json["schedule"].push_back(std::move(one));
    }
  }
  if (!scenario.staleness.empty()) json["staleness"] = scenario.staleness;
  for (const auto& [model, holds] : scenario.expect) json["expect"][model] = holds;
  if (!scenario.available) json["expect"]["available"] = false;
  if (!scenario.invariants) json["expect"]["invariants"] = false;
  if (std::vector<std::string> lines; script != nullptr) json["script"] = boost::split(lines, script->text, [](char c) { return c == '\n'; });
  return lines_of(json);
}

}  // namespace

Result<ScenarioFile, std::string> read_scenario(std::string_view text) try {
  const OrderedJson json = parsed(text);
  Members members(json, "", "the scenario");
  ScenarioFile scenario{{.name = members.text("name"), .about = members.text("about")}};
  const OrderedJson* wanted = members.find("settings");
  if (wanted == nullptr) throw WrongMember{"settings is missing"};
  read_settings(*wanted, members.find("script"), scenario.config);
  if (const OrderedJson* steps = members.find("steps")) read_steps(*steps, members, scenario);
  read_run(members, scenario, scenario.config, scenario.config.protocol);
  scenario.config.stop_when_broken = scenario.invariants;
  return scenario;
} catch (const WrongMember& wrong) {
  return Unexpected(wrong.message);
}

Result<ServersScenario, std::string> read_scenario_of_servers(std::string_view text, RuntimeKind runtime, const OwnFaultNames& own, const run::Roles& roles) try {
  const OrderedJson json = parsed(text);
  Members members(json, "", "the scenario");
  ServersScenario scenario{{.name = members.text("name"), .about = members.text("about")}, default_system_config()};
  scenario.config.cores = 0;  // unless the scenario records it
  read_roles(members.find("roles"), roles, scenario.config);
  if (const OrderedJson* wanted = members.find("settings")) read_settings_of_servers(*wanted, scenario, runtime, own);
  if (const OrderedJson* choices = members.find("choices")) scenario.config.choices = choices_in(*choices);
  if (const OrderedJson* reseed = members.find("reseed")) scenario.config.reseed = reseed_in(*reseed);
  if (members.find("steps") != nullptr) throw WrongMember{"\"steps\" applies only to the included store, and cannot be used with --server or --system"};
  read_run(members, scenario, scenario.config, nullptr);
  if (const auto wrong = beyond_runtime(scenario.config, runtime)) throw WrongMember{"schedule: " + *wrong};
  return scenario;
} catch (const WrongMember& wrong) {
  return Unexpected(wrong.message);
}

std::string scenario_json(const ScenarioFile& scenario) {
  const store::RunConfig config = without_directories(scenario.config);
  OrderedJson json = json_of_name(scenario);
  if (scenario.steps) {
    for (const auto& [name, value] : settings_by_hand(config)) json["settings"][name] = value;
    json["steps"] = OrderedJson::array();
    for (const store::Step& step : *scenario.steps) json["steps"].push_back(store::text_of(step));
  } else {
    const store::RunConfig usual = default_config(*config.protocol);
    for (const Setting& setting : settings()) write_setting(setting, config, usual, json);
  }
  return text_of_run(std::move(json), scenario, config, config.protocol->script);
}

std::string scenario_json(const ServersScenario& scenario) {
  OrderedJson json = json_of_name(scenario);
  const run::Scenario usual = default_system_config();
  run::Scenario config = scenario.config;
  config.cores = config.cores_of_hosts();
  for (const Setting& setting : settings()) {
    if (setting.name == "reads" && !scenario.reads.empty()) json["settings"]["reads"] = scenario.reads;
    if (setting.name == "nodes" && !scenario.config.roles.empty()) continue;
    if ((setting.kinds & kStartedServers) != 0) write_setting(setting, config, usual, json);
  }
  return text_of_run(std::move(json), scenario, scenario.config);
}

}  // namespace clio
