#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/gaps.hpp"
#include "src/simulator/run/fault_effects.hpp"

namespace clio::run {

// These types are not nested in Coverage, because clang would then consider them not default-constructible.
struct AnsweredShare {
  std::uint64_t asked = 0, answered = 0;

  void add(const AnsweredShare& other) { asked += other.asked, answered += other.answered; }
  friend bool operator==(const AnsweredShare&, const AnsweredShare&) = default;
};

struct NodeCoverage {
  /// The node's operations by kind. An operation is counted for every node that took part in it.
  std::map<std::string, AnsweredShare, std::less<>> operations = {};
  /// `asked` counts the runs in which the node received a request. `answered` counts the runs in which the node served its last request or
  /// a final read.
  AnsweredShare at_end = {};
  std::uint64_t final_reads = 0;  ///< the number of final reads that the node served

  friend bool operator==(const NodeCoverage&, const NodeCoverage&) = default;
};

/// Measures how late updates became visible when the final reads were repeated. Times are measured from when the servers were ready again
/// after the faults. Each time is the maximum over all runs, unless noted otherwise.
struct Lateness {
  std::uint64_t runs = 0;  ///< the number of runs in which the final reads had to be repeated before they returned all updates
  Time needed_us = 0;      ///< the time until all updates were visible
  Time missing_us = 0;     ///< the time until Clio gave up waiting for missing updates
  Time changed_us = 0;     ///< if Clio gave up, the time of the last repeated read that returned something new; 0 if none did
  /// How long Clio kept watching for updates that are applied twice; the minimum over all runs. 0 means that it watched for the full
  /// Scenario::liveness.
  Time watched_us = 0;
  std::set<std::string> unconfirmed = {};  ///< the nodes that served final reads only before the late updates had arrived

  void add(const Lateness& other);
  friend bool operator==(const Lateness&, const Lateness&) = default;
};

/// Counts the code locations (sites) where the `threads` fault can pause a thread, and lists the sites where it did pause one.
struct SiteCoverage {
  std::uint64_t locks = 0, others = 0;  ///< the largest number of lock sites and of other sites on any node
  std::set<std::string> held_locks = {}, held_others = {};

  friend bool operator==(const SiteCoverage&, const SiteCoverage&) = default;
};

// The kinds of system that calibration can detect. They are keys of Coverage::calibration.
inline constexpr const char *kWithLeader = "leader", *kWithoutLeader = "no-leader", *kNodesApart = "nodes-apart",
                            *kOneServer = "one-server";
/// Calibration reports this in addition to kWithoutLeader if nodes of the same role exchange messages. That suggests that the servers are a
/// replicated store rather than an application.
inline constexpr const char* kPeersTalk = "peers-talk";
/// Calibration reports this if the clients' updates kept succeeding, whichever node it stopped.
inline constexpr const char* kUninterrupted = "uninterrupted";

/// Counts what one or more runs have tested (docs/tested.md). A member of type Share holds two counts: a total (`asked`) and a part of that
/// total (`answered`). The coverage of several runs is the sum of their coverages.
struct Coverage {
  template <class Value>
  using ByName = std::map<std::string, Value, std::less<>>;
  using Names = std::vector<std::string>;
  using Share = AnsweredShare;
  using OfNode = NodeCoverage;
  /// The outcome of an operation. `refused` means that the store correctly rejected a request for a lock. Such an operation counts as
  /// having a response, but the node does not count as having served it.
  enum class Outcome : std::uint8_t { none, refused, ok };

