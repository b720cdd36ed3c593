#pragma once

#include <cstddef>
#include <deque>
#include <set>
#include <vector>

#include "src/simulator/run/fault.hpp"
#include "src/simulator/run/fault_effects.hpp"

namespace clio::run {

/// Carries out a schedule of faults. The caller keeps the time, and calls begin() and end() when they are due.
class FaultRunner {
 public:
  /// What faults do to messages.
  class Links {
   public:
    /// The fault is borrowed until it ends.
    virtual void begin(const Fault& fault) = 0;
    virtual void end(const Fault& fault) = 0;
    /// Ends what happens to single messages by chance.
    virtual void heal() {}
    /// How many messages the fault has dropped, delayed or doubled.
    [[nodiscard]] std::uint64_t hits(const Fault& fault) const { return hits_.contains(&fault) ? hits_.at(&fault) : 0; }

   protected:
    ~Links() = default;
    void count_hit(const Fault& fault) { ++hits_[&fault]; }

   private:
    std::map<const Fault*, std::uint64_t> hits_;
  };

  /// What faults do to nodes.
  class Nodes {
   public:
    /// Whether a fault that is due can begin. If not, it is left out.
    virtual bool allows(const Fault& /*fault*/) { return true; }
    /// Before a fault begins or ends.
    virtual void announce(const Fault& fault, bool begins) = 0;
    /// `number` is the fault's place in as_run(). Kind::replace also empties the disk.
    virtual void crash(Node node, const Fault& fault, std::size_t number) = 0;
    virtual void restart(Node node) = 0;
    virtual void set_paused(Node node, bool paused) = 0;
    /// Each step takes so long; 0 ends that. A real process cannot be slower than by standing still.
    virtual void set_slow(Node node, Time step) { set_paused(node, step != 0); }
    /// These are not drawn for nodes that lack them.
    virtual void set_member(Node /*node*/, bool /*member*/) {}
    virtual void reset_connections(Node /*node*/, NodeSet /*only_to*/) {}
    virtual void move_clock(Node /*node*/, Time /*by*/) {}
    virtual void break_disk(Node /*node*/, const Fault& /*fault*/, bool /*begins*/) {}
    virtual void run_command(const Fault& /*fault*/, bool /*begins*/) {}
    /// Begins a restart, an upgrade or a rollback. restart() ends it.
    virtual void stop(Node /*node*/, const Fault& /*fault*/) {}
    virtual void stall(Node /*node*/, const Fault& /*fault*/, bool /*begins*/) {}

   protected:
    ~Nodes() = default;
  };

  /// It borrows the network and the nodes.
  FaultRunner(const std::vector<Fault>& schedule, Links& network, Nodes& nodes)
      : schedule_(schedule.begin(), schedule.end()), network_(network), nodes_(nodes), active_(schedule.size()), begun_(schedule.size()) {}

  /// With the faults that were added. Their addresses stay the same.
  [[nodiscard]] const std::deque<Fault>& schedule() const { return schedule_; }
  /// The same by time, without those that were left out, or were added and have not begun.
  [[nodiscard]] std::vector<Fault> as_run() const;
  /// Takes another schedule, which differs only in what has not happened yet. Precondition: none was added.
  void reschedule(const std::vector<Fault>& schedule);
  /// One that was left out has begun and ended.
  [[nodiscard]] bool has_begun(std::size_t number) const { return begun_[number] || left_out_.contains(number); }
  [[nodiscard]] bool has_ended(std::size_t number) const { return has_begun(number) && !active_[number]; }
  /// Returns its number.
  std::size_t add(Fault fault);
  void shorten(std::size_t number, Time until) { schedule_[number].until = until; }

  /// Does nothing once everything has healed.
  void begin(std::size_t number);
  /// Does nothing unless the fault is under way.
  void end(std::size_t number);
  /// Ends all faults for good, and those of single messages too.
  void heal();
  [[nodiscard]] bool healed() const { return healed_; }
  /// What the faults have done so far.
  [[nodiscard]] FaultEffects effects() const;

 private:
  void carry_out(std::size_t number, bool begins);
  void hit(Node node, std::size_t number, bool begins);

  std::deque<Fault> schedule_;
  std::size_t planned_ = schedule_.size();
  std::size_t begun_count_ = 0;
  Links& network_;
  Nodes& nodes_;
  std::vector<bool> active_, begun_;  ///< by place in the schedule
  std::set<std::size_t> left_out_;
  bool healed_ = false;
};

}  // namespace clio::run
