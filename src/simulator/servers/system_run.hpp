#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/runtime/log_rules.hpp"
#include "src/simulator/runtime/runtime.hpp"
#include "src/simulator/servers/servers_to_run.hpp"

namespace clio {

/// The options for a run of servers.
struct SystemRun {
  ServersToRun servers;
  // The options below apply only if Clio starts the servers.
  RuntimeKind runtime = RuntimeKind::tcp;
  std::string folder = {};                ///< the directory for data ("n0", ...) and logs ("logs"); if empty, a temporary directory
  bool stops_at_exit = false;             ///< if true, the run ends at the first unexpected exit or failed assertion
  bool skips_checks = false;              ///< if true, the `finally` checks are skipped
  std::vector<std::string> fail_on = {};  ///< patterns of log lines that fail the run, in addition to those of the server file
  LogRules rules = {};                    ///< invariants over log lines, in addition to those of the server file; must be valid
  Capture* capture = nullptr;             ///< receives the packets of a simulated run; borrowed
  /// A callback in which the caller can take snapshots of a simulated run. It is first called just before the history begins, and returns
  /// the time at which it wants to be called next. See ClientRunHooks::at_moment.
  std::function<std::optional<run::Time>(tracer::Snapshots&, std::optional<run::Time> now)> at_moment = {};
};

/// Returns the value of PATH with these directories prepended. The error names a directory that cannot be added.
[[nodiscard]] Result<std::string, std::string> path_with(const std::vector<std::string>& folders);

/// Checks the user's server file and commands without running them. Returns an error message if they contain a mistake.
[[nodiscard]] std::optional<std::string> mistake_in(const ServersToRun& servers, const run::Scenario& config);

/// The result of run_client_once().
struct CommandBesideServers {
  std::string output;
  std::vector<Warning> remarks;  ///< warnings from the simulator, and about servers that exited
  std::string logs;              ///< the directory of the servers' logs, if they were kept
  std::uint64_t work = 0;        ///< see Runtime::work(); only the work while the command ran
};

/// Starts the user's servers without faults, and runs the client command once with additional arguments. The logs are kept unless the
/// command succeeds. The error says why the servers could not be started, or why the run stopped. `progress` is called often, with the
/// last line that the command wrote to its standard error.
[[nodiscard]] Result<CommandBesideServers, std::string> run_client_once(const run::Scenario& config, const SystemRun& run,
                                                                        const std::string& arguments,
                                                                        const std::function<void(const std::string&)>& progress);

/// Runs the scenario against `run.servers`, by calling run_clients() with their client. Any servers that this function starts are stopped
/// before it returns. The error is that of run_clients(), or says why the servers could not be started.
[[nodiscard]] Result<ClientRunResult, std::string> run_system(const run::Scenario& config, const SystemRun& run, ClientRunHooks hooks);

}  // namespace clio
