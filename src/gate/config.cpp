// A gate's configuration: JSON, every member known, every value checked where it is read. What can be set of a run are the settings of
// `clio record` (src/record/settings.hpp), under the same names.
//
// Tested by tests/gate/config_test.cpp.

#include "src/gate/config.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <set>

#include "adapters/format.hpp"
#include "adapters/formats/csv/csv.hpp"
#include "adapters/names/names.hpp"
#include "adapters/objects/shipped.hpp"
#include "adapters/text/shell_word.hpp"
#include "checker/history/duration.hpp"
#include "checker/models/catalogue.hpp"
#include "checker/support/nearest.hpp"
#include "src/gate/deployment.hpp"
#include "src/gate/maelstrom_options.hpp"
#include "src/gate/mechanism.hpp"
#include "src/gate/staleness.hpp"
#include "src/gate/without_effect.hpp"
#include "src/servers/server_faults.hpp"
#include "src/json/members.hpp"
#include "src/record/run_options.hpp"
#include "src/record/settings.hpp"
#include "src/run/time_units.hpp"
#include "src/runtime/line_patterns.hpp"
#include "src/store/run/settling.hpp"
#include "src/subjects/command.hpp"
#include "src/subjects/included_store.hpp"
#include "src/subjects/maelstrom_nodes.hpp"
#include "src/subjects/servers.hpp"
#include "src/text/joined.hpp"
#include "src/text/secrets.hpp"

namespace clio::gate {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::int64_t kDay = 86'400;

/// A case while it is read.
struct Draft : Case {
  store::RunConfig config;
  RunOptions options;      ///< of servers and clients
  std::string deployment;  ///< the options of `clio record` that name a system which runs already
  std::string command;     ///< of a command; of maelstrom: its options, with those of the workload and the faults
  run::Reading reading;
  run::GivenSettings given;

