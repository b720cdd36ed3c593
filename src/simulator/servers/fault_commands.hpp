#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "src/simulator/runtime/alarm.hpp"
#include "src/simulator/runtime/server_log.hpp"
#include "src/simulator/servers/launch.hpp"

namespace clio {

/// Runs the commands that a server file defines for faults, membership changes and upgrades. Like clients, the commands run outside the
/// nodes. Several may run at once.
class FaultCommands {
 public:
  using Id = std::size_t;
  /// A callback that receives a line of text, and the node that the line concerns.
  using Told = std::function<void(run::Node node, const std::string& line)>;
  using Ended = std::function<void(const run::Ending&, const std::string& last_line)>;

  static constexpr std::size_t kRunningMax = 16;
  static constexpr run::Time kRepeatAfter = 500 * run::kMillisecond;  ///< the retry interval for a command that must succeed

  /// Borrows the first three arguments. The commands' output is written to files in the directory `logs`, and passed to `logged`.
  FaultCommands(Runtime& runtime, const Launch& launch, const run::Changes& changes, std::filesystem::path logs, Told logged);

  /// Starts a command with the node's placeholders filled in, and logs its output to fault-NAME.log. `ended` is called asynchronously.
  Id start(const std::string& name, run::Node node, const std::string& text, Ended ended);
  /// Kills a command. Its `ended` callback is not called.
  void kill(Id id, const std::string& why);
  [[nodiscard]] bool runs(Id id) const { return running_.contains(id); }
  [[nodiscard]] bool is_full() const { return running_.size() >= kRunningMax; }
  /// Calls Runtime::Program::allow_time_to_end() on each running command, so that after Ctrl-C it gets a short time to finish.
  void allow_time_to_end();

 private:
  struct Running {
    explicit Running(Runtime& runtime) : failure(runtime) {}

    ServerLog* log = nullptr;
    run::Node node = run::kNobody;
    std::string title, last_line;
    std::string unfinished;  ///< an incomplete line, buffered so that it does not mix with other commands' output
    std::unique_ptr<Runtime::Program> program;
    Alarm failure;  ///< calls the `ended` callback if the command could not be started
  };

  void take(Running& command, std::string_view bytes);
  /// Removes a command, and returns its last output line.
  std::string forget(Id id, const std::string& why);

  Runtime& runtime_;
  const Launch& launch_;
  const run::Changes& changes_;
  const std::filesystem::path folder_;
  const Told logged_;
  std::map<std::string, ServerLog> logs_;  ///< by name
  run::Node writing_ = run::kNobody;       ///< the node whose command's output is being logged right now
  std::map<Id, Running> running_;
  Id last_id_ = 0;
};

}  // namespace clio
