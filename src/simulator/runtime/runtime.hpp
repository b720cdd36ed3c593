#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checker/history/warning.hpp"
#include "checker/support/result.hpp"
#include "src/simulator/run/ending.hpp"
#include "src/simulator/run/network.hpp"
#include "src/simulator/run/scenario.hpp"
#include "src/simulator/run/trace.hpp"
#include "src/simulator/runtime/stop_on_signal.hpp"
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

/// Where other people's servers and clients run. Whatever drives a run is written against this, once for both kinds. One thread uses it.
/// Callbacks run inside run_until(), never inside another member, and may call everything but run_until().
class Runtime {
 public:
  /// A command for /bin/sh. When its first process ends, all that it started are killed.
  struct Command {
    std::string name;  ///< for messages: "server of n1"
    std::string line;
    std::vector<std::pair<std::string, std::string>> environment;
    bool inherits_all = false;          ///< as in tracer::Command; real programs always do
    std::optional<std::size_t> node;    ///< it pauses and is cut off with this node; nothing: a client
    std::optional<std::size_t> beside;  ///< of a client: its own node
    std::function<void(std::string_view bytes)> output, errors;
    bool errors_with_output = false;                             ///< both streams go to `output`, in the order in which they were written
    bool by_lines = false;                                       ///< in the simulator, as in tracer::Command
    std::function<void(const run::Ending&)> ended;               ///< after its last output
    std::function<void(const run::Ending&)> child_crashed = {};  ///< in the simulator, as in tracer::Command
    std::function<void(const tracer::DeadlySignal&)> signalled = {};  ///< likewise
    std::function<void(const run::Ending&)> part_ended = {};          ///< likewise
    bool has_traps = false;                                           ///< likewise
  };

  /// A command that runs. It must go before its runtime, and may go inside its own callbacks.
  class Program {
   public:
    /// Kills all its processes. No callback comes any more.
    virtual ~Program() = default;
    /// Writes to its standard input without waiting, and without limit. False if it is known that nobody reads it.
    virtual bool send(std::string_view bytes) = 0;
    virtual void close_input() = 0;
    /// Sends SIGTERM as src/simulator/tracer/stop_targets.hpp says. From now on it lasts as long as any of its processes.
    virtual void ask_to_end() = 0;
    /// In real time after a signal, its destructor waits a moment for it to end, as after ask_to_end().
    virtual void allow_time_to_end() {}
    /// Kills all its processes. Only here do callbacks run inside a member: `output` and `errors` get what it had written.
    virtual void kill() = 0;
    /// Of a client: the nodes that it has talked to since the last call. Only the simulator knows.
    [[nodiscard]] virtual run::Contacts take_contacts() { return {}; }
    /// Call it when the program is not ready in time, or in `ended` if it should have gone on. If the simulator has refused system calls
    /// that may be the cause, remarks() names them.
    virtual void remark_on_refusals() {}
  };

  /// What goes between nodes.
  struct Links {
    std::function<run::Network::Fate(run::Endpoint from, run::Endpoint to)> fate;
    /// The same between a node and a client; empty: without faults. Only the simulator knows Command::beside.
    std::function<run::Network::Fate(run::Endpoint node, bool to_node, std::optional<std::size_t> beside)> client_fate;
    /// As Network::lets_in(), in the simulator; may be empty. The arrival's time is on the runtime's clock.
    std::function<std::optional<run::Time>(run::Arrival)> lets_in;
    /// Likewise told of data that one node has got from another.
    std::function<void(run::Arrival)> taken;
    /// Told when a node begins a sync in the simulator. It says how long that takes; may be empty.
    std::function<run::Time(run::Node node)> syncs;
    /// As Network::split_at(), for what a connection carries to a node; may be empty.
    std::function<std::size_t(run::Endpoint from, run::Endpoint to, const run::Network::Fate& fate, std::size_t bytes)> split;
    /// Gets sent, delivered and dropped for what goes between nodes, with `at` on the runtime's clock; may be empty.
    std::function<void(run::TraceEvent)> trace;
    /// Names of ports. In what is sent to such a port, a node's own address of that name becomes the one that leads there.
    std::vector<std::string> translated;
    /// Whether faults act on the links, so that remarks() shall name traffic which goes past them.
    bool has_faults = false;
  };

  virtual ~Runtime() = default;