  [[nodiscard]] const SourceTraits& is() const { return traits_of(source); }
  [[nodiscard]] bool simulated() const { return options.run.runtime == RuntimeKind::sim; }
};

std::shared_ptr<const run::Subject> subject_of(const Draft& one) {
  const RuntimeKind runtime = one.options.run.runtime;
  if (one.is().included) return std::make_shared<run::IncludedStore>(one.config, runtime, one.reading, one.given);
  if (one.is().validates) return std::make_shared<run::MaelstromNodes>(one.command, runtime, one.reading);
  if (!one.is().takes_workloads) return std::make_shared<run::CommandSubject>(one.command, one.reading);
  return std::make_shared<run::ServersSubject>(one.options, one.config, one.reading, one.deployment, one.given);
}

/// Named groups of settings: the workloads.
using Named = std::vector<std::pair<std::string, Json>>;

Named named(const Json* json, const std::string& where) {
  Named all;
  if (json == nullptr) return all;
  if (!json->is_object()) expected(where, *json, "an object: a name and what stands for it");
  for (const auto& [name, value] : json->items()) all.emplace_back(name, value);
  return all;
}

std::string known_names(const Named& all) {
  const std::string names = joined(all, ", ", &Named::value_type::first);
  return names.empty() ? "none is defined" : "one of " + names;
}

/// The chosen ones of `all`: those that the subject names, or every one.
Named chosen(Members& subject, const std::string& member, const Named& all) {
  if (subject.find(member) == nullptr) return all;
  Named some;
  const std::vector<std::string> names = subject.texts(member);
  if (names.empty()) throw WrongMember{subject.path(member) + " is []; expected at least one name"};
  for (const std::string& name : names) {
    const auto found = std::find_if(all.begin(), all.end(), [&](const auto& one) { return one.first == name; });
    if (found == all.end()) expected(subject.path(member), name, known_names(all));
    some.push_back(*found);
  }
  return some;
}

/// Workloads that are strings hold options of `clio maelstrom test`. A subject gets only those of its own kind, unless it names others.
Named chosen_workloads(Members& subject, Source source, const Named& all) {
  Named some = chosen(subject, "workloads", all);
  if (subject.find("workloads") == nullptr) std::erase_if(some, [&](const auto& one) { return one.second.is_string() != traits_of(source).validates; });
  return some;
}

/// What the words of a command's history mean, as clio check --columns takes it from a file.
std::map<std::string, std::string> columns_of(const Json& json, const std::string& where, const Draft& one) {
  if (one.source != Source::command) expected(where, json, "none: a client writes Clio's own format");
  Result<std::map<std::string, std::string>, InputError> columns = columns_of_json(json.dump());
  if (!columns) throw WrongMember{where + ": " + columns.error().message};
  const names::Names names({.columns = *columns, .object = one.reading.object});
  if (!names.wrong().empty()) throw WrongMember{where + ": " + names.wrong()};
  return std::move(columns).value();
}

/// Sets one value, or the first of a list from which each seed takes one.
void set_one(const Setting& setting, const Json& value, const std::string& where, Draft& one) {
  const std::string name(setting.name);
  const bool varies = value.is_array() && may_be_list(name);
  if (varies && value.empty()) expected(where, value, "at least one value");
  std::vector<std::string> texts;
  for (const Json& each : varies ? value : Json::array({value})) {
    texts.push_back(setting_text(each, where));
    if (const auto wrong = setting.set(one.config, texts.back())) expected(where, each, *wrong);
    if (varies && name == "object" && !object_named(texts.back()) && !shipped_object(texts.back()))
      expected("an entry of " + where, each, "a name from 'clio models'; a script needs a subject of its own");
  }
  (void)setting.set(one.config, texts.front());
  one.given.fixed.insert(name);
  std::erase_if(one.given.lists, [&](const auto& list) { return list.first == name; });
  if (varies) one.given.lists.emplace_back(name, std::move(texts));
}

/// Settings in the table's order: the protocol comes first, for it decides the defaults of the others.
void set(const Json& json, const std::string& where, const std::set<std::string_view>& elsewhere, Draft& one) {
  Members members(json, where);
  for (const Setting& setting : settings()) {
    const std::string name(setting.name);
    if (elsewhere.contains(setting.name)) continue;
    if (const Json* value = members.find(name)) set_one(setting, *value, members.path(name), one);
  }
  members.nothing_else();
}

/// Whatever a seed takes from the lists must make sense, and leave a protocol's promise as it is.
void check_settings(const Draft& one, const std::string& where) {
  constexpr std::uint64_t kSeedsTried = 200;
  const run::Worlds worlds(one.config, one.given);
  const store::RunConfig first = worlds.of_seed(1);
  for (std::uint64_t seed = 1; seed <= (one.given.lists.empty() ? 1 : kSeedsTried); ++seed) {
    const store::RunConfig config = worlds.of_seed(seed);
    if (const auto wrong = one.is().included ? contradiction_in(config) : std::nullopt) throw WrongMember{where + ": " + *wrong};
    if (one.is().included && store::promise_of(config).keeps != store::promise_of(first).keeps)
      throw WrongMember{where + ": the protocol's promise depends on a value of a list; give each a subject of its own"};
    if (config.workload.transaction_max > 1 && config.workload.object.empty()) throw WrongMember{where + " has transactions, but no object; expected one such as \"object\": \"list\""};
    if (const auto need = one.is().starts_servers ? need_of_majority(config) : std::nullopt) throw WrongMember{where + " promises that a majority serves; expected " + *need};
  }
}

RuntimeKind runtime_of(Members& subject, RuntimeKind usual) {
  const std::string runtime = subject.text("runtime");
  if (runtime.empty()) return usual;
  if (runtime != "sim" && runtime != "tcp") expected(subject.path("runtime"), runtime, "sim or tcp");
  return runtime == "sim" ? RuntimeKind::sim : RuntimeKind::tcp;
}

/// Loads the script of an object that users wrote. A history names a built-in one itself, unless a command has written it.
void set_object(const std::string& name, const std::string& where, Draft& one) {
  one.reading.object_name = name;
  if (name.empty() || (one.is().takes_workloads && object_named(name))) return;
  Result<std::shared_ptr<const UserObject>, InputError> object = object_at(name);
  if (!object) throw WrongMember{where + " is " + Json(name).dump() + ": " + object.error().message};
  one.reading.object = std::move(object).value();
}

/// Sets the number of nodes, and the number of operations if only a duration is given. Call it after the settings.
void set_nodes(Members& subject, Draft& one) {
  if (const Json* nodes = subject.find("nodes")) {
    const std::string where = subject.path("nodes");
    const Json* own = subject.find("settings");
    if (own != nullptr && Members(*own, "").find("nodes") != nullptr) throw WrongMember{where + " and " + subject.path("settings") + ".nodes say the same; expected one of them"};
    set_one(*setting_named("nodes"), *nodes, where, one);
  }
  if (one.is().included || (one.source == Source::system && !one.simulated())) return;  // released configurations keep their runs
  one.given.fills_duration = one.given.fixed.contains("duration") && !one.given.fixed.contains("ops");
}

/// Call it after the faults are set.
void set_seeds_per_start(Members& subject, Draft& one) {
  constexpr std::int64_t kOfSwarm = 8, kMost = 1'000'000;
  const std::int64_t seeds = subject.number("seeds_per_start", 1, kMost, one.simulated() && one.config.faults.swarm ? kOfSwarm : 1);
  if (seeds > 1 && !one.simulated()) expected(subject.path("seeds_per_start"), seeds, "1, or \"runtime\": \"sim\": only a simulated start can be shared");
  one.given.seeds_per_start = static_cast<std::uint64_t>(seeds);
}

std::vector<std::string> fail_on(Members& subject) {
  std::vector<std::string> patterns = subject.texts("fail_on");
  if (const auto read = LinePatterns::of(patterns); !read) throw WrongMember{subject.path("fail_on") + ": " + read.error()};
  return patterns;
}

/// Each as NAME=VALUE.
std::vector<std::string> choose(Members& subject) {
  std::vector<std::string> all;
  for (const auto& [name, value] : named(subject.find("choose"), subject.path("choose")))
    all.push_back(name + "=" + (value.is_boolean() ? value.dump() : setting_text(value, subject.path("choose") + "." + name)));
  return all;
}

void set_faults(const Json& json, const std::string& where, Draft& one) {
  if (!json.is_string()) expected(where, json, "a list as --faults takes it, in one string");
  if (const std::string list = json.get<std::string>(); one.is().starts_servers || run::names_swarm(list)) {
    const Result<run::Faults, std::string> faults = one.is().included ? run::swarm_of_store(faults_in_microseconds(list), one.simulated())
                                                                      : faults_of_servers(list, one.options.run.runtime, own_faults_of(one.options.run));
    if (!faults) throw WrongMember{where + ": " + faults.error()};
    one.config.faults = *faults;
  } else if (const auto wrong = setting_named("faults")->set(one.config, json.get<std::string>())) {
    expected(where, json, *wrong);
  }
}

std::vector<const Model*> models(Members& subject, const std::string& member) {
  std::vector<const Model*> all;
  for (const std::string& id : subject.texts(member)) {
    const Model* model = model_named(id);
    if (model == nullptr) {
      std::vector<std::string_view> ids;
      for (const Model* known : catalogue()) ids.push_back(known->id);
      const std::string near = did_you_mean(id, ids);
      if (!near.empty()) throw WrongMember{subject.path(member) + " is " + Json(id).dump() + "; " + near};
      expected(subject.path(member), id, "one of " + joined(catalogue(), ", ", &Model::id));
    }
    if (!contains(all, model)) all.push_back(model);
  }
  return all;
}

/// The bound comes with bounded-staleness, and only with it.
std::string staleness_of(Members& subject, const Draft& one, const Expectation& expect) {
  const Json* bound = subject.find("staleness");
  const std::string where = subject.path("staleness");
  const bool asked = expect.asks_about(&kBoundedStaleness);
  if (bound == nullptr && asked) throw WrongMember{where + " is missing; expected the bound of bounded-staleness, such as \"50ms\""};
  if (bound == nullptr) return {};
  if (!asked) throw WrongMember{where + " is " + shown(*bound) + ", but no model uses it; add \"bounded-staleness\" to " + subject.path("keeps")};
  std::string text = read_duration(*bound, where);
  if (one.is().takes_workloads && !duration_of(text)->in_seconds) expected(where, *bound, "a duration with its unit, such as \"50ms\"");
  return text;
}

/// What a subject must be; a protocol's promise where nothing is said. A mutant promises nothing.
Expectation expectation(Members& subject, const Draft& one) {
  Expectation expect;
  const bool included = one.is().included, maelstrom = one.is().validates;
  const Json* keeps = subject.find("keeps");
  const bool promise = keeps == nullptr || *keeps == "promise";
  if (promise && keeps != nullptr && !included) expected(subject.path("keeps"), *keeps, "models: only an included protocol has a promise");
  if (promise && included) {
    if (one.config.options.mutant.empty()) {
      const store::Promise said = store::promise_of(run::Worlds(one.config, one.given).of_seed(1));
      expect.keeps = models_called(said.keeps);
      if (keeps != nullptr) expect.caught = models_called(said.caught);
      // Nobody has named eventual, so it must not fail a gate whose final reads may be missing, or too early on a busy machine.
      if (!one.simulated() || !subject.truth("available", true)) std::erase(expect.keeps, &kEventual);
    }
  } else if (!promise) {
    expect.keeps = models(subject, "keeps");
  }
  if (subject.find("caught") != nullptr) expect.caught = models(subject, "caught");
  expect.staleness = staleness_of(subject, one, expect);
  if (expect.asks_about(&kEventual) && one.is().takes_workloads && !maelstrom) {
    const std::string lacking = "\"" + one.name() + "\" asks about eventual, but its runs have no final reads; set ";
    if (!one.config.workload.final_reads) throw WrongMember{lacking + "\"final-reads\" to true"};
    if (included && !one.config.faults.swarm && !store::has_final_reads(one.config)) throw WrongMember{lacking + "\"settle\" to at least " + std::to_string(store::settling_time(one.config)) + " (microseconds)"};
  }
  const Json* invariants = subject.find("invariants");
  const bool asserts = invariants != nullptr && *invariants == "broken" && one.is().starts_servers;
  if (invariants != nullptr && !included && !asserts) expected(subject.path("invariants"), *invariants, "an included protocol: only those have invariants that are watched");
  if (invariants != nullptr && *invariants == "broken") {
    expect.invariants = false, expect.breaks_invariant = true;
  } else if (invariants != nullptr) {
    if (!invariants->is_boolean()) expected(subject.path("invariants"), *invariants, "true, false or \"broken\"");
    expect.invariants = invariants->get<bool>();
  } else {
    expect.invariants = one.config.options.mutant.empty();
  }
  const Json* available = subject.find("available");
  if (available != nullptr && maelstrom) expected(subject.path("available"), *available, "none: add --availability to " + subject.path("maelstrom"));
  const bool watched = included || one.source == Source::server || (one.simulated() && !maelstrom);
  if (available != nullptr && !watched) expected(subject.path("available"), *available, "an included protocol: of others nobody knows when faults have healed");
  if (invariants != nullptr && !one.is().has_invariants && !asserts) expected(subject.path("invariants"), *invariants, "runtime sim: of processes nobody sees all states at once");
  if (available != nullptr && !available->is_boolean() && !(*available == "majority" && one.config.majority_serves))
    expected(subject.path("available"), *available, included ? "true or false" : "true, false or \"majority\"");
  expect.available = one.config.majority_serves || subject.truth("available", watched);
  expect.majority = one.config.majority_serves && one.is().starts_servers;
  expect.fail_on = one.options.run.fail_on;
  if (!one.is().has_invariants) expect.invariants = maelstrom && !one.canary;
  if (maelstrom) expect.breaks_invariant = one.canary && expect.caught.empty();
  for (const Model* model : expect.keeps) {
    for (const Model* other : expect.caught) {
      if (implies(*model, *other)) throw WrongMember{subject.path("caught") + " has \"" + std::string(other->id) + "\", which whatever keeps \"" + std::string(model->id) + "\" keeps too"};
    }
  }
  if (expect.keeps.empty() && expect.caught.empty() && !expect.breaks_invariant && !maelstrom)
    throw WrongMember{subject.path("keeps") + " and " + subject.path("caught") + " name no model: nothing would be judged"};
  return expect;
}

/// Where a subject of this name begins, 1-based; 0 if that cannot be told.
std::size_t line_of(std::string_view text, const std::string& name) {
  const std::string quoted = Json(name).dump();
  for (std::size_t at = text.find(quoted); at != std::string_view::npos; at = text.find(quoted, at + 1)) {
    const std::size_t colon = text.find_last_not_of(" \t\r\n", at - 1);
    if (colon == std::string_view::npos || text[colon] != ':') continue;
    const std::size_t quote = text.find_last_not_of(" \t\r\n", colon - 1);
    if (quote != std::string_view::npos && text.substr(0, quote + 1).ends_with("\"name\"")) return 1 + static_cast<std::size_t>(std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(at), '\n'));
  }
  return 0;
}

