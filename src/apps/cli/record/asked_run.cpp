// The command line's reader of a test.
//
// Tested by tests/apps/cli/transcripts/record.txt, record_clients.txt and record_servers.txt.

#include "src/apps/cli/record/asked_run.hpp"

#include <algorithm>

#include "base/json/configuration_text.hpp"
#include "checker/platform/platform.hpp"
#include "src/apps/cli/options/known_words.hpp"
#include "src/apps/cli/record/record_output.hpp"
#include "src/simulator/servers/run_secrets.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/store/script/script.hpp"
#include "src/support/text/server_urls.hpp"
#include "src/testing/record/description_rules.hpp"
#include "src/testing/record/replay_options.hpp"
#include "src/testing/subjects/fault_profiles.hpp"
#include "src/testing/subjects/subject_of.hpp"

namespace clio {
namespace {

void refuse_unless_taken(const TestDescription& test, std::string_view name) {
  if (!takes(test, name)) throw UsageError(option_called(name) + " " + why_not_taken(test, name, spelling_of_options()));
}

/// A placeholder that only Clio's own servers can fill. The short ones count only as whole words, for scripts use such braces too.
std::optional<std::string> server_placeholder_in(const std::string& command) {
  const std::string spaced = " " + command + " ";
  for (const char* list : {"{ports}", "{addresses}", "{peer_ports}", "{peer_addresses}"}) {
    const std::size_t at = spaced.find(list);
    if (at != std::string::npos && spaced[at - 1] != '$') return list;
  }
  for (std::string word : {"{id}", "{nodes}", "{folder}", "{port}", "{peer_port}"}) {
    if (spaced.contains(" " + word + " ")) return word;
  }
  return std::nullopt;
}

/// Other options are read by its faults and roles, and would get the blame.
void expect_outline(const ServersToRun& servers) {
  const Result<ServerFileOutline, std::string> outline = outline_of_file(servers);
  if (!outline) throw UsageError(secrets_of(servers).hidden_in(outline.error()));
}

/// What is run, with all defaults.
TestDescription test_named(const RecordRequest& request) {
  ServersToRun servers = request.servers;
  const bool has_clients = servers.are_own() || !servers.client.empty() || !servers.system.empty();
  if (!has_clients && request.setting("protocol").empty()) servers.system = system_of_urls(servers.at);
  if (servers.system.empty() && (request.launch || !servers.at.empty())) {
    throw UsageError(
        has_clients ? "--launch and --at require --system. Omit them to test your own server: Clio starts it if you pass --server, "
                      "and otherwise your client must know its address"
                    : "--launch and --at require --system: redis, postgres, etcd or zookeeper. You can omit --system only if --at has a "
                      "redis://, rediss:// or postgresql:// URL");
  }
  if (const std::optional<std::string> objection = objection_to(servers, spelling_of_options())) throw UsageError(*objection);
  if (!servers.system.empty() && request.launch == !servers.at.empty())
    throw UsageError("--system requires either --launch (to start servers) or --at HOST:PORT,... (to use running servers)");
  std::optional<RuntimeKind> runtime;
  if (!request.runtime.empty()) runtime = request.runtime == "sim" ? RuntimeKind::sim : RuntimeKind::tcp;
  if (servers.compose.is_used()) servers.translation = usable(server_file_text(servers));
  if (servers.has_file()) expect_outline(servers);
  if (has_clients || !servers.system.empty()) return description_of(std::move(servers), runtime);
  if (request.scenario.empty() && request.setting("protocol").empty())
    throw UsageError("one of --server, --compose, --client, --protocol, --scenario or --system is required");
  return {.runtime = runtime.value_or(RuntimeKind::sim)};
}

void refuse_options_of_other_kinds(const RecordRequest& request, const TestDescription& test) {
  const std::pair<std::string_view, bool> given[] = {
      {"runtime", request.runtime == "tcp"},     {"scenario", !request.scenario.empty()}, {"folder", !request.outputs.folder.empty()},
      {"trace", !request.outputs.trace.empty()}, {"pcap", !request.outputs.pcap.empty()}, {"object", !request.setting("object").empty()}};
  for (const auto& [name, is_given] : given) {
    if (is_given) refuse_unless_taken(test, name);
  }
  for (const TestField& field : test_fields()) {
    if (!field.arguments(request).empty()) refuse_unless_taken(test, field.name);
  }
}

/// These command lines have always been accepted, so they are not refused.
std::vector<std::string> warnings_without_servers(const RecordRequest& request) {
  std::vector<std::string> warnings;
  if (request.runtime == "sim") warnings.emplace_back("--runtime sim needs --server or --launch; this run is in real time");
  if (const std::optional<std::string> placeholder = server_placeholder_in(request.servers.client))
    warnings.push_back(*placeholder + " in --client is left as it is, because Clio replaces this placeholder only if you pass --server");
  return warnings;
}

/// A scenario's own choices and counts of nodes win over --choose.
void warn_of_overridden_choices(AskedRun& asked) {
  const run::Scenario& scenario = asked.test.scenario;
  run::Choices own = scenario.choices.value_or(run::Choices());
  for (const run::Cluster cluster = scenario.cluster(); const run::Cluster::Group& group : cluster.groups()) {
    if (group.role != nullptr) own[group.role->name + ".nodes"] = std::to_string(group.size);
  }
  for (const auto& [name, value] : own) {
    const std::string prefix = name + "=";
    for (const std::string& choice : asked.test.servers().choose) {
      if (choice.starts_with(prefix) && choice != prefix + value)
        asked.warnings.push_back(("--choose " + choice).append(" has no effect, because the scenario has ").append(prefix).append(value));
    }
  }
}

void read_asked_scenario(AskedRun& asked) {
  TestDescription& test = asked.test;
  const std::string text = usable(configuration_text(asked.scenario_file)), where = asked.scenario_file + ": ";
  if (test.is(kProtocol)) {
    const ScenarioFile file = usable(read_scenario(text), where);
    asked.story = static_cast<const ScenarioStory&>(file);
    asked.steps = file.steps;
    test.what = static_cast<const store::Setup&>(file.config);
    test.scenario = static_cast<const run::Scenario&>(file.config);
    return;
  }
  const ServersScenario file = usable(read_scenario_of_servers(text, test.runtime, test.own_faults, test.scenario.roles), where);
  asked.story = static_cast<const ScenarioStory&>(file);
  test.scenario = file.config;
  test.role_counts.clear();
  warn_of_overridden_choices(asked);
  if (!file.reads.empty() && !takes(test, "reads"))
    throw UsageError(where + "settings.reads requires --system, because your own client decides which server to read from");
  if (std::string& reads = std::get<ServersToRun>(test.what).reads; reads.empty()) reads = file.reads;
}

/// Runs a scenario with another version of its script, such as one that is meant to fix the scenario's failure.
void replace_script(TestDescription& test, const Setting& protocol, const std::string& path) {
  store::RunConfig other;
  set_asked(other, protocol, path);
  auto& setup = std::get<store::Setup>(test.what);
  if (other.protocol->managed != setup.protocol->managed)
    throw UsageError(path + " cannot replace the scenario's script, because only one of the two uses the manager");
  setup.protocol = other.protocol;
  setup.reads = other.reads;
}

void set_asked_settings(const RecordRequest& request, TestDescription& test) {
  for (const Setting& setting : settings()) {
    const std::string& value = request.setting(setting.name);
    // The included store has always taken every setting that changes nothing, and ignored this one.
    if (value.empty() || (test.is(kProtocol) && setting.name == "transactions")) continue;
    if (!test.is(kProtocol)) refuse_unless_taken(test, setting.name);
    const bool replaces_script = setting.name == "protocol" && !request.scenario.empty() && test.script() != nullptr;
    if (replaces_script && store::names_script(value)) {
      replace_script(test, setting, value);
      continue;
    }
    if (!request.scenario.empty()) refuse_change_of_scenario(setting.name);
    set_option(test, setting, value);
  }
  if (test.scenario.faults.swarm && !request.scenario.empty())
    throw UsageError("--faults swarm cannot be used with --scenario, which describes a single run");
}

/// Validates the test, and draws what its seed decides.
void settle(AskedRun& asked) {
  if (const std::optional<std::string> objection = run::FaultProfiles(asked.test).objection(spelling_of_options()))
    throw UsageError(*objection);
  asked.test = run::profile_of(asked.test, {.program = platform::own_program().string()}, &asked.remarks);
  asked.test.scenario.trace = !asked.outputs.trace.empty();
}

}  // namespace

Spelling spelling_of_options() { return {option_called, {"--protocol", "--server", "--launch", "--at", "--client"}, "--runtime sim"}; }

void set_option(TestDescription& test, const Setting& setting, const std::string& value) {
  const std::optional<WrongValue> wrong = set_setting(test, setting, value);
  if (wrong && !wrong->why.empty()) throw UsageError(option_called(setting.name) + ": " + wrong->why);
  if (wrong) refuse_value_of(setting, value, wrong->expected);
}

AskedRun asked_run(const RecordRequest& request) {
  AskedRun asked{{.test = test_named(request), .scenario_file = request.scenario, .outputs = request.outputs}};
  TestDescription& test = asked.test;
  refuse_options_of_other_kinds(request, test);
  test.expect.fail_on = request.fail_on;
  test.expect.rules = request.rules;
  if (test.is(kDeployment | kClientAlone)) asked.warnings = warnings_without_servers(request);
  if (!request.scenario.empty()) read_asked_scenario(asked);
  asked.usual = test.scenario;
  set_asked_settings(request, test);
  if (!request.scenario.empty()) test.given.fixed.insert("duration");
  // A replay, which has a scenario or a record, must end where the saved run ended.
  if (test.may_wait_longer() && request.scenario.empty() && request.outputs.record.empty()) {
    test.scenario.recovery_limit = run::kLongestRecovery;
    if (!test.scenario.faults.swarm) asked.usual.recovery_limit = run::kLongestRecovery;  // the options of a swarm's run name --liveness
  }
  const bool has_other_duration = test.scenario.duration != asked.usual.duration;
  test.given.fills_duration = test.judges_servers() && has_other_duration && !test.given.fixed.contains("ops") && !test.scenario.plan;
  settle(asked);
  return asked;
}

AskedRun run_of_job(const std::string& file) {
  AskedRun asked{Job::read(file)};
  asked.job_file = file;
  if (!asked.scenario_file.empty()) read_asked_scenario(asked);
  asked.usual = asked.scenario_file.empty() ? default_scenario(asked.test) : asked.test.scenario;
  settle(asked);
  return asked;
}

}  // namespace clio
