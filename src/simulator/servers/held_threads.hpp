#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/runtime/alarm.hpp"
#include "src/simulator/servers/run_events.hpp"

namespace clio {

/// Implements the `threads` fault, which pauses individual threads of a server to expose race conditions. Replays the thread pauses of a
/// scenario, or generates them at random during the run.
class HeldThreads {
 public:
  /// Borrows the first three arguments. The callback `is_apart` must return true if the node is paused or partitioned.
  HeldThreads(Runtime& runtime, const run::Scenario& config, RunEvents& events, std::function<bool(run::Node)> is_apart)
      : traps_(config.faults.preempts != 0 ? runtime.traps() : nullptr),
        config_(config),
        events_(events),
        is_apart_(std::move(is_apart)),
        alarm_(runtime) {}

  /// Schedules the thread pauses. Call this when the history begins, and again whenever future faults of the scenario change.
  void plan();
  /// Resumes all paused threads, and stops pausing threads.
  void heal();
  /// Resumes all threads, and adds the pauses to `result` and to the run's events. Call this before RunEvents::hand_over().
  void finish(ClientRunResult& result);

 private:
  /// A fault whose breakpoint (tracer::Trap) has been set.
  struct Armed {
    run::Fault fault;
    tracer::Traps::Id trap = 0;
    run::Time length = 0;  ///< How long a generated fault pauses its thread.

    /// True if the fault was generated during this run, and false if it is replayed from a schedule.
    [[nodiscard]] bool is_generated() const { return length > 0; }
  };
  struct Hold : Armed {
    run::HeldThread told;
    bool is_over = false;
  };
  /// A site is a code location where a thread can be paused. A Share controls what fraction of the sites get a trap (a breakpoint). Each
  /// node has one Share for the sites at locks, and one for all other sites.
  struct Share {
    std::uint64_t one_in = 8;    ///< one in this many sites gets a trap
    std::uint64_t arrivals = 0;  ///< how often threads have reached a trap since traps were last chosen
  };

  void advance_to(run::Time now);
  void set_alarm();
  void draw_epoch(run::Time now);
  void draw_traps(run::Fault fault, bool at_locks);
  void arm(const run::Fault& fault, run::Time length = 0, Share* share = nullptr);
  bool hold(std::size_t number, const std::function<std::string()>& place);
  void trace(const Hold& hold);
  void add_sites(run::Coverage& coverage) const;

  tracer::Traps* traps_;  ///< null if the fault is disabled
  const run::Scenario& config_;
  RunEvents& events_;
  std::function<bool(run::Node)> is_apart_;
  Alarm alarm_;
  bool is_healed_ = false;
  std::vector<run::Fault> planned_;
  std::size_t begun_ = 0;  ///< the number of faults that have begun; also the key of the next one in `armed_`
  std::map<std::size_t, Armed> armed_;
  std::map<std::size_t, Hold> holds_;
  std::vector<Hold*> in_order_, holding_;  ///< all pauses (`in_order_`) and the active pauses (`holding_`), by start time
  run::Random random_{0};
  std::optional<run::Time> next_epoch_;
  std::map<std::pair<run::Node, bool>, Share> shares_;
};

}  // namespace clio