class Reader {
 public:
  explicit Reader(std::string_view text) : text_(text), json_(parsed(text)) {}

  Config read() {
    Members members(json_, "", "the configuration");
    if (const Json& version = members.required("clio_gate"); version != 1) expected("clio_gate", version, "1, the version of this format");
    (void)members.find("$schema");  // for editors
    config_.name = members.text("name");
    if (const Json* seeds = members.find("seeds")) read_seeds(*seeds);
    config_.run_twice = members.ratio("run_twice", config_.run_twice);
    if (const Json* keep = members.find("keep")) read_keep(*keep);
    if (const Json* limits = members.find("limits")) read_limits(*limits);
    if (const Json* stop = members.find("stop")) {
      if (*stop != "first" && *stop != "never") expected("stop", *stop, "\"first\" (at the first failure) or \"never\"");
      config_.stop_at_first = *stop == "first";
    }
    path_ = members.texts("path");
    workloads_ = named(members.find("workloads"), "workloads");
    faults_ = named(members.find("faults"), "faults");
    const Json& subjects = members.required("subjects");
    if (!subjects.is_array() || subjects.empty()) expected("subjects", subjects, "an array of at least one subject");
    for (std::size_t i = 0; i < subjects.size(); ++i) read_subject(subjects[i], "subjects[" + std::to_string(i) + "]");
    members.nothing_else();
    config_.warnings = parts_without_effect(json_, config_.cases);
    return std::move(config_);
  }

