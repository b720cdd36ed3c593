#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/history/warning.hpp"
#include "checker/support/result.hpp"
#include "src/simulator/faults/network.hpp"
#include "src/simulator/run/ending.hpp"
#include "src/simulator/run/trace.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"
#include "src/simulator/scenario/scenario.hpp"
#include "src/simulator/tracer/containers.hpp"
#include "src/simulator/tracer/deadly_signal.hpp"
#include "src/simulator/tracer/machines.hpp"
#include "src/simulator/tracer/snapshots.hpp"
#include "src/simulator/tracer/traps.hpp"

namespace clio {

class Capture;

enum class RuntimeKind : std::uint8_t {
  tcp,  ///< real processes in real time, behind proxies
  sim   ///< the same programs in the simulator (src/simulator/tracer)
};

/// Runs the user's servers and clients, either in real time or in the simulator. The code that drives a run uses only this interface, and
/// so works with both. Only one thread may use a Runtime. Callbacks run inside run_until(), never inside another member function, and may
/// call anything except run_until().
class Runtime {
 public:
  /// A command for /bin/sh. When its first process exits, all processes that it started are killed.
  struct Command {
    std::string name;  ///< the name in error messages, such as "server of n1"
    std::string line;
    std::vector<std::pair<std::string, std::string>> environment;
    bool inherits_all = false;        ///< if true, inherits Clio's whole environment, not just a few variables; real-time runs always do
    std::optional<std::size_t> node;  ///< the node that runs the command, or nullopt for a client; the node's faults affect the command
    /// For a client: if a partition also affects clients, the client is on the same side as this node.
    std::optional<std::size_t> beside;
    std::function<void(std::string_view bytes)> output, errors;
    bool errors_with_output = false;                             ///< both streams go to `output`, in the order in which they were written
    bool by_lines = false;                                       ///< simulator only; makes the output line-buffered
    std::function<void(const run::Ending&)> ended;               ///< called after the last output
    std::function<void(const run::Ending&)> child_crashed = {};  ///< simulator only; called when a child process crashes
    std::function<void(const tracer::DeadlySignal&)> signalled = {};  ///< simulator only; reports fatal signals
    std::function<void(const run::Ending&)> part_ended = {};          ///< simulator only; see tracer::Command::part_ended
    bool has_traps = false;                                           ///< simulator only; allows thread pauses (see traps())
    /// Simulator only. For a client: called while it sends data to a node, or the node to it. It may only schedule callbacks.
    std::function<void(run::Node node, run::Direction)> exchanges = {};
    tracer::ContainerCommand in_container = {};  ///< simulator only; replaces `line` on a node that has an image
  };

  /// A running command. It must be destroyed before its runtime, and may be destroyed inside its own callbacks.
  class Program {
   public:
    /// Kills all its processes. No more callbacks are called.
    virtual ~Program() = default;
    /// Writes to its standard input without blocking and without a size limit. Returns false if it is known that no process reads the input
    /// any more.
    virtual bool send(std::string_view bytes) = 0;
    virtual void close_input() = 0;
    /// Sends SIGTERM to the processes that src/simulator/tracer/stop_targets.hpp selects. From then on, the program counts as running until
    /// all its processes have exited, not just the first.
    virtual void ask_to_end() = 0;
    /// Lets the program clean up after Ctrl-C. If a signal has stopped the run, the destructor then waits briefly before it kills the
    /// program. Unlike ask_to_end(), this sends no signal. It has no effect in the simulator.
    virtual void allow_time_to_end() {}
    /// Kills all its processes and passes pending output to `output` and `errors`. This is the only function that runs callbacks outside
    /// run_until().
    virtual void kill() = 0;
    /// For a client, returns the nodes that it has talked to since the last call. Only the simulator tracks them.
    [[nodiscard]] virtual run::Contacts take_contacts() { return {}; }
    /// Adds a warning to remarks() if the simulator rejected system calls that may explain the program's failure. Call this when the
    /// program is not ready in time, or from `ended` if the program exited unexpectedly.
    virtual void remark_on_refusals() {}
    /// Like remark_on_refusals() after an exit, but also stops the run as at a limit, because the exit may explain anything that follows.
    /// Returns false if no rejected call explains the exit.
    virtual bool stops_at_refusal() { return false; }
  };

