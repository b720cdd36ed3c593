// What suits which kind of subject is not decided here, but in src/testing/record/description_rules.cpp.
//
// Tested by tests/testing/gate/config_test.cpp and tests/adapters/systems/record_at_test.cpp.
#include "src/testing/gate/config/subject_reader.hpp"

#include <algorithm>
#include <set>

#include "adapters/format.hpp"
#include "adapters/formats/csv/csv.hpp"
#include "adapters/names/names.hpp"
#include "adapters/objects/shipped.hpp"
#include "base/text/shell_word.hpp"
#include "src/simulator/api/api.hpp"
#include "src/support/text/secrets.hpp"
#include "src/testing/gate/config/expectation_reader.hpp"
#include "src/testing/gate/config/maelstrom_options.hpp"
#include "src/testing/gate/known/known_entries.hpp"
#include "src/testing/gate/known/mechanism.hpp"
#include "src/testing/gate/results/staleness.hpp"
#include "src/testing/record/fields_in_gate.hpp"
#include "src/testing/subjects/fault_profiles.hpp"
#include "src/testing/subjects/subject_of.hpp"

namespace clio::gate {
namespace {

Spelling spelling_of_members() {
  const auto member = [](std::string_view name) { return "\"" + std::string(name) + "\""; };
  return {member,
          {"an included protocol", "a server", "a system that Clio starts", "a deployment", "a client", "a command", "maelstrom"},
          R"("runtime": "sim")"};
}

class SubjectReader {
 public:
  SubjectReader(Members& subject, const std::string& where, const SharedBySubjects& shared)
      : subject_(subject), where_(where), shared_(shared), fields_(fields_of_subject(subject)) {}

  std::vector<Case> cases() {
    Case base{what_is_run()};
    refuse_members_of_other_kinds(base);
    read_own_members(base);
    if (base.is(kMaelstrom)) {
      add_cases_of_maelstrom(base);
    } else {
      for (const auto& workload : or_none(takes(base, "workloads") ? workloads(base) : NamedValues())) {
        for (const auto& faults : or_none(takes(base, "faults") ? chosen("faults", shared_.faults) : NamedValues()))
          add_case(combined(base, workload, faults));
      }
    }
    subject_.nothing_else();
    return std::move(cases_);
  }

 private:
  using Json = nlohmann::ordered_json;
  using Named = std::optional<NamedValues::value_type>;

  // What is run.

  [[nodiscard]] TestDescription what_is_run() {
    const std::string protocol = subject_.text("protocol"), command = subject_.text("command"), maelstrom = subject_.text("maelstrom");
    ServersToRun servers = fields_.servers;
    servers.path = shared_.path;
    const std::vector<std::string> named{
        protocol, command, maelstrom, servers.system, servers.server, servers.file_name(), servers.are_own() ? "" : servers.client};
    if (std::ranges::count(named, "") + 1 != std::ssize(named))
      throw WrongMember{
          where_ + " must have exactly one of the fields protocol, command, client, system, server, server_file, compose and maelstrom"};
    if (const std::optional<std::string> objection = objection_to(servers, spelling_of_members()))
      throw WrongMember{where_ + ": " + *objection};
    if (!maelstrom.empty())
      return {.what = MaelstromProgram{maelstrom}, .runtime = runtime().value_or(RuntimeKind::sim), .reading = {.format = "maelstrom"}};
    if (!command.empty()) {
      if (!command.contains("{out}"))
        expected(subject_.path("command"), Secrets(command).command(), "a command that writes its history to {out}");
      return {.what = HistoryCommand{command}, .runtime = RuntimeKind::tcp};
    }
    if (protocol.empty()) return without_password(description_of(std::move(servers), runtime()));
    TestDescription test{.runtime = runtime().value_or(RuntimeKind::sim)};
    set_value(*setting_named("protocol"), protocol, subject_.path("protocol"), test);
    return test;
  }

  /// A gate keeps a copy of its configuration among its results.
  [[nodiscard]] TestDescription without_password(TestDescription test) const {
    const ServersToRun& servers = test.servers();
    if (servers.at.empty() || Secrets(servers.system + " --at " + shell_quoted(servers.at) + servers.login_options()).empty()) return test;
    throw WrongMember{where_ + R"( has a password in "at", "user" or "system"; set CLIO_PASSWORD or "password_file" instead)"};
  }

  [[nodiscard]] std::optional<RuntimeKind> runtime() {
    const std::string runtime = subject_.text("runtime");
    if (runtime.empty()) return std::nullopt;
    if (runtime != "sim" && runtime != "tcp") expected(subject_.path("runtime"), runtime, "sim or tcp");
    return runtime == "sim" ? RuntimeKind::sim : RuntimeKind::tcp;
  }