  [[nodiscard]] virtual RuntimeKind kind() const = 0;
  /// Microseconds since the runtime was made.
  [[nodiscard]] virtual run::Time now() const = 0;
  /// When a program wrote the output that is being handed over.
  [[nodiscard]] virtual run::Time time_of_output() const { return now(); }
  /// Calls that are still due when their caller goes must be harmless: nothing is cancelled.
  virtual void at(run::Time when, std::function<void()> then) = 0;
  /// The same for a call or a fault of the scenario. In the simulator, those for one time come first, by their rank, however late they were
  /// asked for. So a branch that gets a scenario late makes the same run as one that had it from the beginning.
  virtual void planned_at(run::Time when, std::uint32_t /*rank*/, std::function<void()> then) { at(when, std::move(then)); }
  /// No further one of these comes.
  virtual void drop_planned() {}
  /// Runs until `done` holds. Otherwise it returns why it stopped: "stopped by signal 2", or what the simulator cannot go on with. Every
  /// later call then returns the same at once.
  [[nodiscard]] virtual std::optional<std::string> run_until(const std::function<bool()>& done) = 0;
  /// Call it whenever an operation has ended. The simulator stops a run with far more messages than its operations account for.
  virtual void operation_ended() {}
  /// The signal that has stopped run_until(), or 0.
  [[nodiscard]] virtual int stop_signal() const { return 0; }
  /// Whether a limit has stopped it: one of the simulator, or that of the Clio which has asked for the run.
  [[nodiscard]] virtual bool reached_limit() const { return stop_signal() == kLimitSignal; }
  /// The error says why the system refuses another process.
  [[nodiscard]] virtual Result<std::unique_ptr<Program>, std::string> start(Command command) = 0;

  // Ports and folders of servers. `name` tells a node's ports apart.
  /// Where the node listens.
  [[nodiscard]] virtual std::uint16_t own_port(const std::string& name, std::size_t node) = 0;
  /// What leads there through the network of the run.
  [[nodiscard]] virtual std::uint16_t reached_port(const std::string& name, std::size_t node) = 0;
  [[nodiscard]] virtual bool listening(std::uint16_t own_port) const = 0;
  /// Nothing unless the node is a host with ports of its own.
  [[nodiscard]] virtual std::optional<std::vector<tracer::Listener>> listeners(std::size_t /*node*/) const { return std::nullopt; }
  /// The folder that the runtime was made with, as programs see it. Each node keeps its data below it, under its name.
  [[nodiscard]] virtual std::string seen_folder() const = 0;
  /// A program's text with real paths in place of those that programs see.
  [[nodiscard]] virtual std::string with_real_paths(std::string_view text) const = 0;

  // Faults.
  /// Call it before the first server starts, and with empty functions before what they use goes.
  virtual void set_links(Links links) = 0;
  virtual void set_paused(std::size_t node, bool paused) = 0;
  virtual void reset_connections(std::size_t node) = 0;
  // The rest is the simulator's alone.
  /// Resets the connections between two nodes, and drops the datagrams that wait between them.
  virtual void reset_link(std::size_t /*one*/, std::size_t /*other*/) {}
  /// Adds every packet that reaches another host from now on. The capture is borrowed.
  virtual void capture_into(Capture& /*capture*/) {}
  /// Asks Links::lets_in again about the packets that wait, after all calls that are due now.
  virtual void ask_again() {}
  /// Moves the node's wall clock, forward or back.
  virtual void move_clock(std::size_t node, run::Time by) = 0;
  /// Null in real time.
  [[nodiscard]] virtual tracer::Machines* machines() { return nullptr; }
  [[nodiscard]] virtual tracer::Traps* traps() { return nullptr; }
  [[nodiscard]] virtual tracer::Snapshots* snapshots() { return nullptr; }

  /// What programs did that may keep the run from being repeated, that was refused, or that faults missed.
  [[nodiscard]] virtual std::vector<Warning> remarks() const = 0;
};

/// The first ranks of Runtime::planned_at().
inline constexpr std::uint32_t kRankOfVisit = 0, kRankOfReseed = 1, kRanksOfFaults = 2, kRanksOfSessions = 1U << 30;

/// `folder` is for the servers' data; it may be empty if there are no servers. SIGINT and SIGTERM stop the run.
[[nodiscard]] std::unique_ptr<Runtime> real_runtime(const std::string& folder, const run::Roles& roles = {});
/// The same in virtual time. Of `scenario` the start's seed, the date, the cores, the nodes and the faults of clocks and disks count. The
/// error says why this machine cannot simulate. Whenever the simulator gives up, its message offers `real_time_option`.
[[nodiscard]] Result<std::unique_ptr<Runtime>, std::string> simulated_runtime(const std::string& folder, const run::Scenario& scenario,
                                                                              const std::string& real_time_option = "--runtime tcp");

}  // namespace clio