 private:
  void read_seeds(const Json& json) {
    Members members(json, "seeds");
    config_.seeds.from = static_cast<std::uint64_t>(members.number("from", 0, std::numeric_limits<std::int64_t>::max() / 2, 1));
    const bool counted = members.find("count") != nullptr, timed = members.find("seconds") != nullptr;
    if (counted == timed) throw WrongMember{"seeds has " + std::string(counted ? "both" : "neither") + " count " + (counted ? "and" : "nor") + " seconds; expected one of them"};
    if (counted) config_.seeds.count = static_cast<std::uint64_t>(members.number("count", 1, std::numeric_limits<std::int32_t>::max()));
    if (timed) config_.seeds.budget = std::chrono::seconds(members.number("seconds", 1, 7 * kDay));
    members.nothing_else();
  }

  void read_keep(const Json& json) {
    Members members(json, "keep");
    config_.keep_failing = static_cast<std::size_t>(members.number("failing", 1, 1'000'000, static_cast<std::int64_t>(config_.keep_failing)));
    config_.keep_sampled = static_cast<std::size_t>(members.number("sampled", 0, 1'000'000, static_cast<std::int64_t>(config_.keep_sampled)));
    members.nothing_else();
  }

  void read_limits(const Json& json) {
    Members members(json, "limits");
    const auto seconds = [&](const char* name, std::chrono::milliseconds& limit) { limit = std::chrono::seconds(members.number(name, 1, kDay, limit.count() / 1000)); };
    seconds("timeout", config_.timeout);
    config_.memory_mib = static_cast<std::size_t>(members.number("memory", 1, 1 << 24, static_cast<std::int64_t>(config_.memory_mib)));
    seconds("run", config_.run_limit);
    seconds("shrink", config_.shrink_limit);
    seconds("shrink", config_.server_shrink_limit);
    members.nothing_else();
  }