  void refuse_members_of_other_kinds(const TestDescription& test) {
    std::vector<std::string> names{"nodes", "object", "faults"};
    for (const TestMember& member : test_members()) {
      if (member.of_subject) names.emplace_back(member.name);
    }
    for (const TestField& field : test_fields()) {
      if (!field.arguments(fields_).empty()) names.emplace_back(field.name);
    }
    for (const std::string& name : names) {
      if (subject_.find(name) != nullptr && !takes(test, name))
        throw WrongMember{subject_.path(name) + " " + why_not_taken(test, name, spelling_of_members())};
    }
    if (!shared_.path.empty() && !takes(test, "path"))
      throw WrongMember{"the top-level \"path\" applies to every subject, but Clio starts no servers for " + where_ +
                        "; remove \"path\", or move that subject to another configuration"};
  }

  void read_own_members(Case& one) {
    one.subject = subject_.text("name");
    one.canary = subject_.truth("canary", false);
    one.advice = subject_.text("advice");
    one.expect.known = read_known(subject_, one);
    one.expect.fail_on = fields_.fail_on;
    one.expect.rules = fields_.rules;
    if (const std::string list = subject_.text("calibration"); !list.empty()) {
      const Result<Calibration, std::string> calibration = calibration_named(list);
      if (!calibration) throw WrongMember{subject_.path("calibration") + ": " + calibration.error()};
      one.given.calibration = *calibration;
    }
    one.limits = shared_.limits;
    if (const Json* const object = subject_.find("object"); object != nullptr && (!object->is_array() || !takes(one, "settings")))
      load_object(subject_.text("object"), subject_.path("object"), one);
    if (const std::string format = subject_.text("format"); !format.empty()) {
      if (format_named(format) == nullptr) expected(subject_.path("format"), format, "a format that clio check knows");
      one.reading.format = format;
    }
    if (const Json* const columns = subject_.find("columns")) one.reading.columns = columns_in(*columns, one);
    if (const Json* const after = subject_.find("settled_after"))
      one.reading.settled_after = read_duration(*after, subject_.path("settled_after"));
    one.reading.version_order = subject_.truth("version_order", false);
  }

  /// Loads the script of an object that users wrote. A history names a built-in one itself, unless a command has written it.
  static void load_object(const std::string& name, const std::string& where, Case& one) {
    one.reading.object_name = name;
    if (name.empty() || (!one.is(kCommand) && object_named(name))) return;
    Result<std::shared_ptr<const UserObject>, InputError> object = object_at(name);
    if (!object) throw WrongMember{where + " is " + Json(name).dump() + ": " + object.error().message};
    one.reading.object = std::move(object).value();
  }

  /// What the words of a command's history mean, as clio check --columns takes it from a file.
  [[nodiscard]] std::map<std::string, std::string> columns_in(const Json& json, const Case& one) const {
    Result<std::map<std::string, std::string>, InputError> columns = columns_of_json(json.dump());
    if (!columns) throw WrongMember{subject_.path("columns") + ": " + columns.error().message};
    const names::Names names({.columns = *columns, .object = one.reading.object});
    if (!names.wrong().empty()) throw WrongMember{subject_.path("columns") + ": " + names.wrong()};
    return std::move(columns).value();
  }

  // Workloads and faults.

  [[nodiscard]] static std::vector<Named> or_none(const NamedValues& all) {
    return all.empty() ? std::vector<Named>(1) : std::vector<Named>(all.begin(), all.end());
  }

  /// Those of `all` that the subject names, or every one.
  [[nodiscard]] NamedValues chosen(const std::string& member, const NamedValues& all) {
    if (subject_.find(member) == nullptr) return all;
    const std::vector<std::string> names = subject_.texts(member);
    if (names.empty()) throw WrongMember{subject_.path(member) + " is []; expected at least one name"};
    const auto name_of_entry = &NamedValues::value_type::first;
    NamedValues some;
    for (const std::string& name : names) {
      const auto found = std::ranges::find(all, name, name_of_entry);
      if (found == all.end())
        expected(subject_.path(member), name,
                 all.empty() ? "a name from the top-level \"" + std::string(member) + "\" field, but that field is missing or empty"
                             : "one of " + joined(all, ", ", name_of_entry));
      some.push_back(*found);
    }
    return some;
  }

