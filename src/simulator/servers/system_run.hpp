#pragma once

#include <string>
#include <vector>

#include "checker/support/result.hpp"
#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/runtime/log_rules.hpp"
#include "src/simulator/runtime/runtime.hpp"
#include "src/simulator/servers/servers_to_run.hpp"

namespace clio {

/// How a run of servers is made.
struct SystemRun {
  ServersToRun servers;
  // The rest is about servers that are started for the run.
  RuntimeKind runtime = RuntimeKind::tcp;
  std::string folder = {};                ///< for their data ("n0", ...) and logs ("logs"); empty: a temporary one
  bool stops_at_exit = false;             ///< the run ends when a server has ended by itself, or broken an assertion
  bool skips_checks = false;              ///< those of `finally`
  std::vector<std::string> fail_on = {};  ///< beside those of the server file
  LogRules rules = {};                    ///< as well; none is wrong
  Capture* capture = nullptr;             ///< gets the packets of a simulated run; borrowed
  /// As ClientRunHooks::at_moment, in the simulator.
  std::function<std::optional<run::Time>(tracer::Snapshots&, std::optional<run::Time> now)> at_moment = {};
};

/// The value of PATH with these folders in front. The error names one that cannot be there.
[[nodiscard]] Result<std::string, std::string> path_with(const std::vector<std::string>& folders);

/// What is wrong with the user's server file or commands, as far as that shows without a run.
[[nodiscard]] std::optional<std::string> mistake_in(const ServersToRun& servers, const run::Scenario& config);

/// What a command has printed while the servers ran.
struct CommandBesideServers {
  std::string output;
  std::vector<Warning> remarks;  ///< of the simulator, and on servers that have exited
  std::string logs;              ///< the folder of the servers' logs, if they were kept
};

/// Starts the user's servers without faults, and runs the client's command once with further arguments. The logs are kept unless that
/// succeeds. The error says why the servers could not be started, or why the run has stopped.
[[nodiscard]] Result<CommandBesideServers, std::string> run_client_once(const run::Scenario& config, const SystemRun& run,
                                                                        const std::string& arguments);

/// run_clients() with the system's own client. Servers that it started are gone when this returns. The error also says why these could not
/// be started.
[[nodiscard]] Result<ClientRunResult, std::string> run_system(const run::Scenario& config, const SystemRun& run, ClientRunHooks hooks);

}  // namespace clio
