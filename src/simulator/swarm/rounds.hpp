#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "src/simulator/faults/signs.hpp"
#include "src/simulator/swarm/round_changes.hpp"
#include "src/simulator/swarm/round_clients.hpp"
#include "src/simulator/swarm/round_faults.hpp"
#include "src/simulator/swarm/round_sides.hpp"

namespace clio::run {

/// An adversary that divides a run into rounds (docs/swarm.md). In each round, only some nodes (the "side") can communicate. A round lasts
/// a limited number of steps, where a step is a received packet or a disk sync. The adversary only adds ordinary faults and operations, so
/// the run can be replayed from a list of those alone. All times are relative to the start of the fault schedule.
class Rounds {
 public:
  struct Hooks {
    RoundFaults::Due due;
    RoundClients::Send send;
    std::function<void(Time at)> wake_at;       ///< must schedule wake() for `at`, replacing any earlier request
    std::function<void(Time faults_end)> over;  ///< called once Rounds will add no more operations or faults
  };

  /// Borrows all arguments except the hooks. Precondition: `scenario.faults.rounds` is set.
  Rounds(const Scenario& scenario, FaultRunner& runner, Hooks hooks, const Changes& changes = kNoChanges);

  void start(Time now);
  void wake(Time now);
  /// Call this when a round begins in which some nodes can communicate.
  void round_began(Time at);
  /// Call this for each packet that a node has received from another. It calls stepped() and leads() as far as the traffic shows them.
  void received(Time now, const Arrival& arrival);
  /// Call this for each step, that is, when the node has received a packet other than a heartbeat, or is about to finish a disk sync.
  void stepped(Time now, Node node, bool is_sync);
  /// Call this when the node has become the leader. `is_logged` is true if the node logged this, and false if only the traffic shows it.
  void leads(Time now, Node node, bool is_logged);
  /// Call this when the session's client sends data to the node.
  void requested(Time now, std::size_t session, Node node);
  /// Call this when a client's operation has ended. `heard` are the nodes that responded to it.
  void call_ended(Time now, const Call& call, bool succeeded, NodeSet heard);
  /// Call this when the command that adds or removes the node has finished.
  void change_ended(Time now, Node node);

 private:
  using Phase = void (Rounds::*)(Time now);
  /// The event that the current phase is waiting for; see wait().
  enum class Awaited : std::uint8_t {
    nothing,
    first_vote,    ///< a disk sync by the first candidate (`head_start_`), as a sign that it has voted for itself
    election,      ///< a new leader within the side, or the round's last step
    steps,         ///< the round's last step
    updates,       ///< successful updates in a round without faults
    new_leader,    ///< during the tour (see `tour_`): the election of the next leader
    reads,         ///< during the tour: the reads of all keys
    change_taken,  ///< a sign that a membership change has reached the leader: the leader syncs its disk, or the command ends
    change_ended,
    request,    ///< the round's single operation is sent to a node
    operation,  ///< that operation ends, or takes its last step before it is interrupted
  };
  /// How the next side is chosen.
  enum class NextSide : std::uint8_t {
    usual,
    new_followers,  ///< the new leader, with few of the nodes that voted for it
    missed_update   ///< without the leader, and with as few of its followers as possible
  };
  /// The operation of a round that has only one (round_operations.cpp).
  struct SingleOperation {
    std::optional<Call> call;    ///< nullopt if all sessions were busy
    Node node = kNobody;         ///< that received the request
    std::size_t steps_left = 0;  ///< until it is interrupted; 0 if it may finish
  };
  struct StepCounts {
    std::size_t messages = 0, syncs = 0;
  };
  struct Progress {
    std::size_t rounds = 0;
    std::size_t rounds_without_update = 0;
    std::size_t failed_calm_rounds = 0;  ///< the number of consecutive rounds without faults in which no update succeeded
  };
  /// Counts what happens in a calm round, which is a round without faults.
  struct Calm {
    std::size_t updates = 0;
    StepCounts steps;  ///< counted from the round's first successful update
  };
  /// The parameters and state of the current round. open_links() generates them anew for each round.
  struct Round {
    bool ends_in_crash = false, ends_at_update = false;
    bool has_load = false;  ///< clients send requests continuously once there is a leader
    std::size_t steps_after_election = 0;
    Time idle_timeout = 0;  ///< the round ends after this long without a step

    std::size_t steps_left = 0;
    std::size_t extra_steps_left = 0;  ///< how many steps the round may run past its end, to crash a node during a disk sync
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

  // The phases of a round with a single operation.
  void prepare_operation(Time now);
  void send_operation(Time now);
  void connect_operation(Time now);
  void interrupt_operation(Time now);

  void recover(Time now);
  void begin_calm_round(Time now);
  void end_calm_round(Time now);

  void begin_tour(Time now);
  void read_on_tour(Time now);
  void catch_up_on_tour(Time now);
  void give_head_start_on_tour(Time now);
  void elect_on_tour(Time now);

  void finish(Time now);

  [[nodiscard]] NodeSet draw_side();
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

  // Observations of the run.
  RoundChanges::Leaders leaders_;
  bool are_leaders_logged_ = false;
  Time round_began_ = 0;
  FollowedNode followed_;
  IdleTraffic traffic_;
  Node last_stepped_ = kNobody;
  Calm calm_;
  std::optional<StepCounts> commit_steps_;  ///< how many steps a bare majority needs for one commit; estimated in a calm round

  // The adversary's choices.
  NodeSet side_;  ///< the nodes that can communicate; keeps its value between rounds, and is never empty
  bool must_side_serve_ = false;
  NextSide next_side_ = NextSide::usual;
  Node head_start_ = kNobody;  ///< the node that runs before the others, so that it becomes the first candidate
  Node changing_ = kNobody;    ///< the node whose addition or removal is being awaited
  Round round_;
  SingleOperation operation_;
  NodeSet interrupted_side_;  ///< the side of the last interrupted update
  /// The tour at the end of a run makes each node the leader in turn. This vector lists the nodes that are still to be made leader, in
  /// reverse order. A node appears once for each attempt.
  std::vector<Node> tour_;
};

}  // namespace clio::run
