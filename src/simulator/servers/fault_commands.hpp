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

/// Runs the commands that a server file has for its faults and changes. They run beside the nodes, as clients do, and may overlap.
class FaultCommands {
 public:
  using Id = std::size_t;
  /// Takes a line that is about the node.
  using Told = std::function<void(run::Node node, const std::string& line)>;
  using Ended = std::function<void(const run::Ending&, const std::string& last_line)>;

  static constexpr std::size_t kRunningMax = 16;
  static constexpr run::Time kRepeatAfter = 500 * run::kMillisecond;  ///< for a command that must succeed

  /// It borrows the first three. `logged` gets the commands' output.
  FaultCommands(Runtime& runtime, const Launch& launch, const run::Changes& changes, std::filesystem::path logs, Told logged);

  /// Fills in the node's placeholders, and writes to fault-NAME.log. `ended` comes later, never from within this call.
  Id start(const std::string& name, run::Node node, const std::string& text, Ended ended);
  /// Its `ended` does not come.
  void kill(Id id, const std::string& why);
  [[nodiscard]] bool runs(Id id) const { return running_.contains(id); }
  [[nodiscard]] bool is_full() const { return running_.size() >= kRunningMax; }
  /// As Runtime::Program::allow_time_to_end(), for all.
  void allow_time_to_end();

 private:
  struct Running {
    explicit Running(Runtime& runtime) : failure(runtime) {}

    ServerLog* log = nullptr;
    run::Node node = run::kNobody;
    std::string title, last_line;
    std::string unfinished;  ///< a line, which must not mix with those of other commands
    std::unique_ptr<Runtime::Program> program;
    Alarm failure;  ///< to start
  };

  void take(Running& command, std::string_view bytes);
  /// Returns its last line.
  std::string forget(Id id, const std::string& why);

  Runtime& runtime_;
  const Launch& launch_;
  const run::Changes& changes_;
  const std::filesystem::path folder_;
  const Told logged_;
  std::map<std::string, ServerLog> logs_;  ///< by name
  run::Node writing_ = run::kNobody;       ///< whose command's lines go into a log just now
  std::map<Id, Running> running_;
  Id last_id_ = 0;
};

}  // namespace clio
