#pragma once

#include <deque>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "src/run/fault_effects.hpp"
#include "src/runtime/alarm.hpp"
#include "src/runtime/server_log.hpp"
#include "src/servers/launch.hpp"

namespace clio {

/// Runs the commands that a server file has as faults. They run beside the nodes, as clients do.
class OwnFaults {
 public:
  using Logged = std::function<void(run::Node node, const std::string& line)>;

  /// It borrows the runtime and the launch. Throws std::runtime_error for a wrong placeholder, and if the schedule names another command.
  OwnFaults(Runtime& runtime, const Launch& launch, const std::filesystem::path& logs, const std::vector<run::Fault>& schedule,
            const Logged& logged);

  /// It is skipped while the same command, or its undo, is under way: a second member must not leave before the first is back.
  void begin(const run::Fault& fault);
  /// A command with an undo is killed if it still runs.
  void end(const run::Fault& fault);
  /// Whether no command runs, and none waits to be undone.
  [[nodiscard]] bool idle() const;
  /// After a signal: starts the undo of each fault under way. give_up() then gives it a moment.
  void undo_all();
  /// Kills what still runs. Returns a remark for each undo that has not succeeded.
  [[nodiscard]] std::vector<Warning> give_up();
  /// A command has an effect if it succeeds.
  void set_effects(run::FaultEffects& effects) const;

 private:
  struct Command {
    const Launch::OwnFault& own;
    ServerLog log;
    std::unique_ptr<Alarm> retry;
    const run::Fault* fault = nullptr;  ///< null while it is idle
    std::unique_ptr<Runtime::Program> program = {};
    bool undoing = false;
    run::FaultEffect effect = {};
  };

  [[nodiscard]] Command& command_of(const run::Fault& fault);
  [[nodiscard]] std::string line_of(const std::string& text, std::size_t node) const;
  void start(Command& command);
  void ended(Command& command, const run::Ending& how);

  Runtime& runtime_;
  const Launch& launch_;
  std::deque<Command> commands_;
};

}  // namespace clio
