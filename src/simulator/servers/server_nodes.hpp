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

/// One of a node's commands. Its placeholders are filled in at each start.
struct ServerProcess {
  std::string name, title, command;
  std::string first_start = {};  ///< empty once it is used
  std::string join_command = {};
  ServerLog log;
  bool is_setup = false, fenced = false;
  std::unique_ptr<Runtime::Program> program = {};  ///< null while it does not run
};

/// A node of a run, or what runs beside the nodes.
struct ServerNode {
  std::size_t number = 0;
  std::string name;
  std::filesystem::path folder;
  Launch::Texts environment, files;
  std::function<std::string(const std::string& text)> fill;  ///< puts in the placeholders' present values
  std::deque<ServerProcess> processes;                       ///< the set-up command comes first, if there is one
  int down = 0, paused = 0;                                  ///< how many faults say so
  bool set_up = false;                                       ///< false while its folder is new
  bool runs_in_folder = false;                               ///< as StartOptions::own_directory
  bool traced_as_running = true;
  bool has_left = false;              ///< it has exited while it was out, and stays down until it is added
  std::optional<run::Time> stopping;  ///< since when its processes are asked to end
  const run::Fault* aimed = nullptr;  ///< a crash that waits for a sync
  const run::Fault* stall = nullptr;  ///< which waits for a sync

  [[nodiscard]] bool runs_any() const;
  /// What starts the process now. `has_returned`: the node has been emptied to be added.
  [[nodiscard]] Runtime::Command next_start(ServerProcess& process, bool has_returned) const;
  /// Empties its folder, and writes its files there. Says why that has failed.
  [[nodiscard]] std::optional<std::string> renew_folder() const;
  /// `why` goes into the logs.
  void kill(const std::string& why);
};

[[nodiscard]] bool all_run(const std::deque<ServerNode>& nodes);
/// Whether any keeps a file in its folder, other than those that Clio has put there.
[[nodiscard]] bool have_data(const std::deque<ServerNode>& nodes);
/// "/tmp/log of n0": the largest file there of a node that keeps more in its own /tmp than in its folder. Empty if there is none.
[[nodiscard]] std::string data_in_tmp(const std::deque<ServerNode>& nodes, tracer::Machines& machines);
/// Warns of a file that a node has written outside its folder, because all nodes and runs share that file.
[[nodiscard]] std::optional<Warning> data_outside(const std::deque<ServerNode>& nodes, tracer::Machines& machines);
/// As Runtime::Program::remark_on_refusals(), for all that run.
void remark_on_refusals(std::deque<ServerNode>& nodes);
/// "server of n1 keeps ending", with its last lines. Nothing if all run.
[[nodiscard]] std::optional<std::string> missing_process(const std::deque<ServerNode>& nodes);
/// A line for each process that has logged an error, each after a line break. An error is cut to `length_max`.
[[nodiscard]] std::string last_errors(const std::deque<ServerNode>& nodes, std::size_t length_max);

/// The nodes of a launch, none of which runs yet. `logged` gets what their logs keep, with the process's name if a node has several.
/// They borrow the first three arguments. Throws std::runtime_error for a wrong placeholder.
[[nodiscard]] std::deque<ServerNode> nodes_of_launch(const Launch& launch, const run::Changes& changes, Runtime& runtime,
                                                     const std::filesystem::path& folder,
                                                     const std::function<void(run::Node, const std::string& line)>& logged);

}  // namespace clio
