#pragma once

#include <cstddef>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "src/simulator/run/scenario.hpp"
#include "src/simulator/servers/launch.hpp"

namespace clio {

class Runtime;
struct ClientRunHooks;
struct ClientRunResult;

/// The servers of a run: it starts them as the launch says, breaks them as the schedule says, and keeps their logs. Everything happens
/// while somebody runs the runtime. No process outlives this object.
class Servers {
 public:
  /// Borrows its arguments. `folder` is the real path of the runtime's folder, made by RunFolder. Of `config` the nodes, faults,
  /// schedule, seed, duration, liveness and trace count. Throws std::runtime_error for a wrong placeholder.
  [[nodiscard]] static std::unique_ptr<Servers> make(Runtime& runtime, const Launch& launch, const std::filesystem::path& folder,
                                                     const run::Scenario& config);
  virtual ~Servers();

  /// Starts them and runs the runtime until they are ready. Otherwise it says why not, with the end of their output and advice.
  [[nodiscard]] virtual std::optional<std::string> start() = 0;
  [[nodiscard]] virtual std::string client_command(std::size_t session) = 0;
  /// The history begins now, and with it the schedule.
  virtual void begin() = 0;
  /// Takes the scenario's schedule, which may have changed in what is still to come.
  virtual void reschedule() = 0;
  /// Fills in the hooks that rounds need. They borrow this object.
  virtual void connect_rounds(ClientRunHooks& hooks) = 0;
  /// As ClientRunHooks::cut_minority. The cut lasts until healed() is asked.
  [[nodiscard]] virtual std::optional<run::NodeSet> cut_minority() = 0;
  /// Ends all faults when it is first asked. True once all servers take part again, or do not within `liveness`.
  [[nodiscard]] virtual bool healed() = 0;
  /// Whether all servers take part again. Call it once healed() is true.
  [[nodiscard]] virtual bool recovered() const = 0;
  /// Whether a server has ended by itself, or broken an assertion.
  [[nodiscard]] virtual bool has_failed() const = 0;
  /// Whether a server keeps ending, so that the rest of the run would show nothing new.
  [[nodiscard]] virtual bool has_failed_for_good() const = 0;
  /// As ClientRunHooks::pause.
  virtual void keep_paused(run::NodeSet nodes) = 0;
  /// Ends the servers. Adds their events, faults, exits and trace to the result, and whether they recovered.
  virtual void finish(ClientRunResult& result) = 0;
};

}  // namespace clio
