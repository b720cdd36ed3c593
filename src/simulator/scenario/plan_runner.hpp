#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "src/simulator/scenario/scenario.hpp"

namespace clio::run {

/// Decides what each session of a run does next, and when. A session first executes its planned operations. When all plans are finished,
/// the faults are healed, the store gets time to settle, and each session does its final reads, key by key.
/// The caller sends the requests and owns the clock, which starts at the beginning of the history.
class PlanRunner {
 public:
  /// The interface that executes the runner's decisions. The implementation must call completed() or abandon() when an operation ends.
  class Sessions {
   public:
    /// Must arrange for next() to be called at time `at`.
    virtual void call_next_at(Session session, Time at) = 0;
    virtual void begin_planned(Time now, Session session, const Call& call) = 0;
    /// Called when the session has finished its plan. May begin an extra operation that is not in the plan, and returns true if it did.
    [[nodiscard]] virtual bool begin_unplanned(Time /*now*/, Session /*session*/) { return false; }
    /// Called when all plans are finished. Must end the faults and then call healed(), immediately or later.
    virtual void heal(Time now) = 0;
    /// Must either begin a final read and return true, or return false if the session is done with this key. `tries` counts the session's
    /// reads of the key so far.
    [[nodiscard]] virtual bool begin_final_read(Time now, Session session, Key key, int tries) = 0;
    /// Called when all sessions of the plan have ended.
    virtual void all_ended(Time /*now*/) {}

   protected:
    ~Sessions() = default;
  };

  /// Borrows all three arguments.
  PlanRunner(const Scenario& scenario, const Plan& plan, Sessions& sessions);

  void start(Time now);
  /// Switches to another plan, which is borrowed. Precondition: the new plan contains every operation that has already begun, and at least
  /// one more.
  void replan(const Plan& plan);
  /// Appends an operation to its session's plan. `call` is borrowed. Preconditions: all other operations of that session have begun, and
  /// `call.at` is in the future.
  void add(Time now, const Call& call);
  void next(Time now, Session session);
  /// Call this when the session's operation has ended. Schedules its next operation at least `pause` later, and always later than `now`.
  void completed(Time now, Session session, Time pause = 0);
  /// Ends the session, so that it sends no more requests.
  void abandon(Time now, Session session);
  /// Call this instead of healed() to let the sessions send unplanned operations before their final reads. When the unplanned operations
  /// have finished, the runner calls Sessions::heal() again.
  void go_on(Time now);
  void healed(Time now);
  /// Makes all sessions repeat their final reads, starting at `at`. Precondition: finished().
  void read_again(Time at);
  /// Adds a session that only does final reads.
  void add_session(Time now);
  /// Resets the count of the session's attempts to read its current key.
  void forget_tries(Session session) { positions_[index(session)].tries = 0; }

  [[nodiscard]] bool plans_are_over() const { return plans_over_ == scenario_.workload.sessions; }
  [[nodiscard]] bool reading_finally() const { return reading_finally_; }
  [[nodiscard]] bool finished() const { return ended_ == positions_.size(); }

 private:
  struct Position {
    std::vector<const Call*> calls;  ///< the operations that have not begun, in reverse order
    std::size_t begun = 0;
    std::optional<Time> idle_since;  ///< when the session became idle; `nullopt` during a planned operation
    Key key = 0;
    int tries = 0;
    bool is_over = false;  ///< true if the session's plan is finished
    bool ended = false;
  };

  void take_calls(const Plan& plan);
  /// Returns the session's next planned operation, or null at the end of its plan.
  [[nodiscard]] const Call* upcoming(Session session) const;
  void end_plan(Time now, Session session);
  void end(Time now, Session session);

  const Scenario& scenario_;
  Sessions& sessions_;
  std::vector<Position> positions_;  ///< by session
  std::size_t plans_over_ = 0, ended_ = 0;
  bool reading_finally_ = false;
};

}  // namespace clio::run
