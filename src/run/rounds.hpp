#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "src/run/round_changes.hpp"
#include "src/run/round_clients.hpp"
#include "src/run/round_faults.hpp"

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
  /// A node has become the leader. It `is_said` by its log, or else guessed from the traffic.
  void leads(Time now, Node node, bool is_said);
  /// As RoundClients::ended().
  void call_ended(Time now, const Call& call, bool succeeded, NodeSet heard);
  /// The command that adds or removes the node has ended.
  void change_ended(Time now, Node node);

 private:
  using Phase = void (Rounds::*)(Time now);
  struct Steps {
    std::size_t messages = 0, syncs = 0;
  };
  /// What ends the present wait early.
  enum class Awaited : std::uint8_t { nothing, solo_sync, election, steps, updates, new_leader, reads, change_taken, change_ended };

  void wait(Time now, Time length, Phase then, Awaited awaited = Awaited::nothing);
  void go_on(Time now);
  void end_round(Time now);
  void note_served();

  void next_round(Time now);
  void play_calmly(Time now);
  void end_calm_round(Time now);
  void strike(Time now);
  void burst(Time now);
  void change_while_cut(Time now);
  void choose_side(Time now);
  void let_solo_stand(Time now);
  void open_links(Time now);
  void choose_length(Time now);
  void count_steps(Time now, std::size_t steps);
  void open_one_more(Time now);
  void change_in_round(Time now);
  void finish(Time now);

  void read_on_tour(Time now);
  void catch_up_on_tour(Time now);
  void next_on_tour(Time now);
  void elect_on_tour(Time now);

  [[nodiscard]] bool change_members(Time now);
  void cut(Time now);
  void run_only(Time now, NodeSet nodes);
  void open_to_all(Time now);
  [[nodiscard]] NodeSet majorities(bool too_few, Node with, Node without, NodeSet no_members, NodeSet avoided = {});
  [[nodiscard]] std::optional<NodeSet> side_after_change(Time now);
  [[nodiscard]] std::size_t some_steps(std::size_t least, std::size_t most);
  [[nodiscard]] std::size_t steps_of_commit() const;
  [[nodiscard]] std::size_t steps_max() const;
  [[nodiscard]] bool is_led() const;

  const Scenario& scenario_;
  const RoundOdds odds_;
  const Cluster cluster_;
  const Hooks hooks_;
  Random random_;
  RoundFaults faults_;
  RoundClients clients_;
  RoundChanges changes_;

  Phase next_ = nullptr;  ///< null before the start and after the end
  Awaited awaited_ = Awaited::nothing;

  // What the run has shown.
  Node leader_ = kNobody;
  NodeSet have_led_;  ///< and may still believe that they do
  bool leaders_speak_ = false;
  Node last_stepped_ = kNobody;
  std::optional<Steps> commit_;  ///< among a bare majority
  std::size_t played_ = 0, without_update_ = 0, failed_calm_rounds_ = 0;
  NodeSet unrivalled_;        ///< the side of the last update, until a side without its nodes has had its turn
  bool has_changed_ = false;  ///< the members, since the last side was chosen

  // The present round.
  Node changing_ = kNobody;  ///< the node of the change that is awaited
  bool must_serve_ = false, has_served_ = false;
  NodeSet side_;
  Node solo_ = kNobody;  ///< runs alone at first
  std::size_t steps_left_ = 0, steps_after_election_ = 0, steps_to_release_ = 0;
  std::size_t steps_to_sync_ = 0;  ///< so many more may come, so that the crash meets a sync
  Steps calm_steps_;
  std::size_t calm_updates_ = 0;
  bool works_ = false, ends_at_update_ = false, ends_in_crash_ = false, has_elected_ = false;
  Time opened_ = 0;    ///< its last link
  Time patience_ = 0;  ///< the round ends after so long without a step

  std::vector<Node> to_tour_;  ///< the next one last; a node stands there once for each try
};

}  // namespace clio::run
