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

/// Keeps the nodes' processes running, stops them for faults, and decides whether an unexpected exit is a failure.
class NodeProcesses {
 public:
  struct Hooks {
    /// Returns true if a log line says that the node has become the leader; see WatchedRounds::logged().
    std::function<bool(run::Node node, const std::string& written, const std::string& shown)> claims_lead;
    std::function<void()> failed;  ///< called when a process has exited although it should not have
  };

  /// Borrows all arguments except `folder` and `hooks`. Throws std::runtime_error for an invalid placeholder.
  NodeProcesses(Runtime& runtime, const Launch& launch, const run::Scenario& config, const std::filesystem::path& folder,
                run::Changes& changes, NodeDisks& disks, Assertions& assertions, RunEvents& events, Hooks hooks);

  /// Starts the first `count` nodes, unless they are already running.
  void start(std::size_t count);
  void start_node(std::size_t node);
  /// Marks the start-up as complete. Before this call, any unexpected exit is a start-up failure.
  void set_started();
  /// Records that these nodes served a request sent at `since` (on the runtime's clock). They evidently survived any error that they logged
  /// before then, so such an error is not reported as the cause of a later exit.
  void note_service(run::NodeSet nodes, run::Time since);
  /// Stops all processes. In a real-time run they get SIGTERM first, so that they can clean up. Precondition: RunEvents::end() has been
  /// called.
  void end_all();

  // These implement run::FaultRunner::Nodes.
  void crash(run::Node which, const run::Fault& fault);
  void stop(run::Node which, const run::Fault& fault);
  void restart(run::Node which);
  void break_disk(run::Node which, const run::Fault& fault, bool begins);
  /// Restarts each node that has a damaged file, with the file repaired. Such a node may rightly refuse to serve without exiting.
  void repair_damaged_nodes();
  void set_paused(run::Node which, bool paused);
  /// Starts a node that rejoins the cluster (ChangeCommands::Hooks::returns). If `empties` is true, the node's data is erased first. The
  /// data is erased at once even if a fault delays the start, because the `add` command may read the node's directory.
  void bring_back(run::Node which, bool empties);

  /// True if the node `next` must not be taken down yet, because other nodes are slow to shut down. Only a limited number of nodes may be
  /// down at once, and a node counts as down until its shutdown is complete.
  [[nodiscard]] bool is_limit_used_by_slow_stop(run::Node next) const;
  [[nodiscard]] std::deque<ServerNode>& nodes() { return nodes_; }
  [[nodiscard]] const ServerExits& exits() const { return exits_; }
  [[nodiscard]] const std::optional<std::string>& start_failure() const { return start_failure_; }
  /// True if a server's exit did not count as a failure, because an injected disk fault justified it.
  [[nodiscard]] bool has_excused() const { return has_excused_; }
  /// Returns the nodes that exited for good during the test, as their NodeContainer allows.
  [[nodiscard]] const std::vector<std::string>& finished_late() const { return finished_late_; }
  /// Whether a node had to be killed because it did not exit in time after SIGTERM.
  [[nodiscard]] bool had_slow_stop() const { return had_slow_stop_; }

 private:
  using What = run::TraceEvent::What;
  using Process = ServerProcess;
  using Node = ServerNode;

  static constexpr run::Time kRestartAfter = 200 * run::kMillisecond;   // the delay before a restart after an unexpected exit
  static constexpr std::size_t kQuickRestarts = 5;                      // with more exits in a row than this, the delay is 1 s
  static constexpr run::Time kDoubtfulRestartAfter = 5 * run::kSecond;  // the restart delay for a node that might not be a cluster member
  static constexpr run::Time kEndingMax = 2 * run::kSecond;             // the time allowed for shutdown at the end of a real-time run

  void watch_log(const Node& node, Process& process);
  void run_node(Node& node);
  void run_process(Node& node, Process& process);
  void ended(Node& node, Process& process, const run::Ending& how);
  void end_if_crashed(Node& node, Process& process, const run::Ending& how);
  void restart_by_policy(Node& node, Process& process);
  void ended_as_it_may(Node& node, const std::string& what, bool was_asked);
  void child_crashed(const Node& node, Process& process, const run::Ending& how);
  void strike(Node& node);
  void tell_end(Node& node, const std::string& what);
  /// Records in the trace that the node has stopped. For a failure, `how` describes the exit. For an expected stop, `label` is the text to
  /// show, such as "has stopped". Both are empty for an injected crash.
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
  std::vector<std::string> finished_late_;
  bool started_ = false, has_excused_ = false, had_slow_stop_ = false;
  bool line_claims_lead_ = false;  ///< true if the log line that is about to be traced announces a new leader
};

}  // namespace clio