  void read_subject(const Json& json, const std::string& where) {
    Members subject(json, where);
    Draft base;
    base.subject = subject.text("name");
    if (base.subject.empty()) throw WrongMember{subject.path("name") + " is missing: reports and folders are called by it"};
    if (!names_.insert(base.subject).second) expected(subject.path("name"), base.subject, "a name that no other subject has");
    base.line = line_of(text_, base.subject);
    const std::string protocol = subject.text("protocol"), command = subject.text("command"), client = subject.text("client"), system = subject.text("system");
    const std::string deployment = deployment_options(subject);
    const std::string server = subject.text("server"), server_file = subject.text("server_file"), maelstrom = subject.text("maelstrom");
    const bool served = !server.empty() || !server_file.empty();
    if (!protocol.empty() + !command.empty() + (!client.empty() && !served) + !system.empty() + !server.empty() + !server_file.empty() + !maelstrom.empty() != 1)
      throw WrongMember{where + " must have exactly one of protocol, command, client, system, server, server_file and maelstrom"};
    if (!server.empty() && client.empty()) throw WrongMember{subject.path("client") + " is missing; expected the command of the server's client"};
    const bool launched = !system.empty() && deployment.empty();
    base.canary = subject.truth("canary", false);
    base.advice = subject.text("advice");
    if (!maelstrom.empty()) return read_maelstrom(subject, where, std::move(base));
    std::string object;
    const Json* object_list = nullptr;
    if (!protocol.empty()) {
      if (const auto wrong = setting_named("protocol")->set(base.config, protocol)) expected(subject.path("protocol"), protocol, *wrong);
      base.options.run.runtime = runtime_of(subject, RuntimeKind::sim);
      base.source = base.simulated() ? Source::simulated : Source::processes;
    } else {
      base.source = served ? Source::server : launched ? Source::system : command.empty() ? Source::client : Source::command;
      base.command = command, base.deployment = deployment;
      base.options.run = {.system = launched ? system : "", .server = server, .server_file = server_file, .client = client};
      base.config = default_config(base.options.run);
      if (base.is().starts_servers) base.options.run.runtime = runtime_of(subject, served ? RuntimeKind::sim : RuntimeKind::tcp);
      if (!command.empty() && command.find("{out}") == std::string::npos) expected(subject.path("command"), Secrets(command).command(), "a command that says where the history goes: {out}");
      if (base.is().starts_servers) base.options.run.fail_on = fail_on(subject), base.options.run.path = path_;
      if (!server_file.empty()) base.options.run.choose = choose(subject);
      const Json* const objects = subject.find("object");
      if (objects != nullptr && objects->is_array() && base.is().takes_workloads) object_list = objects;
      else set_object(object = subject.text("object"), subject.path("object"), base);
      if (const std::string prefix = base.source == Source::client ? subject.text("key_prefix") : ""; !prefix.empty()) base.options.key_prefix = prefix;
      base.reading.format = subject.text("format");
      if (!base.reading.format.empty() && format_named(base.reading.format) == nullptr) expected(subject.path("format"), base.reading.format, "a format that clio check knows");
      if (const Json* columns = subject.find("columns")) base.reading.columns = columns_of(*columns, subject.path("columns"), base);
    }
    if (const Json* after = subject.find("settled_after")) {
      if (base.source != Source::command) expected(subject.path("settled_after"), *after, "none: Clio makes the final reads itself, after the setting \"settle\"");
      base.reading.settled_after = read_duration(*after, subject.path("settled_after"));
    }
    const bool workload_applies = base.is().takes_workloads, faults_apply = base.is().takes_faults;
    const Json* own = subject.find("settings");
    if (own != nullptr && !workload_applies) expected(subject.path("settings"), *own, "none: a command decides for itself");
    if (own != nullptr && (!object.empty() || object_list != nullptr) && own->contains("object"))
      throw WrongMember{subject.path("object") + " and " + subject.path("settings") + ".object say the same; expected one of them"};
    for (const char* group : {"workloads", "faults"}) {
      const Json* named_here = subject.find(group);
      const bool applies = group[0] == 'w' ? workload_applies : faults_apply;
      if (named_here != nullptr && !applies) expected(subject.path(group), *named_here, "none: a " + std::string(name_of(base.source)) + " decides for itself");
    }
    const Named workloads = workload_applies ? chosen_workloads(subject, base.source, workloads_) : Named{}, faults = faults_apply ? chosen(subject, "faults", faults_) : Named{};
    for (std::size_t w = 0; w < std::max<std::size_t>(1, workloads.size()); ++w) {
      for (std::size_t f = 0; f < std::max<std::size_t>(1, faults.size()); ++f) {
        Draft one = base;
        if (!workloads.empty()) {
          one.workload = workloads[w].first;
          set(workloads[w].second, "workloads." + one.workload, {"protocol", "seed", "start-seed", "faults", "mutant"}, one);
        }
        if (own != nullptr) set(*own, subject.path("settings"), {"protocol", "seed", "start-seed", "faults"}, one);
        if (one.is().starts_servers || one.is().included) set_nodes(subject, one);
        if (object_list != nullptr) set_one(*setting_named("object"), *object_list, subject.path("object"), one);
        if (const Json* available = subject.find("available"); available != nullptr && *available == "majority" && one.is().starts_servers) one.config.majority_serves = true;
        if (!faults.empty()) {
          one.faults = faults[f].first;
          set_faults(faults[f].second, "faults." + one.faults, one);
        }
        const std::string with = where + (one.workload.empty() ? "" : " with workload " + one.workload);
        if (const auto wrong = one.is().included ? contradiction_in(one.config) : std::nullopt) throw WrongMember{with + ": " + *wrong};
        run::Workload& asked = one.config.workload;
        const auto lists_objects = [](const auto& list) { return list.first == "object"; };
        if (!object.empty()) asked.object = object, std::erase_if(one.given.lists, lists_objects);
        else if (std::ranges::none_of(one.given.lists, lists_objects)) set_object(asked.object, "the object of " + with, one);
        if (one.is().starts_servers) set_seeds_per_start(subject, one);
        check_settings(one, with);
        add_case(subject, where, std::move(one));
      }
    }
    subject.nothing_else();
  }

