// Tested by tests/cli/transcripts/record_clients.txt and record_servers.txt.

#include "src/cli/asked_run.hpp"

#include <algorithm>

#include "adapters/json/configuration_text.hpp"
#include "adapters/text/utf8.hpp"
#include "src/cli/known_words.hpp"
#include "src/cli/record_output.hpp"
#include "src/record/settings.hpp"
#include "src/servers/server_faults.hpp"
#include "src/subjects/servers.hpp"

namespace clio {
namespace {

/// The option that says what is recorded.
std::string source_option(const RecordRequest& request) {
  if (!request.server.empty()) return "--server";
  if (!request.server_file.empty()) return "--server-file";
  return request.system.empty() ? "--client" : "--system";
}

/// A placeholder that only Clio's own servers can fill. The short ones count only as whole words, for scripts use such braces too.
std::optional<std::string> server_placeholder_in(const std::string& command) {
  const std::string spaced = " " + command + " ";
  for (const char* list : {"{ports}", "{addresses}", "{peer_ports}", "{peer_addresses}"}) {
    const std::size_t at = spaced.find(list);
    if (at != std::string::npos && spaced[at - 1] != '$') return list;
  }
  for (std::string word : {"{id}", "{nodes}", "{folder}", "{port}", "{peer_port}"}) {
    if (spaced.find(" " + word + " ") != std::string::npos) return word;
  }
  return std::nullopt;
}

void check_own_servers(const RecordRequest& request) {
  const std::string source = source_option(request);
  if (!request.server.empty() && !request.server_file.empty())
    throw UsageError("--server and --server-file exclude each other; put the command into the file");
  if (!request.system.empty()) throw UsageError(source + " and --system exclude each other: a system has its own servers");
  if (request.launch || !request.at.empty())
    throw UsageError("--launch and --at go with --system; Clio always starts the servers of " + source);
  if (request.client.empty() && !request.server.empty())
    throw UsageError(source + " needs --client COMMAND, a program that sends the operations to the servers (docs/own-server.md)");
}

void check_client_alone(const RecordRequest& request) {
  if (request.launch || !request.at.empty())
    throw UsageError("--launch and --at go with --system; a client of yours finds its servers itself");
}

void check_known_system(const RecordRequest& request) {
  if (!request.client.empty()) throw UsageError("--client and --system exclude each other: a system has its own client");
  if (request.launch == !request.at.empty())
    throw UsageError("--system needs either --launch or --at HOST:PORT,...: shall servers be started, or do they run already?");
}

UsageError needs_started_servers(const RecordRequest& request, const std::string& option) {
  return UsageError{option + " is about servers that are started for the run (" + (request.system.empty() ? "--server" : "--launch") + ")"};
}

void check_combination(const RecordRequest& request) {
  if (request.has_own_servers()) {
    check_own_servers(request);
  } else if (request.system.empty()) {
    check_client_alone(request);
  } else {
    check_known_system(request);
  }
  if (request.key_prefix && first_invalid_utf8(*request.key_prefix)) throw UsageError("--key-prefix is not UTF-8");
  if (request.has_own_servers() || request.launch) return;
  if (request.runtime == "tcp") throw needs_started_servers(request, "--runtime");
  if (!request.scenario.empty()) throw needs_started_servers(request, "--scenario with " + source_option(request));
  if (!request.folder.empty()) throw needs_started_servers(request, "--folder");
  if (!request.trace.empty()) throw needs_started_servers(request, "--trace");
  if (!request.fail_on.empty()) throw needs_started_servers(request, "--fail-on");
  if (!request.choose.empty()) throw needs_started_servers(request, "--choose");
  if (!request.path.empty()) throw needs_started_servers(request, "--path");
}

/// These command lines have always been accepted, so they are not refused.
std::vector<std::string> warnings_without_servers(const RecordRequest& request) {
  std::vector<std::string> warnings;
  if (request.runtime == "sim") warnings.emplace_back("--runtime sim needs --server or --launch; this run is in real time");
  if (const std::optional<std::string> placeholder = server_placeholder_in(request.client))
    warnings.push_back(*placeholder + " in --client is filled in only with --server");
  return warnings;
}

[[noreturn]] void refuse_setting(const RecordRequest& request, std::string_view name) {
  const std::string option = "--" + std::string(name);
  if (name == "reads")
    throw UsageError("--reads goes with --system or the included store; your client chooses the server that it reads from");
  if (std::find(kServerSettings.begin(), kServerSettings.end(), name) != kServerSettings.end())
    throw needs_started_servers(request, option);
  throw UsageError(option + " is about the included store, and means nothing with " + source_option(request));
}

RunOptions run_options_of(const RecordRequest& request) {
  const bool simulated =
      request.runtime.empty() ? request.has_own_servers() : request.runtime == "sim" && (request.has_own_servers() || request.launch);
  RunOptions options{.run = {.system = request.system,
                             .at = request.at,
                             .reads = request.setting("reads"),
                             .server = request.server,
                             .server_file = request.server_file,
                             .client = request.client,
                             .runtime = simulated ? RuntimeKind::sim : RuntimeKind::tcp,
                             .folder = request.folder,
                             .fail_on = request.fail_on,
                             .choose = request.choose,
                             .path = request.path},
                     .key_prefix = request.key_prefix,
                     .scenario = request.scenario};
  if (!options.key_prefix && !request.at.empty()) options.key_prefix = kOwnKeyPrefix;
  return options;
}

void read_asked_scenario(const RecordRequest& request, AskedRun& asked) {
  SystemRun& run = asked.options.run;
  const std::string text = usable(configuration_text(request.scenario));
  asked.scenario = usable(read_scenario_of_servers(text, run.runtime, own_faults_of(run)), request.scenario + ": ");
  if (asked.scenario.config.reads == default_system_config().reads) return;
  if (run.system.empty())
    throw UsageError(request.scenario + ": settings.reads goes with --system; your client chooses the server that it reads from");
  if (run.reads.empty()) run.reads = name_of(asked.scenario.config.reads);
}

}  // namespace

AskedRun asked_run(const RecordRequest& request) {
  check_combination(request);
  AskedRun asked{.options = run_options_of(request), .scenario = {}, .usual = {}};
  const SystemRun& run = asked.options.run;
  if (!starts_servers(run)) asked.warnings = warnings_without_servers(request);
  store::RunConfig& config = asked.scenario.config;
  config = default_config(run);
  if (!request.scenario.empty()) read_asked_scenario(request, asked);
  asked.usual = config;

  for (const Setting& setting : settings()) {
    const std::string& value = request.setting(setting.name);
    if (value.empty()) continue;
    if (!takes_setting(run, setting.name)) refuse_setting(request, setting.name);
    if (!request.scenario.empty()) refuse_change_of_scenario(setting.name);
    if (setting.name == "faults") {
      config.faults = usable(faults_of_servers(value, run.runtime, own_faults_of(run)), "--faults: ");
    } else {
      set_asked(config, setting, value);
    }
  }
  const bool other_duration = config.duration != asked.usual.duration;
  if (asked.judges_servers() && other_duration && request.setting("ops").empty() && !config.plan)
    config.workload.operations = operations_for_duration(config);
  if (config.faults.swarm) {
    if (!request.scenario.empty()) throw UsageError("--faults swarm does not go with --scenario, which is one run");
    RunOptions surveyed = asked.options;
    surveyed.run.folder.clear();
    config = world_of(run::ServersSubject(surveyed, config, {}, {}, {request.given_settings()}), config.seed);
  }
  config.trace = !request.trace.empty();
  return asked;
}

}  // namespace clio
