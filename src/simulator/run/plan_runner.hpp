#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "src/simulator/run/scenario.hpp"

namespace clio::run {

/// Decides what each session of a run does next, and when. A session first works through its plan. When all plans are over the faults
/// heal, the store gets time to settle, and each session goes through the keys for its final reads.
/// The caller keeps the time, which counts from the beginning of the history, and carries the requests.
class PlanRunner {
 public:
  /// Carries out what is due. Report the end of each operation with completed() or abandon().
  class Sessions {
   public:
    /// Call next() then.
    virtual void call_next_at(Session session, Time at) = 0;
    virtual void begin_planned(Time now, Session session, const Call& call) = 0;
    /// The session's plan is over. Returns whether it has begun a further call.
    [[nodiscard]] virtual bool begin_unplanned(Time /*now*/, Session /*session*/) { return false; }
    /// All plans are over. End the faults, and call healed(), at once or later.
    virtual void heal(Time now) = 0;
    /// Begins a final read, or returns false if the session is done with this key. It has read the key `tries` times.
    [[nodiscard]] virtual bool begin_final_read(Time now, Session session, Key key, int tries) = 0;
    /// The last session of the plan has ended.
    virtual void all_ended(Time /*now*/) {}

   protected:
    ~Sessions() = default;
  };

  /// All three are borrowed.
  PlanRunner(const Scenario& scenario, const Plan& plan, Sessions& sessions);

  void start(Time now);
  /// Takes another plan, which is borrowed. Preconditions: it has the calls that have begun, and some call is still to begin.
  void replan(const Plan& plan);
  /// Adds a call to the plan of a session that has begun all others. The call is borrowed, and its time is in the future.
  void add(Time now, const Call& call);
  void next(Time now, Session session);
  /// The session's operation is over. The next one begins later than now, and no sooner than after `pause`.
  void completed(Time now, Session session, Time pause = 0);
  /// The session asks for nothing more.
  void abandon(Time now, Session session);
  /// Instead of healed(): all sessions go on with unplanned calls, and heal() is called again when these are over.
  void go_on(Time now);
  void healed(Time now);
  /// All sessions go through the keys once more, from then on. Precondition: finished().
  void read_again(Time at);
  /// Adds a session that only does final reads.
  void add_session(Time now);
  /// The session's reads of its present key do not count as tries.
  void forget_tries(Session session) { positions_[index(session)].tries = 0; }

  [[nodiscard]] bool plans_are_over() const { return plans_over_ == scenario_.workload.sessions; }
  [[nodiscard]] bool reading_finally() const { return reading_finally_; }
  [[nodiscard]] bool finished() const { return ended_ == positions_.size(); }

 private:
  struct Position {
    std::vector<const Call*> calls;  ///< those that have not begun, the next one last
    std::size_t begun = 0;
    std::optional<Time> idle_since;  ///< nothing during a planned call
    Key key = 0;
    int tries = 0;
    bool is_over = false;  ///< its plan
    bool ended = false;
  };

  void take_calls(const Plan& plan);
  /// Null at the end of the session's plan.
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