  void read_maelstrom(Members& subject, const std::string& where, Draft base) {
    base.source = Source::maelstrom;
    base.reading.format = "maelstrom";
    base.options.run.runtime = runtime_of(subject, RuntimeKind::sim);
    const MaelstromOptions own{subject.text("maelstrom"), subject.path("maelstrom")};
    std::string patterns;
    base.options.run.fail_on = fail_on(subject);
    for (const std::string& pattern : base.options.run.fail_on) patterns += "--fail-on=" + shell_quoted(pattern) + " ";
    Named workloads = chosen_workloads(subject, base.source, workloads_);
    if (workloads.empty()) workloads.emplace_back("", "");
    for (const auto& [workload, text] : workloads) {
      if (!text.is_string()) expected("workloads." + workload, text, "a string of Maelstrom's options, because " + where + " names it");
      const MaelstromOptions shared{text.get<std::string>(), "workloads." + workload};
      const bool has_nemesis = own.has("--nemesis") || shared.has("--nemesis");
      Named sets = has_nemesis && subject.find("faults") == nullptr ? Named{} : chosen(subject, "faults", faults_);
      if (sets.empty()) sets.emplace_back("", "none");
      for (const auto& [faults, list] : sets) {
        const std::string member = "faults." + faults;
        if (!list.is_string()) expected(member, list, "a list as --nemesis takes it");
        if (has_nemesis && !faults.empty()) throw WrongMember{subject.path("faults") + " names fault sets, but the options have --nemesis; expected one of them"};
        Draft one = base;
        one.workload = workload, one.faults = faults;
        one.command = patterns + options_of_case(own, shared, nemesis_option(list.get<std::string>(), one.options.run.runtime, member));
        add_case(subject, where, std::move(one));
      }
    }
    subject.nothing_else();
  }

