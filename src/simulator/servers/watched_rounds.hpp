#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "src/simulator/clients/client_run.hpp"
#include "src/simulator/run/rounds.hpp"
#include "src/simulator/run/signs.hpp"
#include "src/simulator/runtime/alarm.hpp"
#include "src/simulator/runtime/line_patterns.hpp"

namespace clio {

/// Watches the servers of a run in rounds. It keeps the account of each round, and tells the adversary what happens if there is one. A
/// scenario with rounds in its schedule has none.
class WatchedRounds {
 public:
  /// The runtime and the scenario are borrowed. `leader` is a valid pattern for LinePatterns; empty: the usual words;
  /// "none": only the traffic counts.
  WatchedRounds(Runtime& runtime, const run::Scenario& config, std::string leader);

  /// The history begins now. `sessions` may be null; they, the runner and the changes are borrowed.
  void begin(run::FaultRunner& runner, const run::Changes& changes, run::RoundFaults::Due due, CallsOnDemand* sessions);

  // Call these from the start of the servers on.
  /// The texts are as ServerLog::Watcher gets them. Returns whether the line says that the node has become the leader.
  bool logged(run::Node node, const std::string& written, const std::string& shown);
  void syncs(run::Node node, run::Time takes);
  /// The arrival's time is that of the history.
  void taken(const run::Arrival& arrival);
  void call_ended(const EndedCall& ended);
  void change_ended(run::Node node);
  /// Returns the number of the round that begins, or 0.
  std::size_t announce(const run::Fault& fault, bool begins);

  /// The last node whose log has said that it leads.
  [[nodiscard]] run::Node said_leader() const { return said_leader_; }
  /// The last of these nodes that has said so. If none has, the one with the most recent traffic, because a leader talks to all.
  [[nodiscard]] run::Node likely_leader(run::NodeSet nodes) const;
  /// As ClientRunHooks::had_round.
  [[nodiscard]] bool had_round(run::Time since) const { return under_way_ > 0 || last_end_ > since; }
  /// Adds the accounts to the result, and corrects its count of rounds. The result has its faults.
  void finish(ClientRunResult& result);
  /// After finish(): whether the accounts stand for the fault, so that it needs no line of its own.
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
  run::IdleTraffic traffic_;
  run::FollowedNode followed_;
  run::Node said_leader_ = run::kNobody;
  std::vector<run::Node> claimants_;  ///< each node that has said so, the latest first
  std::deque<run::Node> talkers_;     ///< both ends of the latest packets
  run::Coverage heard_;               ///< only its leader_lines
  run::Observed observed_;
  bool had_fault_ = false;
  std::map<std::pair<run::Node, run::Node>, run::Time> last_data_;  ///< between two nodes of one role, before the first fault
  std::vector<run::RoundAccount> accounts_;
  std::size_t under_way_ = 0;
  run::Time last_end_ = 0;  ///< on the runtime's clock
};

}  // namespace clio
