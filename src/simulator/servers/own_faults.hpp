#pragma once

#include <list>
#include <string>
#include <vector>

#include "src/simulator/faults/fault_effects.hpp"
#include "src/simulator/servers/fault_commands.hpp"

namespace clio {

/// Runs and undoes the user-defined faults, which a server file defines as commands.
class OwnFaults {
 public:
  /// Borrows the first three arguments. `tell` receives messages for the user.
  OwnFaults(Runtime& runtime, const Launch& launch, FaultCommands& commands, FaultCommands::Told tell);

  /// Precondition: the launch defines a fault with this name.
  void begin(const run::Fault& fault);
  /// Kills the fault's command if it is still running, and starts the undo command. Does nothing if the fault has no undo command.
  void end(const run::Fault& fault);
  /// True if no command is running and no fault is waiting to be undone.
  [[nodiscard]] bool idle() const { return under_way_.empty(); }
  /// Starts the undo command of each active fault, and allows it a short time to finish. Call this when a signal interrupts Clio.
  void undo_all();
  /// Kills the commands that are still running. Returns a warning for each undo that has not succeeded.
  [[nodiscard]] std::vector<Warning> give_up();
  /// Stores in `effects` how often each fault was injected, and how often its command succeeded (which counts as an effect).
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