  std::uint64_t runs = 0;  ///< 0 means that coverage is unknown, as in the results of earlier versions
  /// The runs in which no update succeeded, except those that failed because the store stayed unavailable after the faults.
  std::uint64_t quiet_runs = 0;
  ByName<Share> operations = {};                ///< by kind of operation; a transaction counts as a single "txn"
  ByName<OfNode> nodes = {};                    ///< empty if it is unknown which nodes responded
  ByName<std::uint64_t> unusable_answers = {};  ///< the responses that the checker cannot interpret, counted by reason
  std::uint64_t unusable_ok = 0;                ///< the number of unusable responses with the status ok; they may hide a violation
  FaultEffects faults = {};
  Time exposed_us = 0;             ///< the time during which faults could occur
  Time slowest_us = 0;             ///< the longest duration that a slow sync was allowed to have in any run
  Share write_after_faults = {};   ///< the runs that tried an update after the faults, and those in which it succeeded
  Share written_keys = {};         ///< all written keys, and those that have a final read
  ByName<Names> final_reads = {};  ///< for one run only: the nodes that served a final read of each written key ("?" if unknown)
  Gaps gaps = {};
  ByName<std::uint64_t> goals = {};         ///< for each "sometimes" assertion of the servers, the number of runs in which it was true
  ByName<std::uint64_t> rules = {};         ///< for each rule about logs, such as --agree, the number of log lines that it checked
  ByName<std::uint64_t> calibration = {};   ///< the number of runs for each detected kind of system (kWithLeader etc.)
  Share leader_named = {};                  ///< the runs with rounds, and those in which a log line announced a leader
  ByName<std::uint64_t> leader_lines = {};  ///< how often each log line (with numbers masked) was treated as announcing a leader
  Share majority_served = {};        ///< the runs that kept a minority partitioned, and those in which the majority accepted an update
  Share rejoined = {};               ///< the runs that checked that every node rejoins the cluster, and those that passed
  Share member_changes = {};         ///< the injected membership changes, and those that succeeded; the others' outcome is unknown
  Share mixed_versions = {};         ///< the runs that test upgrades, and those in which nodes ran different versions
  Share whole_upgrades = {};         ///< the runs that test upgrades, and those in which all nodes reached the newest version
  std::uint64_t simulated_runs = 0;  ///< the number of runs of servers in the simulator
  Share overlaps = {};               ///< the runs whose transactions have timestamps, and those in which two of them overlapped
  /// For each setting, and each entry in the server file's `choices`, the number of runs that used each of its values.
  ByName<ByName<std::uint64_t>> values = {};
  /// For each kind of operation, the runs whose swarm omitted it because the client or the checked models do not support it.
  ByName<std::uint64_t> left_out = {};
  Share logs_heard = {};          ///< the runs whose logs were searched, and those in which a server printed a line
  Share sdk_heard = {};           ///< the runs in which the Antithesis SDK opened its output file, and those in which it wrote a line
  std::uint64_t sdk_cut_off = 0;  ///< how often a process exited in the middle of writing a line to the SDK's file
  ByName<std::uint64_t> sdk_unreadable = {};  ///< counts the complete lines from the SDK that could not be parsed
  ByName<std::uint64_t> unchecked = {};       ///< the number of runs that skipped a check; the key names the check and the reason
  Lateness late = {};
  /// For each `finally` check (a user's command that runs at the end), the runs in which it ran and those in which it succeeded.
  ByName<Share> finally = {};
  ByName<std::uint64_t> fail_on = {};  ///< for each --fail-on pattern, the number of runs whose logs were searched for it
  ByName<SiteCoverage> sites = {};     ///< for the `threads` fault, by role; the key is "server" if there are no roles
  /// Counts the responses that match no rule of the built-in client and do not look like errors. The key is the response.
  ByName<std::uint64_t> unmatched = {};
  /// Records a response that would have matched a rule of the built-in client, but had a different number in one field. The key is that
  /// field's name, and the value is the response.
  ByName<std::string> changed_fields = {};

  /// Counts one operation of a single run. `asked` are the nodes that received the request, and `answering` are those that responded.
  void count(std::string_view kind, Outcome outcome, const Names& asked, const Names& answering, bool final = false);
  /// Records that a single run used the value `its` for the setting. `all` lists the setting's possible values.
  void count_value(const std::string& setting, const Names& all, const std::string& its);
  void count_unusable(const std::string& reason, std::uint64_t times = 1);
  void count_unmatched(const std::string& response, std::uint64_t times = 1);
  void count_leader_line(const std::string& line, std::uint64_t times = 1);
  /// If no node of a role received a client request, removes that role's nodes from `nodes`. Such a role may be a back end that only other
  /// servers contact.
  void drop_unasked_roles(const Cluster& cluster);
  void add(const Coverage& other);
  [[nodiscard]] Share all_operations() const;
  friend bool operator==(const Coverage&, const Coverage&) = default;
};

/// Computes the coverage of a run from its history, but does not fill in `gaps`. `contacts` returns the nodes that took part in an
/// operation, as indices into `nodes`. If `contacts` returns no nodes, the node recorded in the history is used, if there is one.
[[nodiscard]] Coverage coverage_of(const History& history, std::span<const std::string> nodes = {},
                                   const std::function<Contacts(OpId)>& contacts = {});

}  // namespace clio::run