  /// Workloads that are strings hold options of `clio maelstrom test`. A subject gets only those of its own kind, unless it names others.
  [[nodiscard]] NamedValues workloads(const Case& one) {
    NamedValues some = chosen("workloads", shared_.workloads);
    if (subject_.find("workloads") == nullptr)
      std::erase_if(some, [&](const auto& entry) { return entry.second.is_string() != one.is(kMaelstrom); });
    return some;
  }

  static void set_value(const Setting& setting, const Json& value, const std::string& where, TestDescription& test) {
    const std::optional<WrongValue> wrong = set_setting(test, setting, setting_text(value, where));
    if (wrong && !wrong->why.empty()) throw WrongMember{where + ": " + wrong->why};
    if (wrong) expected(where, value, wrong->expected);
  }

  /// Sets one value, or a list from which each seed takes one.
  static void set_one(const Setting& setting, const Json& value, const std::string& where, TestDescription& test) {
    const std::string name(setting.name);
    std::erase_if(test.given.lists, [&](const auto& list) { return list.first == name; });
    if (!value.is_array() || !may_be_list(name)) return set_value(setting, value, where, test);
    if (value.empty()) expected(where, value, "at least one value");
    std::vector<std::string> texts;
    for (const Json& each : value) {
      set_value(setting, each, where, test);
      texts.push_back(setting_text(each, where));
      if (name == "object" && !object_named(texts.back()) && !shipped_object(texts.back()))
        expected("an entry of " + where, each,
                 "a name from 'clio models'; a list cannot contain a script, so use a separate subject for the script");
    }
    set_value(setting, value.front(), where, test);
    test.given.lists.emplace_back(name, std::move(texts));
  }

  /// Subjects share workloads, so a setting that one does not take is only checked. The included store says itself what it lacks.
  static void set_all(const Json& json, const std::string& where, const std::set<std::string_view>& elsewhere, TestDescription& test) {
    Members members(json, where);
    TestDescription ignored = test;
    for (const Setting& setting : settings()) {
      const std::string name(setting.name);
      const Json* const value = elsewhere.contains(setting.name) ? nullptr : members.find(name);
      if (value != nullptr) set_one(setting, *value, members.path(name), test.is(kProtocol) || takes(test, name) ? test : ignored);
    }
    members.nothing_else();
  }

  /// The built-in client has only registers, so calibration need not ask it for more.
  static void limit_to_templates(Case& one) {
    const api::Api api = api::api_in(Members(parsed(one.servers().api), ""));
    const auto set_default = [&](const char* name, const std::string& value) {
      if (!one.given.fixed.contains(name)) set_value(*setting_named(name), value, name, one);
    };
    set_default("object", "register");
    if (api.cas.empty()) set_default("cas-ratio", "0");
    set_default("deadline", std::to_string(api.timeout.count() + 1000) + "ms");
  }

  /// Sets a setting that may also stand as a member of the subject.
  void set_member(const std::string& name, Case& one) {
    const Json* const value = subject_.find(name);
    if (value == nullptr || *value == "" || !takes(one, "settings")) return;
    if (const Json* const own = subject_.find("settings"); own != nullptr && Members(*own, "").find(name) != nullptr)
      throw WrongMember{subject_.path(name) + " and " + subject_.path("settings") + "." + name +
                        " set the same thing; expected only one of them"};
    set_one(*setting_named(name), *value, subject_.path(name), one);
  }

  [[nodiscard]] Case combined(Case one, const Named& workload, const Named& faults) {
    if (workload) {
      one.workload = workload->first;
      set_all(workload->second, "workloads." + one.workload, {"protocol", "seed", "start-seed", "faults", "mutant"}, one);
    }
    if (one.is(kOwnServers) && !one.servers().api.empty()) limit_to_templates(one);
    if (const Json* const own = subject_.find("settings"))
      set_all(*own, subject_.path("settings"), {"protocol", "seed", "start-seed", "faults"}, one);
    set_member("nodes", one);
    set_member("object", one);
    if (const Json* const available = subject_.find("available"); available != nullptr && *available == "majority")
      one.scenario.majority_serves = one.scenario.majority_serves || takes(one, "majority-serves");
    if (faults) {
      one.faults = faults->first;
      if (!faults->second.is_string()) expected("faults." + one.faults, faults->second, "a string in the format of --faults");
      set_value(*setting_named("faults"), faults->second, "faults." + one.faults, one);
    }
    // In a gate, "primary" leaves the choice to the system.
    if (auto* const servers = std::get_if<ServersToRun>(&one.what); servers != nullptr && servers->reads == "primary")
      servers->reads.clear();
    GivenSettings& given = one.given;
    given.fills_duration = one.judges_servers() && given.fixed.contains("duration") && !given.fixed.contains("ops");
    constexpr std::int64_t kOfSwarm = 8, kSeedsPerStartMax = 1'000'000;
    const bool shares = takes(one, "seeds_per_start") && one.simulated() && one.scenario.faults.swarm;
    given.seeds_per_start = static_cast<std::uint64_t>(subject_.number("seeds_per_start", 1, kSeedsPerStartMax, shares ? kOfSwarm : 1));
    return one;
  }

