#pragma once

#include <functional>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "src/simulator/run/coverage.hpp"
#include "src/simulator/servers/fault_commands.hpp"

namespace clio {

/// Runs the commands that add and remove members and finalize versions, and keeps track of what they have settled.
class ChangeCommands {
 public:
  struct Hooks {
    /// The node is about to be added, or has been. It must run, and with `empties` on a new folder.
    std::function<void(run::Node node, bool empties)> returns;
    std::function<bool(run::Node node)> listens;
    FaultCommands::Told tell;
    std::function<void(run::Node node)> ended;  ///< a change of members
    std::function<void(run::Node)> changed;     ///< what is known of its membership may have
  };

  /// It borrows all but the hooks.
  ChangeCommands(Runtime& runtime, const Launch& launch, const run::Scenario& config, run::Changes& changes, FaultCommands& commands,
                 Hooks hooks);

  /// An add, remove or finalize that is allowed now.
  void begin(const run::Fault& fault);
  /// Call it again and again after the faults. It repeats doubtful changes, and then adds the nodes that are out. True once all are
  /// members, or it has given up.
  [[nodiscard]] bool make_whole();
  /// Why it has given up. Empty if it has not.
  [[nodiscard]] const std::string& failure() const { return failure_; }
  /// Says that the shell cannot run one of the commands. Empty if it can.
  [[nodiscard]] const std::string& mistake() const { return mistake_; }
  void add_to(run::Coverage& coverage) const;

 private:
  enum class End : std::uint8_t { done, refused, in_doubt };
  struct UnderWay {
    UnderWay(run::Fault its_fault, Runtime& runtime) : fault(std::move(its_fault)), alarm(runtime) {}

    run::Fault fault;
    Alarm alarm;
    std::function<void(End)> settle;
    bool is_scheduled = true;
  };
  /// Of a node whose change must succeed.
  struct Insisting {
    run::Time since = 0, next = 0;
    std::string last_end = {};
    bool was_refused = false;  ///< the last time
  };

  UnderWay& change_members(const run::Fault& fault);
  void start_once_it_listens(UnderWay& one, run::Time deadline);
  void start(UnderWay& one);
  void ended(UnderWay& one, const run::Ending& how, const std::string& last_line);
  void insist(run::Node node, bool adds);

  Runtime& runtime_;
  const Launch& launch_;
  const run::Scenario& config_;
  run::Changes& changes_;
  FaultCommands& commands_;
  const Hooks hooks_;
  std::list<UnderWay> under_way_;
  std::optional<run::Time> calm_from_;
  std::map<run::Node, Insisting> insisting_;
  std::set<std::string> refused_;  ///< the commands that have refused a change
  std::string failure_, mistake_;
  run::FaultEffects effects_;
  run::Coverage::Share of_members_;
};

}  // namespace clio
