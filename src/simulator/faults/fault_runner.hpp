#pragma once

#include <cstddef>
#include <deque>
#include <set>
#include <vector>

#include "src/simulator/faults/fault_effects.hpp"
#include "src/simulator/scenario/fault.hpp"

namespace clio::run {

/// Executes a schedule of faults. The caller owns the clock, and calls begin() and end() when they are due.
class FaultRunner {
 public:
  /// The interface through which faults affect messages.
  class Links {
   public:
    /// Starts applying the fault to messages. The caller must keep `fault` alive until the fault ends.
    virtual void begin(const Fault& fault) = 0;
    virtual void end(const Fault& fault) = 0;
    /// Stops the faults that affect individual messages at random, such as message loss.
    virtual void heal() {}
    /// Returns how many messages the fault has dropped, delayed or duplicated.
    [[nodiscard]] std::uint64_t hits(const Fault& fault) const { return hits_.contains(&fault) ? hits_.at(&fault) : 0; }

   protected:
    ~Links() = default;
    void count_hit(const Fault& fault) { ++hits_[&fault]; }

   private:
    std::map<const Fault*, std::uint64_t> hits_;
  };

  /// The interface through which faults affect nodes.
  class Nodes {
   public:
    /// Called when a fault is due to begin. If this returns false, the fault is skipped.
    virtual bool allows(const Fault& /*fault*/) { return true; }
    /// Called before a fault begins or ends.
    virtual void announce(const Fault& fault, bool begins) = 0;
    /// Crashes the node; Kind::replace also erases its disk. `number` is the fault's index in as_run(), not counting message faults.
    virtual void crash(Node node, const Fault& fault, std::size_t number) = 0;
    virtual void restart(Node node) = 0;
    virtual void set_paused(Node node, bool paused) = 0;
    /// Makes each processing step of the node take the duration `step`, or restores normal speed if `step` is 0. The default implementation
    /// pauses the node instead, because a real process cannot be slowed down.
    virtual void set_slow(Node node, Time step) { set_paused(node, step != 0); }
    // The remaining functions are optional. Clio generates only the faults that the nodes support.
    virtual void set_member(Node /*node*/, bool /*member*/) {}
    virtual void reset_connections(Node /*node*/, NodeSet /*only_to*/) {}
    virtual void move_clock(Node /*node*/, Time /*by*/) {}
    virtual void break_disk(Node /*node*/, const Fault& /*fault*/, bool /*begins*/) {}
    virtual void run_command(const Fault& /*fault*/, bool /*begins*/) {}
    /// Stops the node for a graceful restart, an upgrade or a rollback. restart() later starts it again.
    virtual void stop(Node /*node*/, const Fault& /*fault*/) {}
    virtual void stall(Node /*node*/, const Fault& /*fault*/, bool /*begins*/) {}

   protected:
    ~Nodes() = default;
  };

  /// Borrows `network` and `nodes`.
  FaultRunner(const std::vector<Fault>& schedule, Links& network, Nodes& nodes)
      : schedule_(schedule.begin(), schedule.end()), network_(network), nodes_(nodes), active_(schedule.size()), begun_(schedule.size()) {}

  /// Returns the schedule, including the faults from add(). The addresses of its faults are stable.
  [[nodiscard]] const std::deque<Fault>& schedule() const { return schedule_; }
  /// Returns the schedule sorted by time. Omits the faults that were cancelled or rejected, and those from add() that have not begun.
  [[nodiscard]] std::vector<Fault> as_run() const;
  /// Replaces the schedule during a run. Preconditions: the two schedules differ only in future events, and add() has not been called.
  void reschedule(const std::vector<Fault>& schedule);
  /// True if the fault at index `number` of schedule() has begun. A fault that Nodes::allows() rejected counts as both begun and ended.
  [[nodiscard]] bool has_begun(std::size_t number) const { return begun_[number] || left_out_.contains(number); }
  [[nodiscard]] bool has_ended(std::size_t number) const { return has_begun(number) && !active_[number]; }
  /// Appends a fault to the schedule, and returns its index.
  std::size_t add(Fault fault);
  /// Cancels a fault that has not begun.
  void leave_out(std::size_t number) { left_out_.insert(number); }
  void shorten(std::size_t number, Time until) { schedule_[number].until = until; }

  /// Begins a fault. Does nothing after heal().
  void begin(std::size_t number);
  /// Ends a fault. Does nothing unless the fault is active.
  void end(std::size_t number);
  /// Ends all faults permanently, including the random per-message faults.
  void heal();
  [[nodiscard]] bool healed() const { return healed_; }
  [[nodiscard]] FaultEffects effects() const;

 private:
  void carry_out(std::size_t number, bool begins);
  void hit(Node node, std::size_t number, bool begins);

  std::deque<Fault> schedule_;
  std::size_t planned_ = schedule_.size();
  std::size_t begun_count_ = 0;
  Links& network_;
  Nodes& nodes_;
  std::vector<bool> active_, begun_;  ///< by index in the schedule
  std::set<std::size_t> left_out_;
  bool healed_ = false;
};

}  // namespace clio::run