  void add_case(Members& subject, const std::string& where, Draft one) {
    if (!path_.empty() && !one.is().starts_servers) throw WrongMember{"path has no effect on " + where + "; expected only subjects whose servers Clio starts"};
    one.expect = expectation(subject, one);
    one.reading.staleness = one.expect.staleness;
    const auto judges_cas = [](const Model* model) { return model == &kLinearizable || model == &kSequential; };
    if (!one.is().included && !(std::ranges::all_of(one.expect.keeps, judges_cas) && std::ranges::all_of(one.expect.caught, judges_cas))) one.given.fixed.insert("cas-ratio");
    one.runs = subject_of(one);
    if (!cases_.insert(one.name()).second) throw WrongMember{where + " makes the case \"" + one.name() + "\", which another subject has made"};
    if (one.canary && one.expect.caught.empty() && !one.expect.breaks_invariant) throw WrongMember{where + " is a canary; expected what it is caught at: caught, or invariants \"broken\""};
    read_mechanism(subject, own_faults_of(one.options.run).value_or(std::vector<std::string>()), one);
    config_.cases.push_back(std::move(one));
  }

  std::string_view text_;
  Json json_;
  Config config_;
  Named workloads_, faults_;
  std::vector<std::string> path_;
  std::set<std::string> names_, cases_;
};

}  // namespace