  /// Controls and observes the traffic between nodes.
  struct Links {
    /// Decides whether a message between two nodes is delivered, delayed or dropped.
    std::function<run::Network::Fate(run::Endpoint from, run::Endpoint to)> fate;
    /// Decides whether data between a node and a client is delivered, delayed or dropped. If empty, client traffic has no faults. `beside`
    /// is the client's Command::beside in the simulator, and nullopt in real time.
    std::function<run::Network::Fate(run::Endpoint node, bool to_node, std::optional<std::size_t> beside)> client_fate;
    /// Simulator only. Decides whether a packet that has arrived may be delivered. Return nullopt to queue it until ask_again(). Otherwise
    /// return the pause to leave between packets while the queue drains. Times are on the runtime's clock. May be empty.
    std::function<std::optional<run::Time>(run::Arrival)> lets_in;
    /// Simulator only. Decides whether a restarted node gets a copy of the `nth` old datagram from a peer. If empty, it gets none.
    std::function<bool(run::Node from, run::Node to, std::uint32_t nth)> repeats_old;
    /// Simulator only. Called when a node has received data from another node. May be empty.
    std::function<void(run::Arrival)> taken;
    /// Simulator only. Called when a node begins a disk sync, and returns the sync's duration. May be empty.
    std::function<run::Time(run::Node node)> syncs;
    /// Decides whether TCP data that is sent to a node arrives in two parts. Returns the offset of the split, or 0 for none. May be empty.
    std::function<std::size_t(run::Endpoint from, run::Endpoint to, const run::Network::Fate& fate, std::size_t bytes)> split;
    /// Receives a trace event whenever a message between nodes is sent, delivered or dropped. Times are on the runtime's clock. May be
    /// empty.
    std::function<void(run::TraceEvent)> trace;
    /// The names of the ports on which servers tell each other their addresses. A server that connected to such an address would bypass the
    /// proxy. So in data sent to these ports, each node's own_port() is replaced by its reached_port().
    std::vector<std::string> translated;
    /// True if faults are injected on the links. remarks() then warns about traffic that bypasses them.
    bool has_faults = false;
  };

  virtual ~Runtime() = default;

  [[nodiscard]] virtual RuntimeKind kind() const = 0;
  /// Returns the microseconds since the runtime was created.
  [[nodiscard]] virtual run::Time now() const = 0;
  /// Returns the time at which a program wrote the output that is currently being delivered.
  [[nodiscard]] virtual run::Time time_of_output() const { return now(); }
  /// Schedules a callback. It cannot be cancelled, so it must be safe to run after the object that scheduled it has been destroyed.
  virtual void at(run::Time when, std::function<void()> then) = 0;
  /// Like at(), but for the scenario's own operations and faults. In the simulator, callbacks that are due at the same time run in order of
  /// `rank`, and before any callbacks from at(). A run that resumes from a snapshot thus gets the same order as a run from the start,
  /// although it calls planned_at() later.
  virtual void planned_at(run::Time when, std::uint32_t /*rank*/, std::function<void()> then) { at(when, std::move(then)); }
  /// Cancels all remaining callbacks of planned_at().
  virtual void drop_planned() {}
  /// Runs until `done` returns true. If the run stops earlier, returns the reason: "stopped by signal 2", or an error of the simulator.
  /// Every later call then returns the same reason immediately.
  [[nodiscard]] virtual std::optional<std::string> run_until(const std::function<bool()>& done) = 0;
  /// Call this whenever an operation has ended. The simulator counts operations in order to detect endless message loops (flood.hpp).
  virtual void operation_ended() {}
  /// Returns tracer::Simulator::work(), or 0 in real time.
  [[nodiscard]] virtual std::uint64_t work() const { return 0; }
  /// True if a simulated server keeps reading from connections that have ended. remarks() then says so.
  [[nodiscard]] virtual bool polls_closed_connections() const { return false; }
  /// The signal that has stopped run_until(), or 0.
  [[nodiscard]] virtual int stop_signal() const { return 0; }
  /// True if the run was stopped by one of the simulator's limits, or because its time was up (kLimitSignal).
  [[nodiscard]] virtual bool reached_limit() const { return stop_signal() == kLimitSignal; }
  /// On failure, the error says why the system could not start another process.
  [[nodiscard]] virtual Result<std::unique_ptr<Program>, std::string> start(Command command) = 0;

