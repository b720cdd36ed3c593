#pragma once

#include <list>
#include <string>
#include <vector>

#include "src/simulator/run/fault_effects.hpp"
#include "src/simulator/servers/fault_commands.hpp"

namespace clio {

/// Carries out the faults that a server file has as commands, and undoes them.
class OwnFaults {
 public:
  /// It borrows the first three. `tell` gets what the user must know.
  OwnFaults(Runtime& runtime, const Launch& launch, FaultCommands& commands, FaultCommands::Told tell);

  /// Precondition: the launch has a fault of its name.
  void begin(const run::Fault& fault);
  /// A command with an undo is killed if it still runs.
  void end(const run::Fault& fault);
  /// Whether no command runs, and none waits to be undone.
  [[nodiscard]] bool idle() const { return under_way_.empty(); }
  /// After a signal: starts the undo of each fault under way. give_up() then gives it a moment.
  void undo_all();
  /// Kills what still runs. Returns a remark for each undo that has not succeeded.
  [[nodiscard]] std::vector<Warning> give_up();
  /// A command has an effect if it succeeds.
  void set_effects(run::FaultEffects& effects) const;

 private:
  struct UnderWay {
    UnderWay(const run::Fault& its_fault, const Launch::OwnFault& its_own, Runtime& runtime)
        : fault(its_fault), own(its_own), retry(runtime) {}

    const run::Fault& fault;
    const Launch::OwnFault& own;
    Alarm retry;
    FaultCommands::Id command = 0;
    bool undoing = false;
  };

  void start(UnderWay& one);
  void undo(UnderWay& one);
  void kill(const UnderWay& one, const std::string& when);

  Runtime& runtime_;
  const Launch& launch_;
  FaultCommands& commands_;
  const FaultCommands::Told tell_;
  std::list<UnderWay> under_way_;
  run::FaultEffects effects_;
};

}  // namespace clio