std::vector<const Model*> models_called(const std::vector<std::string_view>& ids) {
  std::vector<const Model*> all;
  for (const std::string_view id : ids) all.push_back(model_named(id));
  return all;
}

std::vector<std::string_view> ids_of(const std::vector<const Model*>& models) {
  std::vector<std::string_view> ids;
  for (const Model* model : models) ids.push_back(model->id);
  return ids;
}

bool contains(const std::vector<const Model*>& models, const Model* model) { return std::find(models.begin(), models.end(), model) != models.end(); }

bool Expectation::asks_about(const Model* model) const { return contains(keeps, model) || contains(caught, model); }

void drop_eventual(Config& config) {
  for (Case& one : config.cases) std::erase(one.expect.keeps, &kEventual), std::erase(one.expect.caught, &kEventual);
  std::erase_if(config.cases, [](const Case& one) { return one.expect.keeps.empty() && one.expect.caught.empty() && !one.expect.breaks_invariant; });
}

const SourceTraits& traits_of(Source source) {
  static constexpr SourceTraits kSources[] = {{.name = "simulated", .included = true, .has_invariants = true},
                                              {.name = "processes", .included = true},
                                              {.name = "command", .takes_workloads = false, .takes_faults = false},
                                              {.name = "client", .takes_faults = false},
                                              {.name = "system", .starts_servers = true},
                                              {.name = "server", .starts_servers = true},
                                              {.name = "maelstrom", .validates = true}};
  return kSources[static_cast<std::size_t>(source)];
}

std::string Case::name() const {
  std::string text = subject;
  for (const std::string* part : {&workload, &faults}) {
    if (!part->empty()) text += " / " + *part;
  }
  return text;
}

Result<Config, std::string> read_config(std::string_view text) {
  try {
    return Reader(text).read();
  } catch (const WrongMember& wrong) {
    return Unexpected(wrong.message);
  }
}

}  // namespace clio::gate