  // Ports and directories of servers. `name` distinguishes the ports of one node.
  /// Returns the port on which the node listens.
  [[nodiscard]] virtual std::uint16_t own_port(const std::string& name, std::size_t node) = 0;
  /// Returns the port that other programs connect to in order to reach the node's own_port(). In real time, this is the port of a proxy.
  [[nodiscard]] virtual std::uint16_t reached_port(const std::string& name, std::size_t node) = 0;
  [[nodiscard]] virtual bool listening(std::uint16_t own_port) const = 0;
  /// Returns the node's listening sockets. Returns nullopt unless the run is simulated.
  [[nodiscard]] virtual std::optional<std::vector<tracer::Listener>> listeners(std::size_t /*node*/) const { return std::nullopt; }
  /// Returns the path under which programs see the run's data directory. Each node keeps its data in a subdirectory named after the node.
  [[nodiscard]] virtual std::string seen_folder() const = 0;
  /// Programs see some directories under other paths, such as seen_folder(). Replaces those paths in `text` by the real ones.
  [[nodiscard]] virtual std::string with_real_paths(std::string_view text) const = 0;

  // Faults.
  /// Installs the network callbacks. Call this before the first server starts. Before destroying anything that the callbacks use, call it
  /// again with an empty Links.
  virtual void set_links(Links links) = 0;
  virtual void set_paused(std::size_t node, bool paused) = 0;
  virtual void reset_connections(std::size_t node) = 0;
  // Only the simulator implements the remaining faults.
  /// Resets the connections between two nodes, and drops the datagrams that are queued between them.
  virtual void reset_link(std::size_t /*one*/, std::size_t /*other*/) {}
  /// Starts recording in `capture` every packet that is delivered between hosts. The runtime does not own the capture.
  virtual void capture_into(Capture& /*capture*/) {}
  /// Retries the delivery of the queued packets by calling Links::lets_in again. This happens after all callbacks that are due now.
  virtual void ask_again() {}
  /// Moves the node's wall clock, forward or back.
  virtual void move_clock(std::size_t node, run::Time by) = 0;
  /// These give access to the simulator's disks and power, thread pauses, and snapshots. They return null in a real-time run.
  [[nodiscard]] virtual tracer::Machines* machines() { return nullptr; }
  [[nodiscard]] virtual tracer::Traps* traps() { return nullptr; }
  [[nodiscard]] virtual tracer::Snapshots* snapshots() { return nullptr; }

  /// Returns warnings about nondeterministic behaviour of programs, rejected system calls, and traffic that bypassed the faults.
  [[nodiscard]] virtual std::vector<Warning> remarks() const = 0;
  /// Returns the time from which a limit of the simulator may explain that programs exit or report errors. remarks() names the limit.
  [[nodiscard]] virtual std::optional<run::Time> limited_since() const { return std::nullopt; }
};

/// Ranks for Runtime::planned_at(). A stop for `clio debug` (debugger_stop.hpp) comes first, and a change of seed second. Faults use the
/// ranks from kRanksOfFaults upwards, and client sessions use those from kRanksOfSessions upwards.
inline constexpr std::uint32_t kRankOfStop = 0, kRankOfReseed = 1, kRanksOfFaults = 2, kRanksOfSessions = 1U << 30;

/// Creates a runtime that runs programs in real time. `folder` is the directory for the servers' data, and may be empty if there are no
/// servers. SIGINT and SIGTERM stop the run.
[[nodiscard]] std::unique_ptr<Runtime> real_runtime(const std::string& folder, const run::Roles& roles = {});
/// Like real_runtime(), but in virtual time. `scenario` provides the date, the number of cores, the nodes, the clock and disk faults, and
/// the seed for the servers' start-up. On failure, the error says why the simulator cannot run here. The simulator's error messages suggest
/// `real_time_option` as a workaround, unless a node has one of the `containers`.
[[nodiscard]] Result<std::unique_ptr<Runtime>, std::string> simulated_runtime(const std::string& folder, const run::Scenario& scenario,
                                                                              const std::string& real_time_option = "--runtime tcp",
                                                                              std::map<tracer::HostId, tracer::Container> containers = {});

}  // namespace clio
