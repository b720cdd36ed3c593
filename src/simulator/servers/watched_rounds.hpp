#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/faults/signs.hpp"
#include "src/simulator/runtime/alarm.hpp"
#include "src/simulator/runtime/line_patterns.hpp"
#include "src/simulator/swarm/rounds.hpp"

namespace clio {

/// Observes the servers in a run that is divided into rounds, and records what happens in each round. A round is a period in which only
/// some nodes can communicate (docs/swarm.md). Unless the scenario's schedule already lists the rounds, this class also passes its
/// observations to run::Rounds (the adversary), which uses them to plan the next rounds.
class WatchedRounds {
 public:
  /// Borrows the runtime and the scenario. `leader` is a valid LinePatterns pattern for the log line that announces a new leader. If
  /// `leader` is empty, common phrases are recognised. If it is "none", the leader is inferred from the traffic alone.
  WatchedRounds(Runtime& runtime, const run::Scenario& config, std::string leader);

  /// Call this when the history begins. Borrows `runner`, `changes` and `sessions`. `sessions` may be null.
  void begin(run::FaultRunner& runner, const run::Changes& changes, run::RoundFaults::Due due, CallsOnDemand* sessions);

  // Call these as soon as the servers have started, even before begin().
  /// Returns true if the log line says that the node has become the leader. `written` is the raw line, and `shown` is for display.
  bool logged(run::Node node, const std::string& written, const std::string& shown);
  void syncs(run::Node node, run::Time takes);
  /// Call this when a packet has been delivered. The time in `arrival` is measured from the start of the history.
  void taken(const run::Arrival& arrival);
  /// Call this when the session's client sends data to the node.
  void requested(std::size_t session, run::Node node);
  void call_ended(const EndedCall& ended);
  void change_ended(run::Node node);
  /// Call this when a fault begins or ends. If the fault begins a round, returns the round's number; otherwise returns 0.
  std::size_t announce(const run::Fault& fault, bool begins);

  /// Returns the last node that logged that it is the leader.
  [[nodiscard]] run::Node said_leader() const { return said_leader_; }
  /// Returns the node in `nodes` that most recently logged that it is the leader. If none did, returns the node with the most recent
  /// traffic, because a leader communicates with all other nodes.
  [[nodiscard]] run::Node likely_leader(run::NodeSet nodes) const;
  /// True if a round was in progress at any time after `since`, on the runtime's clock. Implements ClientRunHooks::had_round.
  [[nodiscard]] bool had_round(run::Time since) const { return under_way_ > 0 || last_end_ > since; }
  /// Adds the records of the rounds to the result, and counts the rounds in the result's coverage. Precondition: `result.faults` is set.
  void finish(ClientRunResult& result);
  /// True if the fault is part of a round, so that a report need not list it separately (run::rounds_in_words()). Call this after finish().
  [[nodiscard]] bool tells_of(const run::Fault& fault) const;

 private:
  void find_hubs();
  [[nodiscard]] run::Time now() const { return runtime_.now() - began_; }
  [[nodiscard]] bool is_between_rounds(const run::Fault& round) const;
  void account_for_leader(run::Node node);

  Runtime& runtime_;
  const run::Scenario& config_;
  const std::string leader_pattern_;
  const LinePatterns leader_lines_;
  run::Time began_ = 0;  ///< on the runtime's clock
  std::optional<run::Rounds> adversary_;
  Alarm waking_{runtime_};
  std::deque<Alarm> sync_ends_;  ///< by node
  run::Node said_leader_ = run::kNobody;
  std::vector<run::Node> claimants_;  ///< the nodes that logged that they are the leader, the latest first
  std::deque<run::Node> talkers_;     ///< the senders and receivers of the most recent packets
  run::Coverage heard_;               ///< counts the log lines that announced a leader, in Coverage::leader_lines
  run::Observed observed_;
  bool had_fault_ = false;
  /// For each pair of nodes of the same role, the time of their latest packet. No longer updated once the first fault has begun.
  std::map<std::pair<run::Node, run::Node>, run::Time> last_data_;
  std::vector<run::RoundAccount> accounts_;
  std::size_t under_way_ = 0;
  run::Time last_end_ = 0;  ///< on the runtime's clock
};

}  // namespace clio
