#pragma once

#include <cstddef>
#include <deque>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "src/simulator/servers/assertions.hpp"
#include "src/simulator/servers/exits.hpp"
#include "src/simulator/servers/node_disks.hpp"
#include "src/simulator/servers/run_events.hpp"
#include "src/simulator/servers/server_nodes.hpp"

namespace clio {

/// Keeps the nodes' processes running, takes them down as faults ask, and judges those that end by themselves.
class NodeProcesses {
 public:
  struct Hooks {
    /// As WatchedRounds::logged().
    std::function<bool(run::Node node, const std::string& written, const std::string& shown)> claims_lead;
    std::function<void()> failed;  ///< a process has ended although it should not have
  };

  /// It borrows all but the folder and the hooks. Throws std::runtime_error for a wrong placeholder.
  NodeProcesses(Runtime& runtime, const Launch& launch, const run::Scenario& config, const std::filesystem::path& folder,
                run::Changes& changes, NodeDisks& disks, Assertions& assertions, RunEvents& events, Hooks hooks);

  /// Starts the first `count` nodes, unless they run already.
  void start(std::size_t count);
  /// Until then, a process that ends is a failure of the start.
  void set_started();
  /// These nodes have served a request that was sent at this time of the runtime.
  void note_service(run::NodeSet nodes, run::Time since);
  /// Real servers are asked first, so that they can clean up. Precondition: the events are over.
  void end_all();

  // As in run::FaultRunner::Nodes.
  void crash(run::Node which, const run::Fault& fault);
  void stop(run::Node which, const run::Fault& fault);
  void restart(run::Node which);
  void break_disk(run::Node which, const run::Fault& fault, bool begins);
  void set_paused(run::Node which, bool paused);
  /// As ChangeCommands::Hooks::returns. A node that is down is emptied at once too, because the command may look into its folder.
  void bring_back(run::Node which, bool empties);

  /// Whether too many nodes would be down with this one, because some are still shutting down after the end of their restart.
  [[nodiscard]] bool is_limit_used_by_slow_stop(run::Node next) const;
  [[nodiscard]] std::deque<ServerNode>& nodes() { return nodes_; }
  [[nodiscard]] const ServerExits& exits() const { return exits_; }
  [[nodiscard]] const std::optional<std::string>& start_failure() const { return start_failure_; }
  /// Whether an exit was excused by a broken disk.
  [[nodiscard]] bool has_excused() const { return has_excused_; }
  /// Whether a node had to be killed after SIGTERM.
  [[nodiscard]] bool had_slow_stop() const { return had_slow_stop_; }

 private:
  using What = run::TraceEvent::What;
  using Process = ServerProcess;
  using Node = ServerNode;

  static constexpr run::Time kRestartAfter = 200 * run::kMillisecond;   // of a process that has ended by itself
  static constexpr std::size_t kQuickRestarts = 5;                      // in a row; later ones come once a second
  static constexpr run::Time kDoubtfulRestartAfter = 5 * run::kSecond;  // it will probably exit again
  static constexpr run::Time kStoppingMax = 10 * run::kSecond;          // after SIGTERM
  static constexpr run::Time kEndingMax = 2 * run::kSecond;             // the same at the end of a run in real time

  void watch_log(const Node& node, Process& process);
  void run_node(Node& node);
  void run_process(Node& node, Process& process);
  void ended(Node& node, Process& process, const run::Ending& how);
  void end_if_crashed(Node& node, Process& process, const run::Ending& how);
  void ended_as_it_may(Node& node, const std::string& what, bool was_asked);
  void child_crashed(const Node& node, Process& process, const run::Ending& how);
  void strike(Node& node);
  void tell_end(Node& node, const std::string& what);
  /// `how` is for an exit that is a failure, and `label` for an end that is neither that nor a crash.
  void trace_stop(Node& node, std::string how, std::string label = {});

  Runtime& runtime_;
  const Launch& launch_;
  const run::Scenario& config_;
  run::Changes& changes_;
  NodeDisks& disks_;
  Assertions& assertions_;
  RunEvents& events_;
  const Hooks hooks_;
  ServerExits exits_{runtime_, [this] { return events_.time_in_history(); }};
  std::deque<Node> nodes_;
  std::optional<std::string> start_failure_;
  bool started_ = false, has_excused_ = false, had_slow_stop_ = false;
  bool line_claims_lead_ = false;  ///< the line that was watched last, which is traced next
};

}  // namespace clio
