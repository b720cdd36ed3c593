#pragma once

#include <cstddef>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "src/simulator/runtime/runtime.hpp"
#include "src/simulator/scenario/scenario.hpp"
#include "src/simulator/servers/launch.hpp"

namespace clio {

struct ClientRunHooks;
struct ClientRunResult;

/// Starts the servers of a run as the launch describes, injects the scheduled faults, and stores the servers' logs. This class does its
/// work only while the runtime's event loop is running. No server process outlives this object.
class Servers {
 public:
  /// Borrows its arguments. `folder` is the run's directory, RunFolder::path(). Throws std::runtime_error for an invalid placeholder.
  [[nodiscard]] static std::unique_ptr<Servers> make(Runtime& runtime, const Launch& launch, const std::filesystem::path& folder,
                                                     const run::Scenario& config);
  virtual ~Servers();

  /// Starts the servers and runs the runtime until they are ready. On failure, returns the reason, the last lines of output, and advice.
  [[nodiscard]] virtual std::optional<std::string> start() = 0;
  [[nodiscard]] virtual std::string client_command(std::size_t session) = 0;
  /// Moves the command into an image if Launch::image_of_client says so.
  virtual void prepare_client(Runtime::Command& client) = 0;
  /// Call this when the history begins. Starts injecting the scheduled faults.
  virtual void begin() = 0;
  /// Reloads the scenario's fault schedule. Precondition: only the future part of the schedule has changed.
  virtual void reschedule() = 0;
  /// Sets the fields of `hooks` that are needed if the run is divided into rounds (docs/swarm.md). The hooks borrow this object.
  virtual void connect_rounds(ClientRunHooks& hooks) = 0;
  /// Prepares the check that a majority stays available (ClientRunHooks::cut_minority). Heals the faults, and then disconnects a minority
  /// from the other nodes and the clients until healed() is called. Returns the minority. While faults are still being healed, returns
  /// `nullopt`, and must be called again later.
  [[nodiscard]] virtual std::optional<run::NodeSet> cut_minority() = 0;
  /// The first call heals all faults. Returns true once all servers are ready again, or once the timeout Scenario::liveness has expired.
  [[nodiscard]] virtual bool healed() = 0;
  /// True if all servers are ready again. Call this only after healed() has returned true.
  [[nodiscard]] virtual bool recovered() const = 0;
  /// True if a server has exited unexpectedly, or an assertion has failed.
  [[nodiscard]] virtual bool has_failed() const = 0;
  /// True if a server keeps exiting, so that the rest of the run would show nothing new.
  [[nodiscard]] virtual bool has_failed_for_good() const = 0;
  /// Pauses `nodes`. Nodes that the previous call paused are resumed, unless they are in `nodes` again. Implements ClientRunHooks::pause.
  virtual void keep_paused(run::NodeSet nodes) = 0;
  /// Stops the servers. Stores their events, faults, exits and trace in `result`, and records whether they recovered.
  virtual void finish(ClientRunResult& result) = 0;
};

}  // namespace clio
