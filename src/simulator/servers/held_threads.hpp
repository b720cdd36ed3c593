#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/runtime/alarm.hpp"
#include "src/simulator/servers/run_events.hpp"

namespace clio {

/// The fault threads. It carries out the holds of a scenario, or else draws them while the run goes on.
class HeldThreads {
 public:
  /// It borrows the first three. `is_apart` says whether a node is paused or cut off.
  HeldThreads(Runtime& runtime, const run::Scenario& config, RunEvents& events, std::function<bool(run::Node)> is_apart)
      : traps_(config.faults.preempts != 0 ? runtime.traps() : nullptr),
        config_(config),
        events_(events),
        is_apart_(std::move(is_apart)),
        alarm_(runtime) {}

  /// When the history begins, and whenever the scenario gets another schedule with the same past.
  void plan();
  /// Releases all threads, and holds no more.
  void heal();
  /// Call it before RunEvents::hand_over().
  void finish(ClientRunResult& result);

 private:
  /// A fault that has begun.
  struct Armed {
    run::Fault fault;
    tracer::Traps::Id trap = 0;
    run::Time length = 0;  ///< How long a generated fault pauses its thread.

    /// True if the fault was drawn during this run, and false if it is replayed from a schedule.
    [[nodiscard]] bool is_generated() const { return length > 0; }
  };
  struct Hold : Armed {
    run::HeldThread told;
    bool is_over = false;
  };
  /// One kind of site on one node.
  struct Share {
    std::uint64_t one_in = 8;    ///< of its sites gets a trap
    std::uint64_t arrivals = 0;  ///< in this epoch
  };

  void advance_to(run::Time now);
  void set_alarm();
  void draw_epoch(run::Time now);
  void draw_traps(run::Fault fault, bool at_locks);
  void arm(const run::Fault& fault, run::Time length = 0, Share* share = nullptr);
  bool hold(std::size_t number, const std::function<std::string()>& place);
  void trace(const Hold& hold);
  void add_sites(run::Coverage& coverage) const;

  tracer::Traps* traps_;  ///< null without the fault
  const run::Scenario& config_;
  RunEvents& events_;
  std::function<bool(run::Node)> is_apart_;
  Alarm alarm_;
  bool is_healed_ = false;
  std::vector<run::Fault> planned_;
  std::size_t begun_ = 0;  ///< faults are numbered as they begin
  std::map<std::size_t, Armed> armed_;
  std::map<std::size_t, Hold> holds_;
  std::vector<Hold*> in_order_, holding_;  ///< All holds, and the active ones, in arrival order.
  run::Random random_{0};
  std::optional<run::Time> next_epoch_;
  std::map<std::pair<run::Node, bool>, Share> shares_;
};

}  // namespace clio
