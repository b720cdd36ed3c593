#pragma once

#include <cstddef>
#include <deque>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "src/simulator/runtime/runtime.hpp"
#include "src/simulator/runtime/server_log.hpp"
#include "src/simulator/servers/launch.hpp"

namespace clio {

/// One of a node's commands. Its placeholders are filled in each time the process starts.
struct ServerProcess {
  std::string name, title, command;
  std::string first_start = {};  ///< replaces `command` at the first start, and is then cleared
  std::string join_command = {};
  ServerLog log;
  bool is_setup = false, fenced = false;
  bool has_finished = false;                       ///< it has exited with status 0, as its NodeContainer allows
  run::Time restart_delay = 0;                     ///< the latest wait before its restart policy restarted it
  std::unique_ptr<Runtime::Program> program = {};  ///< null while the process is not running
};

/// A node of a run, or the group of auxiliary processes outside the nodes.
struct ServerNode {
  std::size_t number = 0;
  std::string name;
  std::filesystem::path folder;
  Launch::Texts environment, files;
  const NodeContainer* container = nullptr;                  ///< null unless the node has an image
  std::function<std::string(const std::string& text)> fill;  ///< replaces placeholders with their current values
  std::deque<ServerProcess> processes;                       ///< the set-up command comes first, if there is one
  int down = 0, paused = 0;                                  ///< the number of active faults that keep the node down, or paused
  bool set_up = false;                                       ///< false until its directory has been set up
  bool runs_in_folder = false;                               ///< true if the node's commands use `folder` as their working directory
  bool traced_as_running = true;
  bool has_left = false;              ///< true if the node exited while it was not a cluster member; it stays down until it is added again
  std::optional<run::Time> stopping;  ///< when its processes were sent their stop signal
  const run::Fault* aimed = nullptr;  ///< a crash fault that is waiting for the node to sync its disk
  const run::Fault* stall = nullptr;  ///< a stall fault that will slow down the node's next disk sync

  [[nodiscard]] bool runs_any() const;
  [[nodiscard]] StopRule stop_rule() const { return container == nullptr ? StopRule() : container->stop; }
  [[nodiscard]] NodeContainer::Words fill_each(NodeContainer::Words words) const;
  /// Returns the command that starts the process now. `has_returned` means that the node's data was erased so that the node could join the
  /// cluster again.
  [[nodiscard]] Runtime::Command next_start(ServerProcess& process, bool has_returned) const;
  /// Returns a command that runs these words in the node's image. Precondition: the node has one.
  [[nodiscard]] Runtime::Command in_container(const NodeContainer::Words& words) const;
  /// Empties the node's directory, and writes `files` into it. Returns an error if that fails.
  [[nodiscard]] std::optional<std::string> renew_folder() const;
  /// Kills all processes of the node, and writes `why` to their logs.
  void kill(const std::string& why);
};

[[nodiscard]] bool all_run(const std::deque<ServerNode>& nodes);
/// True if any node has a file in its directory, other than those that Clio put there.
[[nodiscard]] bool have_data(const std::deque<ServerNode>& nodes);
/// Warns about a file that a node has written outside its directory, because such a file is shared by all nodes and all runs.
[[nodiscard]] std::optional<Warning> data_outside(const std::deque<ServerNode>& nodes, tracer::Machines& machines);
/// Adds a warning to Runtime::remarks() if a running process made unsupported system calls, which may explain why it is not ready.
void remark_on_refusals(std::deque<ServerNode>& nodes);
/// Describes a process that is not running, with its last output lines. Returns `nullopt` if all processes are running.
[[nodiscard]] std::optional<std::string> missing_process(const std::deque<ServerNode>& nodes);
/// Returns the last logged error of each process, each preceded by a line break and truncated to `length_max`.
[[nodiscard]] std::string last_errors(const std::deque<ServerNode>& nodes, std::size_t length_max);

/// Creates the nodes of a launch without starting them. `logged` receives their log lines, prefixed by the process name if a node has
/// several processes. The nodes borrow the first three arguments. Throws std::runtime_error for an invalid placeholder.
[[nodiscard]] std::deque<ServerNode> nodes_of_launch(const Launch& launch, const run::Changes& changes, Runtime& runtime,
                                                     const std::filesystem::path& folder,
                                                     const std::function<void(run::Node, const std::string& line)>& logged);

}  // namespace clio
