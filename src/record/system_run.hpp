#pragma once

#include <array>
#include <string>
#include <string_view>

#include "checker/support/result.hpp"
#include "src/record/client_run.hpp"
#include "src/record/runtime.hpp"

namespace clio {

/// A run with clients of a store that Clio knows (adapters/systems, docs/real-stores.md).
struct SystemRun {
  std::string system;  ///< its name, and behind that settings of its own: "redis --wait 1"
  std::string at;  ///< HOST:PORT,... of running servers; empty: they are started for the run, with config.options.nodes and config.faults
  std::string reads;   ///< who answers reads; empty: whom the system prefers
  std::string object;  ///< what keys hold, by the name that the system has for it; empty: registers
  // Instead of a system: the user's own servers, and their client (docs/own-server.md).
  std::string server = {};       ///< a command for each node, with placeholders
  std::string server_file = {};  ///< or the path of a file that describes them
  std::string client = {};
  // Of servers that are started for the run.
  RuntimeKind runtime = RuntimeKind::tcp;
  std::string folder = {};  ///< for their data ("n0", ...) and logs ("logs"); empty: a temporary one
};

/// The settings that mean something to servers which are started for a run, beside kClientSettings.
inline constexpr std::array<std::string_view, 4> kServerSettings{"nodes", "reads", "faults", "duration"};

/// The workload and the times that a started system gets where nothing else is asked for: a failover takes seconds.
[[nodiscard]] store::RunConfig default_system_config();

/// run_clients() with the system's own client. Servers that it started are gone when this returns. The error also says why these could not
/// be started.
[[nodiscard]] Result<ClientRunResult, std::string> run_system(const store::RunConfig& config, const SystemRun& run, ClientRunHooks hooks);

/// The same for who wants the history: of registers or another built-in object, in transactions of up to so many operations. The recording
/// stays at `path`.
struct RecordedRun {
  ClientRunResult result;
  History history;
};
[[nodiscard]] Result<RecordedRun, std::string> record_system(const store::RunConfig& config, const SystemRun& run, const std::string& path,
                                                             std::size_t transaction_max = 1);

}  // namespace clio
