#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <optional>

#include "src/simulator/swarm/round_faults.hpp"

namespace clio::run {

/// Moves some of a schedule's crashes to the moments at which they do most harm: just after a node has acknowledged an update, or while it
/// is sending the update to its peers. The moved crashes become part of the run's schedule, so a scenario replays them without this class.
/// Times count from the start of that schedule. A `session` is any number that identifies a client.
class AimedCrashes {
 public:
  /// True if a run of the scenario generates crashes, and aims some of them.
  [[nodiscard]] static bool are_wanted(const Scenario& scenario);

  /// Borrows the first three arguments. Precondition: the runner has the whole generated schedule.
  AimedCrashes(const Scenario& scenario, const Membership& members, FaultRunner& runner, RoundFaults::Due due);

  void update_began(std::size_t session) { updates_[session] = kNobody; }
  /// Call this when the session sends data to the node.
  void requested(std::size_t session, Node node);
  /// Call this when the node sends data to another node.
  void sent_to_peer(Time now, Node node);
  /// Call this when the node sends data to the session.
  void responded(Time now, std::size_t session, Node node);
  /// Call this instead of responded() if the response is known to report a success.
  void acknowledged(Time now, std::size_t session, Node node);
  void update_ended(std::size_t session, bool succeeded);

 private:
  /// A crash that is waiting for an update.
  struct Waiting {
    Fault crash;                        ///< as the schedule has it
    std::optional<std::size_t> number;  ///< its index in the schedule; the early crash has none
    std::size_t messages_until_crash;   ///< 0: it waits for the acknowledgement
  };

  void wait(const Fault& crash, std::optional<std::size_t> number);
  [[nodiscard]] Waiting* due_crash(Time now);
  [[nodiscard]] bool has_crashed() const;
  [[nodiscard]] std::optional<Time> latest_restart(Time at, Node node, const Waiting& waiting) const;
  void strike(Time now, Node node, Waiting& waiting);

  const Scenario& scenario_;
  const Cluster cluster_;
  const Membership& members_;
  FaultRunner& runner_;
  RoundFaults::Due due_;
  Random random_;
  std::deque<Waiting> waiting_;          ///< the early crash, and then the others by time
  std::map<std::size_t, Node> updates_;  ///< for each session with an update in progress, the node that it last sent data to
  Node last_acknowledger_ = kNobody;
  std::size_t updates_until_early_crash_ = 0;
};

}  // namespace clio::run
