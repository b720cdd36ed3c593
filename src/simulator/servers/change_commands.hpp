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

/// Runs the user's commands that add a node to the cluster, remove a node, or finalize a version upgrade, and tracks their outcomes.
class ChangeCommands {
 public:
  struct Hooks {
    /// Must start the node if it is not running. If `empties` is true, it must first empty the node's directory. Called before an `add`
    /// command, and after a membership change if the node is then a member.
    std::function<void(run::Node node, bool empties)> returns;
    std::function<bool(run::Node node)> listens;
    FaultCommands::Told tell;
    std::function<void(run::Node node)> ended;  ///< called when a membership change has ended
    std::function<void(run::Node)> changed;     ///< called when the node's membership state may have changed
  };

  /// Borrows all arguments except the hooks.
  ChangeCommands(Runtime& runtime, const Launch& launch, const run::Scenario& config, run::Changes& changes, FaultCommands& commands,
                 Hooks hooks);

  /// Starts an `add`, `remove` or `finalize` command. Precondition: the change is allowed now.
  void begin(const run::Fault& fault);
  /// Restores full membership; call it repeatedly after the faults have healed. It first retries the changes whose outcome is unknown, and
  /// then adds the removed nodes. Returns true once all nodes are members, or when it gives up.
  [[nodiscard]] bool make_whole();
  /// Returns why make_whole() gave up, or an empty string.
  [[nodiscard]] const std::string& failure() const { return failure_; }
  /// Returns the id of that failure (run::Finding::step), such as "add-fails".
  [[nodiscard]] const std::string& failed_step() const { return failed_step_; }
  /// Returns an error message if the shell cannot run one of the commands, or else an empty string.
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
  /// Tracks how make_whole() retries one node's membership change after the faults have healed.
  struct Insisting {
    run::Time since = 0, next = 0;
    std::string last_end = {};
    bool was_refused = false;  ///< true if the last attempt was rejected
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
  std::set<std::string> refused_;  ///< the names of the commands that have reported a rejected change
  std::string failure_, failed_step_, mistake_;
  run::FaultEffects effects_;
  run::Coverage::Share of_members_;
};

}  // namespace clio
