#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "src/simulator/run/round_changes.hpp"
#include "src/simulator/run/round_clients.hpp"
#include "src/simulator/run/round_faults.hpp"
#include "src/simulator/run/round_sides.hpp"

namespace clio::run {

/// The adversary that plays a run in rounds (docs/swarm.md). It adds ordinary faults and calls to the run, so a scenario that lists them
/// needs no adversary. All times are those of the schedule.
class Rounds {
 public:
  struct Hooks {
    RoundFaults::Due due;
    RoundClients::Send send;
    std::function<void(Time at)> wake_at;       ///< call wake() then, instead of when it was last asked for
    std::function<void(Time faults_end)> over;  ///< no further call or fault comes
  };

  /// It borrows all but the hooks. Precondition: the scenario's faults have rounds.
  Rounds(const Scenario& scenario, FaultRunner& runner, Hooks hooks, const Changes& changes = kNoChanges);

  void start(Time now);
  void wake(Time now);
  /// A node has got a packet that is no heartbeat, or is about to end a sync.
  void stepped(Time now, Node node, bool is_sync);
  /// A node has become the leader. Its log says so, or else that is a guess from the traffic.
  void leads(Time now, Node node, bool is_logged);
  /// As RoundClients::ended().
  void call_ended(Time now, const Call& call, bool succeeded, NodeSet heard);
  /// The command that adds or removes the node has ended.
  void change_ended(Time now, Node node);

 private:
  using Phase = void (Rounds::*)(Time now);
  /// What ends a wait before its timeout.
  enum class Awaited : std::uint8_t {
    nothing,
    first_vote,    ///< a sync of the node with the head start
    election,      ///< a new leader within the side, or the round's last step
    steps,         ///< the round's last step
    updates,       ///< of a calm round
    new_leader,    ///< on the tour
    reads,         ///< on the tour
    change_taken,  ///< a sync of the leader, or the end of the command
    change_ended,
  };
  struct StepCounts {
    std::size_t messages = 0, syncs = 0;
  };
  struct Progress {
    std::size_t rounds = 0;
    std::size_t rounds_without_update = 0;
    std::size_t failed_calm_rounds = 0;  ///< in a row
  };
  /// What a calm round has seen.
  struct Calm {
    std::size_t updates = 0;
    StepCounts steps;  ///< since its first update
  };
  /// The present round. It is drawn anew when the links open.
  struct Round {
    bool ends_in_crash = false, ends_at_update = false;
    bool has_load = false;  ///< clients keep asking once there is a leader
    std::size_t steps_after_election = 0;
    Time idle_timeout = 0;  ///< the round ends after so long without a step

    std::size_t steps_left = 0;
    std::size_t extra_steps_left = 0;  ///< the last step is put off so often, until it is a sync that the crash can meet
    std::size_t steps_until_late_link = 0;
    Time last_link_opened = 0;
    bool has_elected = false, has_served = false;
  };

  void wait(Time now, Time timeout, Phase then, Awaited awaited = Awaited::nothing);
  void run_next_phase(Time now);
  void assert_invariants() const;

  // The phases of a round, in their order.
  void next_round(Time now);
  void crash_nodes(Time now);
  void ask_while_cut(Time now);
  void change_while_cut(Time now);
  void choose_side(Time now);
  void await_first_vote(Time now);
  void open_links(Time now);
  void open_late_link(Time now);
  void end_round(Time now);
  void change_within_side(Time now);

  void begin_calm_round(Time now);
  void end_calm_round(Time now);

  void begin_tour(Time now);
  void read_on_tour(Time now);
  void catch_up_on_tour(Time now);
  void give_head_start_on_tour(Time now);
  void elect_on_tour(Time now);

  void finish(Time now);

  [[nodiscard]] std::optional<NodeSet> side_that_must_serve(Time now);
  void draw_round(Time now);
  void await_steps(Time now, std::size_t steps);
  [[nodiscard]] bool ask_for_change(Time now);
  void cut_all_links(Time now);
  void run_only(Time now, NodeSet nodes);
  void open_all_links(Time now);
  [[nodiscard]] std::size_t draw_steps(std::size_t least, std::size_t most);
  [[nodiscard]] std::size_t steps_of_commit() const;
  [[nodiscard]] std::size_t steps_of_usual_round() const;
  [[nodiscard]] bool counts_steps() const { return awaited_ == Awaited::steps || awaited_ == Awaited::election; }
  [[nodiscard]] bool side_has_leader() const;

  const Scenario& scenario_;
  const RoundOdds odds_;
  const Cluster cluster_;
  const Hooks hooks_;
  Random random_;
  RoundFaults faults_;
  RoundClients clients_;
  RoundChanges changes_;
  RoundSides sides_;

  Phase next_phase_ = nullptr;  ///< null before the start, during a phase, and after the end
  Awaited awaited_ = Awaited::nothing;
  bool is_over_ = false;
  Progress progress_;

  // What the run has shown.
  RoundChanges::Leaders leaders_;
  bool are_leaders_logged_ = false;
  Node last_stepped_ = kNobody;
  Calm calm_;
  std::optional<StepCounts> commit_steps_;  ///< among a bare majority; nothing until a calm round has measured them

  // What the adversary has chosen.
  NodeSet side_;  ///< never empty; while all links are cut, that of the last round
  bool must_side_serve_ = false;
  bool changes_followers_ = false;  ///< the next side has the new leader, and few of its voters
  Node head_start_ = kNobody;       ///< the node that runs alone at first
  Node changing_ = kNobody;         ///< the node of the change that is awaited
  Round round_;
  std::vector<Node> tour_;  ///< the next node last; a node stands there once for each try
};

}  // namespace clio::run
