// Tested by tests/simulator/servers/ and tests/adapters/systems/.
#include "src/simulator/servers/system_run.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <stdexcept>
#include <utility>

#include "base/text/shell_word.hpp"
#include "checker/platform/platform.hpp"
#include "checker/support/number_text.hpp"
#include "src/simulator/api/api.hpp"
#include "src/simulator/run/finding.hpp"
#include "src/simulator/runtime/capture.hpp"
#include "src/simulator/runtime/debugger_stop.hpp"
#include "src/simulator/servers/client_image.hpp"
#include "src/simulator/servers/final_checks.hpp"
#include "src/simulator/servers/node_images.hpp"
#include "src/simulator/servers/own_limits.hpp"
#include "src/simulator/servers/placeholders.hpp"
#include "src/simulator/servers/run_folder.hpp"
#include "src/simulator/servers/run_secrets.hpp"
#include "src/simulator/servers/server_faults.hpp"
#include "src/simulator/servers/server_file.hpp"
#include "src/simulator/servers/servers.hpp"
#include "src/support/text/commas.hpp"
#include "src/support/text/request_text.hpp"
#include "src/support/text/secrets.hpp"
#include "src/support/text/server_urls.hpp"
#include "src/support/text/words.hpp"

namespace clio {
namespace {

constexpr const char* kNotStarted = "the servers cannot be started: ";

std::string settings_of_system(const ServersToRun& run, const run::Scenario& config) {
  const std::string object = config.workload.is_plain() ? "" : config.workload.object;
  return (run.reads.empty() ? "" : " --reads " + run.reads) + (object.empty() ? "" : " --object " + shell_quoted(object));
}

/// Splits and expands $CLIO_SETTINGS as a command line, and exports each word. These are all built-in commands of the shell.
constexpr const char* kExportArguments =
    R"sh(eval "set -- $CLIO_SETTINGS"; clio_n=1; for clio_word do export "CLIO_ARGUMENT_$clio_n=$clio_word"; clio_n=$((clio_n + 1)); done; )sh"
    R"sh(unset CLIO_SETTINGS "CLIO_ARGUMENT_$clio_n"; )sh";

bool names_password(const std::string& settings) { return !Secrets(settings).empty() || settings.contains("password="); }

/// A run with servers that run already. Settings that may hold a password reach the program through its environment.
Result<ClientRunResult, std::string> run_at(const run::Scenario& config, const ServersToRun& run, ClientRunHooks hooks) {
  const Result<SystemProgram, std::string> program = SystemProgram::named(run.system + run.login_options());
  if (!program) return Unexpected(program.error());
  hooks.of_system = true;
  if (hooks.workload != nullptr) hooks.environment.emplace_back("CLIO_FIRST_KEY", hooks.key_prefix + "k0" + hooks.keys_end);
  const std::string more = settings_of_system(run, config) + " --at " + shell_quoted(run.at), settings = program->arguments + " " + more;
  const bool secret = names_password(settings), expands = program->arguments.find_first_of("$`") != std::string::npos;
  if (!secret && !expands) return run_clients(config, "exec " + program->line("client", more), hooks);

  hooks.environment.emplace_back("CLIO_SETTINGS", settings);
  const std::string client = "exec " + program->command + " client";
  if (program->takes_hidden_arguments()) return run_clients(config, kExportArguments + client, hooks);
  if (secret && hooks.warned) {
    hooks.warned({"password-visible",
                  program->command + " accepts the password only on its command line, where other users can see it (docs/deployments.md)"});
  }
  return run_clients(config, "eval " + shell_quoted(client) + " \"$CLIO_SETTINGS\"", hooks);
}

Result<Launch, std::string> with_checks_of(const ServersToRun& run, Result<Launch, std::string> launch) {
  if (!launch) return launch;
  Launch::Texts& checks = launch->finally;
  checks.insert(checks.end(), run.finally.begin(), run.finally.end());
  for (const auto& [name, command] : checks) {
    const std::string check = "finally: the check \"" + printable(name) + "\" ";
    if (name.empty() || name != printable(name)) return Unexpected(check + "needs a printable one-line name");
    if (command.find_first_not_of(" \t\n") == std::string::npos) return Unexpected(check + "has no command");
    if (std::ranges::count(checks, name, &Launch::Texts::value_type::first) > 1) return Unexpected(check + "is defined twice");
  }
  return launch;
}

/// Throws WrongMember.
api::Api api_of(const ServersToRun& run) { return api::api_in(Members(parsed(run.api), "api"), api::Rules::optional); }

void note_what_is_left_out(const api::Api& api, std::size_t nodes, run::Coverage& coverage) {
  if (api.rules_for(api::Meaning::missing).empty()) coverage.left_out[run::kMissingKeys] = 1;
  if (api.reads == api::Readers::primary) coverage.left_out[run::kOtherReaders] = 1;
  if (api.reads == api::Readers::sticky && nodes > 1) coverage.left_out[run::kMovingClients] = 1;
}

std::vector<std::uint16_t> ports_in(const std::string& addresses) {
  std::vector<std::uint16_t> ports;
  for (const std::string& address : split_at_commas(addresses)) {
    if (!read_number_text(address.substr(address.rfind(':') + 1), ports.emplace_back())) return {};
  }
  return ports;
}

/// A simulated client inherits few variables, so it is given those that its requests refer to.
std::vector<std::pair<std::string, std::string>> environment_of_built_in_client(const ServersToRun& run) {
  std::vector<std::pair<std::string, std::string>> environment{{api::kApiVariable, run.api}};
  for (const auto& [name, value] : variables_in(run.api)) environment.emplace_back(name, value.value_or(""));
  return environment;
}

std::string kept_logs(RunFolder& folder, const ServersToRun& run) {
  secrets_of(run).hide_in_files(folder.path() / "logs");
  return folder.keep_logs();
}

/// The command gets the Api in a variable, so that its placeholders are not mistaken for those of servers.
Result<Launch, std::string> with_built_in_client(Launch launch, const ServersToRun& run) try {
  const std::string given = api_of(run).addresses, addresses = given.empty() ? launch.addresses : given;
  if (addresses.empty() && run.compose.is_used())
    return Unexpected<std::string>("no service publishes a TCP port; pass --addresses SERVICE:PORT,... to say where to send requests");
  launch.image_of_client = node_with_client_program(launch, api_of(run), addresses);
  const std::string clio = launch.image_of_client ? clio_for_image().command : shell_quoted(platform::own_program().string());
  launch.client = "exec " + clio + " client --addresses " + shell_quoted(addresses.empty() ? "{addresses}" : addresses);
  const std::string commands = run.server + run.first_server;
  const bool names_port = commands.contains("{port") || commands.contains("{address");
  if (!run.server.empty() && !names_port) launch.ports_of_client = ports_in(addresses);
  return launch;
} catch (const WrongMember& wrong) {
  return Unexpected(wrong.message);
}

Result<Launch, std::string> launch_of_run(const ServersToRun& run, const run::Scenario& config) {
  const std::size_t nodes = config.nodes;
  if (!run.are_own()) {
    const Result<SystemProgram, std::string> program = SystemProgram::named(run.system);
    if (!program) return Unexpected(program.error());
    if (names_password(program->arguments) && program->takes_hidden_arguments())
      return Unexpected(std::string(
          "servers that Clio starts do not use a password; remove the password from --system, or pass --at to use running servers"));
    Result<Launch, std::string> launch = launch_of_system(*program, settings_of_system(run, config), nodes);
    if (!launch) return Unexpected(kNotStarted + launch.error());
    return launch;
  }
  if (const std::optional<std::string> name = unset_variable(run))
    return Unexpected("the environment variable " + *name + " is not set, but the test contains {env." + *name + "}");
  if (run.server.empty()) {
    if (const auto outline = outline_of_file(run); !outline) return Unexpected(outline.error());
  }
  Result<Launch, std::string> launch =
      run.server.empty() ? launch_of_file(run, nodes, config.roles) : launch_of_command(command_with_variables(run.server), nodes);
  if (!launch) return launch;
  if (!run.first_server.empty()) launch->processes.front().command = command_with_variables(run.first_server);
  if (run.start.first_id != 0) launch->start.first_id = run.start.first_id;
  launch->start.in_order = launch->start.in_order || run.start.in_order;
  launch->start.own_directory = launch->start.own_directory || run.start.own_directory;
  if (const std::optional<std::string> missing = load_images(*launch, run)) return Unexpected(*missing);
  if (!run.api.empty()) return with_built_in_client(std::move(launch).value(), run);
  if (!run.client.empty()) launch->client = run.client;
  if (launch->client.empty())
    return Unexpected(std::string("the servers need a client: pass --client COMMAND") +
                      (!run.server_file.empty() ? ", or set \"client\" in the server file" : ""));
  return launch;
}

std::vector<std::string> data_folders_of(const Launch& launch) {
  std::vector<std::string> folders = launch.cluster().names();
  if (std::ranges::count(launch.processes, launch.nodes, &Launch::Process::node) > 0)
    folders.push_back(node_name(run::node_at(launch.nodes)));
  return folders;
}

/// Throws std::runtime_error if this machine cannot simulate.
std::unique_ptr<Runtime> runtime_for(const run::Scenario& config, const SystemRun& run, const Launch& launch, const RunFolder& folder) {
  if (run.runtime != RuntimeKind::sim && !launch.containers.empty())
    throw std::runtime_error("images run only in the simulator; remove --runtime tcp");
  if (run.runtime != RuntimeKind::sim) return real_runtime(folder.path(), config.roles);
  Result<std::unique_ptr<Runtime>, std::string> made =
      simulated_runtime(folder.path(), config, "--runtime tcp", containers_for_simulator(launch));
  if (!made) throw std::runtime_error(made.error());
  return std::move(made).value();
}

/// Throws std::runtime_error if there is no folder or no port, or a placeholder is wrong.
Result<ClientRunResult, std::string> run_with_servers(const run::Scenario& config, const SystemRun& run, const Launch& launch,
                                                      ClientRunHooks hooks) {
  RunFolder folder(run.folder, data_folders_of(launch));
  const std::unique_ptr<Runtime> made = runtime_for(config, run, launch, folder);
  Runtime& runtime = *made;
  if (!run.servers.api.empty()) hooks.environment = environment_of_built_in_client(run.servers);
  hooks.shares_ids = !run.servers.api.empty();
  if (run.capture != nullptr) runtime.capture_into(*run.capture);
  const std::unique_ptr<Servers> servers = Servers::make(runtime, launch, folder.path(), config);

  run::Time began = 0;
  hooks.record = [&, record = std::move(hooks.record)](Journal::Initial initial, Journal::Clock clock) -> Recorder& {
    began = runtime.now();
    servers->begin();
    if (run.capture != nullptr) run.capture->begin_history(runtime.now());
    const auto fill = [&](const std::string& text, std::size_t node) {
      return filled_in(text, launch, runtime, view_of_node(launch, node));
    };
    InspectedRun inspected{runtime, runtime.now(), launch.cluster().names(), folder.path(), fill, launch.roles};
    for (const auto& [node, container] : launch.containers) inspected.images[node] = container.image.root;
    plan_debugger_stop(inspected);
    return record(std::move(initial), std::move(clock));
  };
  FinalChecks checks(runtime, launch, config.time_to_recover());
  if (!run.skips_checks && !launch.finally.empty()) hooks.checked = [&checks] { return checks.are_over(); };
  hooks.healed = [&servers] { return servers->healed(); };
  servers->connect_rounds(hooks);
  hooks.recovered = [&servers] { return servers->recovered(); };
  if (run.runtime == RuntimeKind::sim || run.servers.are_own())
    hooks.enough = [&] { return run.stops_at_exit ? servers->has_failed() : servers->has_failed_for_good(); };
  hooks.pause = [&servers](run::NodeSet nodes) { servers->keep_paused(nodes); };
  hooks.cut_minority = [&servers] { return servers->cut_minority(); };
  hooks.homes_of = [&launch](std::size_t session) { return launch.homes_of(session); };
  hooks.command_of = [&servers](std::size_t session) { return servers->client_command(session); };
  hooks.prepare = std::bind_front(&Servers::prepare_client, servers.get());
  hooks.reads_all_keys = run.runtime == RuntimeKind::sim;
  if (run.at_moment) {
    hooks.at_moment = [&](std::optional<run::Time> now) {
      const std::optional<run::Time> next = run.at_moment(*runtime.snapshots(), now);
      if (now) servers->reschedule();
      return next;
    };
  }
  const std::optional<std::string> failure = servers->start();
  Result<ClientRunResult, std::string> ran =
      failure ? Unexpected(kNotStarted + *failure) : run_clients(runtime, config, launch.client, hooks);
  if (failure && runtime.reached_limit()) ran = ClientRunResult{.stopped = *failure, .reached_limit = true};

  ClientRunResult result = ran ? std::move(*ran) : ClientRunResult();
  if (!ran && !failure) {
    result.unavailable = ran.error();
    result.unavailable_step = "first-reads-fail";
  }
  checks.finish(result);
  servers->finish(result);
  if (!run.servers.api.empty()) note_what_is_left_out(api_of(run.servers), config.nodes, result.coverage);
  for (const std::string& pattern : launch.fail_on) result.coverage.fail_on[pattern] = 1;
  for (Warning& remark : runtime.remarks()) result.remarks.push_back(std::move(remark));
  if (run.runtime != RuntimeKind::sim && !launch.roles.empty()) {
    result.remarks.push_back(
        {"roles-in-real-time",
         "without the simulator, every {host} is 127.0.0.1 and every {port} is an arbitrary free port; host names and fixed "
         "ports need --runtime sim"});
  }
  if (const std::string obstacle = run.at_moment ? runtime.snapshots()->obstacle() : ""; !obstacle.empty())
    result.remarks.push_back(
        {run::kNoSnapshot, "runs are slower, because Clio cannot reuse a snapshot of the started cluster: " + obstacle});
  const bool has_passed = result.is_intact() && result.unavailable.empty() && result.stopped.empty();
  if (ran) set_aside_failures_at_limits(result, runtime.limited_since().transform([&](run::Time time) { return time - began; }));
  if (ran && has_passed) return result;
  const std::string logs = "the servers' logs are in " + (run.folder.empty() ? kept_logs(folder, run.servers) : folder.keep_logs());
  if (ran) {
    if (run.folder.empty()) result.events.push_back(logs);
    return result;
  }
  std::string message = ran.error();
  for (const ServerExit& exit : result.exits) message += "\n" + exit.text();
  if (!result.assertions.empty()) message += "\n" + result.assertions.front().headline();
  for (const Warning& remark : result.remarks) message += "\n" + remark.text;
  return Unexpected(message + "\n" + logs);
}

}  // namespace

std::string ServersToRun::login_options() const {
  std::string options;
  for (const auto& [name, value] : login) {
    if (value) options.append(" --").append(name).append(" ").append(shell_quoted(*value));
  }
  return options;
}

Result<std::string, std::string> path_with(const std::vector<std::string>& folders) {
  std::string path;
  for (const std::string& folder : folders) {
    std::error_code unknown;
    const std::string whole = std::filesystem::canonical(folder, unknown).string();
    if (!std::filesystem::is_directory(whole, unknown)) return Unexpected(folder + " cannot be put on the PATH: it is not a directory");
    if (whole.contains(':')) return Unexpected(whole + " cannot be put on the PATH: it contains a colon");
    path += whole + ":";
  }
  const char* const before = std::getenv("PATH");
  return path + (before != nullptr ? before : "/usr/bin:/bin");
}

std::optional<std::string> mistake_in(const ServersToRun& servers, const run::Scenario& config) {
  if (!servers.are_own()) return std::nullopt;
  Result<Launch, std::string> launch = with_checks_of(servers, launch_of_run(servers, config));
  if (!launch) return launch.error();
  for (const std::string& choice : servers.choose) {
    if (std::optional<std::string> wrong = launch->fix(choice)) return wrong;
  }
  const std::optional<std::string> wrong = wrong_placeholder(*launch);
  return wrong && servers.server.empty() ? servers.file_name() + ": " + *wrong : wrong;
}

Result<CommandBesideServers, std::string> run_client_once(const run::Scenario& config, const SystemRun& run, const std::string& arguments,
                                                          const std::function<void(const std::string&)>& progress) try {
  Result<Launch, std::string> launch = launch_of_run(run.servers, config);
  if (!launch) return Unexpected(launch.error());
  RunFolder folder("", data_folders_of(*launch));
  const std::unique_ptr<Runtime> runtime = runtime_for(config, run, *launch, folder);
  const std::unique_ptr<Servers> servers = Servers::make(*runtime, *launch, folder.path(), config);
  std::string said = "starting the servers\n";
  const std::function<void()> tick = [&] {
    const std::string line = said.substr(0, said.rfind('\n'));
    progress(line.substr(line.rfind('\n') + 1));
    runtime->at(runtime->now() + 100 * run::kMillisecond, std::cref(tick));
  };
  tick();
  std::optional<std::string> failure = servers->start();
  if (failure) failure->insert(0, kNotStarted);

  CommandBesideServers done;
  std::optional<run::Ending> ending;
  if (!failure) {
    Runtime::Command client{.name = "client",
                            .line = servers->client_command(0) + " " + arguments,
                            .environment = environment_of_built_in_client(run.servers),
                            .output = [&](std::string_view bytes) { done.output += bytes; },
                            .errors = [&](std::string_view bytes) { said += bytes; },
                            .ended = [&](const run::Ending& how) { ending = how; }};
    servers->prepare_client(client);
    const auto program = runtime->start(std::move(client));
    // The simulator's limit on messages is per operation. The client's operations are not visible here, so each second counts as one.
    run::Time next = 0;
    const auto has_ended = [&] {
      if (runtime->now() >= next) runtime->operation_ended(), next = runtime->now() + run::kSecond;
      return ending.has_value() || runtime->polls_closed_connections();
    };
    const std::uint64_t work_before = runtime->work();
    failure = program ? runtime->run_until(has_ended) : program.error();
    done.work = runtime->work() - work_before;
    if (!failure && !ending) failure = "the test would take too long, because the built-in client opens a connection for each request";
  }
  ClientRunResult result;
  servers->finish(result);
  done.remarks = runtime->remarks();
  std::ranges::copy(result.remarks, std::back_inserter(done.remarks));
  if (!result.exits.empty()) done.remarks.push_back({"server-exited", result.exits.front().text()});
  if (failure || !ending->has_status(0)) done.logs = kept_logs(folder, run.servers);
  if (!failure) return done;
  for (const Warning& remark : done.remarks) *failure += "\n" + remark.text;
  return Unexpected(*failure + "\nthe servers' logs are in " + done.logs);
} catch (const std::runtime_error& error) {
  return Unexpected(std::string(error.what()));
}

Result<ClientRunResult, std::string> run_system(const run::Scenario& config, const SystemRun& run, ClientRunHooks hooks) {
  const ServersToRun& servers = run.servers;
  if (servers.reads == "any") hooks.random_replicas = servers.at.empty() ? config.nodes : servers_in_urls(servers.at);
  if (!servers.at.empty()) return run_at(config, servers, std::move(hooks));
  if (!platform::is_linux())
    return Unexpected<std::string>(
        "starting servers requires Linux. Start the servers yourself, then pass either --system with --at, or only --client");
  if (const std::optional<std::string> why = beyond_runtime(config, run.runtime)) return Unexpected(*why);
  if (!servers.path.empty()) {
    const Result<std::string, std::string> path = path_with(servers.path);
    if (!path) return Unexpected(path.error());
    setenv("PATH", path->c_str(), 1);
  }
  Result<Launch, std::string> launch = with_checks_of(servers, launch_of_run(servers, config));
  if (!launch) return Unexpected(launch.error());
  const auto is_path = [](const auto& variable) { return variable.first == "PATH"; };
  if (!servers.path.empty() && std::any_of(launch->environment.begin(), launch->environment.end(), is_path))
    return Unexpected("the server file's environment overrides PATH, so its programs would not be looked up in " + servers.path.front());
  for (const std::string& choice : servers.choose) {
    if (const std::optional<std::string> wrong = launch->fix(choice)) return Unexpected(*wrong);
  }
  launch->fail_on.insert(launch->fail_on.end(), run.fail_on.begin(), run.fail_on.end());
  launch->rules.add(run.rules);
  if (!servers.leader.empty()) launch->leader = with_variables(servers.leader);
  const Result<run::Choices, std::string> choices = launch->choose(config);
  if (!choices) return Unexpected(choices.error());
  try {
    Result<ClientRunResult, std::string> result = run_with_servers(config, run, *launch, std::move(hooks));
    if (result && !launch->choices.empty()) result->choices = *choices;
    return result;
  } catch (const std::runtime_error& error) {
    return Unexpected(std::string(error.what()));
  }
}

}  // namespace clio
