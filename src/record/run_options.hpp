#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "src/record/settings.hpp"
#include "src/servers/server_faults.hpp"
#include "src/servers/system_run.hpp"

namespace clio {

/// What `clio record` is told about a run with clients, except its settings and its outputs.
struct RunOptions {
  SystemRun run;  ///< with `client` alone, the client finds its servers itself; `folder` is an output
  std::optional<std::string> key_prefix = {};
  std::string scenario = {};  ///< a path; empty: none
};

/// Whether Clio starts the servers of the run.
[[nodiscard]] bool starts_servers(const SystemRun& run);
/// Whether a setting (src/record/settings.hpp) means something to the run.
[[nodiscard]] bool takes_setting(const SystemRun& run, std::string_view setting);
/// The faults of its server file.
[[nodiscard]] OwnFaultNames own_faults_of(const SystemRun& run);
/// The settings of such a run where nothing else is asked for.
[[nodiscard]] store::RunConfig default_config(const SystemRun& run);
/// How many operations keep the clients busy for all of `config.duration`.
[[nodiscard]] std::size_t operations_for_duration(const store::RunConfig& config);

/// The settings that options_of() names, with their values.
using SettingTexts = std::vector<std::pair<std::string, std::string>>;
[[nodiscard]] SettingTexts settings_of(const SystemRun& run, const store::RunConfig& config, const store::RunConfig& usual);
/// The options of `clio record` that repeat the run, quoted for a shell: "--server 'node {id}' --client ./client --runtime sim --seed 7".
/// They hold the seed and the settings that differ from `usual`: default_config(), or the settings of the scenario. Passwords stay.
[[nodiscard]] std::string options_of(const RunOptions& options, const store::RunConfig& config, const store::RunConfig& usual);
/// The same options with *** for the passwords in their commands.
[[nodiscard]] RunOptions without_passwords(RunOptions options);

}  // namespace clio