  void add_cases_of_maelstrom(const Case& base) {
    const MaelstromOptions own{subject_.text("maelstrom"), subject_.path("maelstrom")};
    std::string patterns;
    for (const std::string& pattern : base.expect.fail_on) patterns += "--fail-on=" + shell_quoted(pattern) + " ";
    for (const Named& named : or_none(workloads(base))) {
      const auto [workload, text] = named.value_or(NamedValues::value_type("", ""));
      if (!text.is_string())
        expected("workloads." + workload, text, "a string of Maelstrom's options, because " + where_ + " uses this workload");
      const MaelstromOptions shared{text.get<std::string>(), "workloads." + workload};
      const bool has_nemesis = own.has("--nemesis") || shared.has("--nemesis");
      if (has_nemesis && subject_.find("faults") != nullptr)
        throw WrongMember{subject_.path("faults") +
                          " lists fault sets, but the Maelstrom options also choose faults with --nemesis; remove one of the two"};
      for (const Named& set : or_none(has_nemesis ? NamedValues() : chosen("faults", shared_.faults))) {
        const auto [faults, list] = set.value_or(NamedValues::value_type("", "none"));
        if (!list.is_string()) expected("faults." + faults, list, "a string in the format of --nemesis");
        Case one = base;
        one.workload = workload;
        one.faults = faults;
        one.what = MaelstromProgram{patterns +
                                    options_of_case(own, shared, nemesis_option(list.get<std::string>(), one.runtime, "faults." + faults))};
        add_case(std::move(one));
      }
    }
  }

  /// An invalid run fails any case but a canary, so only a canary passes the models that it expects to be violated.
  static void pass_models_to_maelstrom(Case& one) {
    if (one.expect.breaks_invariant) return;
    std::vector<const Model*> models = one.expect.keeps;
    if (one.canary) models.insert(models.end(), one.expect.caught.begin(), one.expect.caught.end());
    std::string& options = std::get<MaelstromProgram>(one.what).options;
    options = options_for_models(options, models);
  }

  void add_case(Case one) {
    const std::string with = where_ + (one.workload.empty() ? "" : " with workload " + one.workload);
    if (const std::optional<std::string> objection = run::FaultProfiles(one).objection(spelling_of_members()))
      throw WrongMember{with + ": " + *objection};
    const bool lists_objects = std::ranges::any_of(one.given.lists, [](const auto& list) { return list.first == "object"; });
    if (one.reading.object_name.empty() && !lists_objects) load_object(one.scenario.workload.object, "the object of " + with, one);
    read_expectation(subject_, one);
    if (one.is(kMaelstrom)) pass_models_to_maelstrom(one);
    one.reading.staleness = one.expect.staleness;
    if (one.reading.version_order && takes(one, "version-order")) one.scenario.workload.version_order = true;  // so kept runs declare it
    using run::judges_cas;
    if (!one.is(kProtocol) && !(std::ranges::all_of(one.expect.keeps, judges_cas) && std::ranges::all_of(one.expect.caught, judges_cas)))
      one.given.fixed.insert({"cas-ratio", "object"});
    one.runs = run::subject_of(one);
    if (one.canary && one.expect.caught.empty() && !one.expect.breaks_invariant)
      throw WrongMember{where_ + R"( is a canary, but does not say how it must fail; set "caught", or set "invariants" to "broken")"};
    read_mechanism(subject_, one);
    cases_.push_back(std::move(one));
  }

  Members& subject_;
  const std::string& where_;
  const SharedBySubjects& shared_;
  const FieldValues fields_;
  std::vector<Case> cases_;
};

}  // namespace

NamedValues named_values(const nlohmann::ordered_json* json, const std::string& where) {
  NamedValues all;
  if (json == nullptr) return all;
  if (!json->is_object()) expected(where, *json, "an object that maps names to values");
  for (const auto& [name, value] : json->items()) all.emplace_back(name, value);
  return all;
}

std::vector<Case> cases_of_subject(Members& subject, const std::string& where, const SharedBySubjects& shared) {
  return SubjectReader(subject, where, shared).cases();
}

}  // namespace clio::gate
