#pragma once

#include "src/cli/record_request.hpp"
#include "src/record/run_options.hpp"
#include "src/record/scenario_file.hpp"

namespace clio {

/// The run with clients that a command line of `clio record` asks for.
struct AskedRun {
  RunOptions options;
  ScenarioFile scenario;                   ///< its `config` has all settings, also without --scenario
  store::RunConfig usual;                  ///< the settings before the command line changed them
  std::vector<std::string> warnings = {};  ///< about options that have no effect

  [[nodiscard]] bool simulated() const { return options.run.runtime == RuntimeKind::sim; }
  /// A server that ends by itself or does not recover fails the run, except with a known system in real time.
  [[nodiscard]] bool judges_servers() const { return starts_servers(options.run) && (simulated() || options.run.system.empty()); }
};

/// Throws UsageError for options that make no sense together. Precondition: request.has_clients().
[[nodiscard]] AskedRun asked_run(const RecordRequest& request);

}  // namespace clio
