#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "adapters/lint/gaps.hpp"
#include "src/simulator/faults/fault_effects.hpp"

namespace clio::run {

// AnsweredShare and NodeCoverage are declared outside Coverage, because clang would not consider nested types default-constructible there.
struct AnsweredShare {
  std::uint64_t asked = 0, answered = 0;

  void add(const AnsweredShare& other) { asked += other.asked, answered += other.answered; }
  friend bool operator==(const AnsweredShare&, const AnsweredShare&) = default;
};

struct NodeCoverage {
  /// The node's operations by kind. An operation is counted for every node that took part in it.
  std::map<std::string, AnsweredShare, std::less<>> operations = {};
  /// Shows whether the node was still working at the end of each run. `at_end.asked` counts the runs in which the node received any
  /// request. `at_end.answered` counts the runs in which it responded to the last request that it received, or served a final read.
  AnsweredShare at_end = {};
  std::uint64_t final_reads = 0;  ///< the number of final reads that the node served

  friend bool operator==(const NodeCoverage&, const NodeCoverage&) = default;
};

/// If the final reads miss some updates, Clio repeats the reads. This struct records how long the updates took to appear. Times count from
/// when the servers were ready again after the faults. Each time is the maximum over all runs, unless noted otherwise.
struct Lateness {
  std::uint64_t runs = 0;  ///< the number of runs in which the final reads had to be repeated before they returned all updates
  Time needed_us = 0;      ///< the time until all updates were visible
  Time missing_us = 0;     ///< the time until Clio gave up waiting for missing updates
  Time changed_us = 0;     ///< in runs where Clio gave up, the last time that a repeated read returned something new; 0 if never
  /// How long Clio kept reading (the minimum over all runs). If the store applied an update a second time after this, Clio missed it. The
  /// value is 0 if every run either kept reading for the full time limit (Scenario::liveness) or did not look for repeated updates.
  Time watched_us = 0;
  std::set<std::string> unconfirmed = {};  ///< the nodes that may still be stale: Clio did not read them after the updates appeared

  void add(const Lateness& other);
  friend bool operator==(const Lateness&, const Lateness&) = default;
};

/// Counts the code locations (sites) at which the `threads` fault can pause a thread. The sets list the sites at which it did pause one.
struct SiteCoverage {
  std::uint64_t locks = 0, others = 0;  ///< the number of sites at locks or atomics, and of other sites (the maximum over the nodes)
  std::set<std::string> held_locks = {}, held_others = {};

  friend bool operator==(const SiteCoverage&, const SiteCoverage&) = default;
};

// Before a swarm starts, a few calibration runs detect which kind of system it tests. These kinds are the keys of Coverage::calibration.
inline constexpr const char *kWithLeader = "leader", *kWithoutLeader = "no-leader", *kNodesApart = "nodes-apart",
                            *kOneServer = "one-server";
/// Calibration reports this in addition to kWithoutLeader if nodes of the same role exchange messages. That suggests that the servers are a
/// replicated store rather than an application.
inline constexpr const char* kPeersTalk = "peers-talk";
/// Calibration reports this if stopping a node never interrupted the updates, so that it could not measure how long a failover takes.
inline constexpr const char* kUninterrupted = "uninterrupted";

/// Keys of Coverage::changed_fields that name no field: a read returned a value that no client wrote, a response resembles an
/// acknowledgement or a value in another way, and the response to a read may mean that the key is missing.
inline constexpr const char *kOtherValue = "{value}", *kLikeSuccess = "{success}", *kLikeMissing = "{missing}";
/// The key of Coverage::changed_fields for any other unmatched response that does not look like an error.
inline constexpr const char* kNotAnError = "{result}";
/// The key of Coverage::changed_fields for a response that is too long for the built-in client, unless it is an HTTP error.
inline constexpr const char* kTooLong = "{long}";
/// The key of Coverage::left_out for the reads of missing keys, if the built-in client cannot recognise them.
inline constexpr const char* kMissingKeys = "read of a missing key";
/// The key of Coverage::left_out if the built-in client reads only from the primary.
inline constexpr const char* kOtherReaders = "read at another node than the primary";
/// The key of Coverage::left_out if each built-in client stays at one node.
inline constexpr const char* kMovingClients = "client that moves";
/// With a role's name, the key of Coverage::left_out for a role to which no client has sent a request.
inline constexpr std::string_view kUnaskedRole = "request to ";

/// Counts what one or more runs have tested (docs/tested.md). The coverage of several runs is the sum of their coverages. A Share holds two
/// counts, as in "3 of 10 runs": `asked` is the total (10), and `answered` is the part (3).
struct Coverage {
  template <class Value>
  using ByName = std::map<std::string, Value, std::less<>>;
  using Names = std::vector<std::string>;
  using Share = AnsweredShare;
  using OfNode = NodeCoverage;
  /// The outcome of an operation. `refused` means that the store correctly denied a request for a lock. A refusal counts as answered in
  /// Coverage::operations, but not in NodeCoverage::operations.
  enum class Outcome : std::uint8_t { none, refused, ok };

  std::uint64_t runs = 0;  ///< 0 means that coverage is unknown
  /// The number of runs in which no update succeeded. Runs that failed because the store did not recover from the faults are not counted.
  std::uint64_t quiet_runs = 0;
  ByName<Share> operations = {};                ///< by kind of operation; a transaction counts as a single "txn"
  ByName<OfNode> nodes = {};                    ///< empty if it is unknown which nodes responded
  ByName<std::uint64_t> unusable_answers = {};  ///< the responses that the checker cannot interpret, counted by reason
  std::uint64_t unusable_ok = 0;                ///< the number of unusable responses with the status ok; they may hide a violation
  FaultEffects faults = {};
  Time exposed_us = 0;             ///< the time during which faults could occur
  Time slowest_us = 0;             ///< the longest disk sync delay that any run was allowed to inject (Faults::slow_sync)
  Share write_after_faults = {};   ///< of the runs that tried an update after the faults, how many completed one
  Share written_keys = {};         ///< of the written keys, how many have a final read
  ByName<Names> final_reads = {};  ///< maps each written key to the nodes that served its final reads ("?" if unknown); one run only
  Gaps gaps = {};
  ByName<std::uint64_t> goals = {};         ///< for each "sometimes" assertion of the servers, the number of runs in which it was true
  ByName<std::uint64_t> rules = {};         ///< for each invariant over log lines (LogRules), the number of lines that it checked
  ByName<std::uint64_t> calibration = {};   ///< the number of runs for each detected kind of system (kWithLeader etc.)
  Share leader_named = {};                  ///< of the runs with rounds, how many had a log line that announced a leader
  ByName<std::uint64_t> leader_lines = {};  ///< how often each log line (with numbers masked) was treated as announcing a leader
  Share majority_served = {};               ///< of the runs that kept a minority partitioned, in how many the majority accepted an update
  Share rejoined = {};                      ///< of the runs that checked that every node rejoins the cluster, how many passed
  Share member_changes = {};                ///< of the injected membership changes, how many are known to have succeeded
  Share mixed_versions = {};                ///< of the runs that test upgrades, in how many the nodes ran different versions
  Share whole_upgrades = {};                ///< of the runs that test upgrades, in how many all nodes reached the newest version
  std::uint64_t simulated_runs = 0;         ///< the number of runs of servers in the simulator
  Share overlaps = {};                      ///< of the runs whose transactions have timestamps, how many had concurrent transactions
  /// `values[name][value]` is the number of runs that used this value. `name` is a setting, or one of the server file's `choices`.
  ByName<ByName<std::uint64_t>> values = {};
  /// For each kind of operation, the number of runs in which the swarm omitted it because the client or the models do not support it.
  ByName<std::uint64_t> left_out = {};
  Share logs_heard = {};          ///< of the runs that searched the logs for failures, how many had any log output
  Share sdk_heard = {};           ///< of the runs in which the Antithesis SDK opened its output file, in how many it wrote a line
  std::uint64_t sdk_cut_off = 0;  ///< how often a process exited in the middle of writing a line to the SDK's file
  ByName<std::uint64_t> sdk_unreadable = {};  ///< the number of complete SDK lines that could not be parsed; the key is a sample line
  ByName<std::uint64_t> unchecked = {};       ///< the number of runs that skipped a check; the key names the check and the reason
  Lateness late = {};
  /// For each `finally` check (a user's command that runs at the end): how many runs executed the check, and how many passed it.
  ByName<Share> finally = {};
  ByName<std::uint64_t> fail_on = {};  ///< for each --fail-on pattern, the number of runs whose logs were searched for it
  ByName<SiteCoverage> sites = {};     ///< for the `threads` fault, by role; the key is "server" if there are no roles
  /// Counts the responses that match no rule of the built-in client and do not look like errors. The key is the response.
  ByName<std::uint64_t> unmatched = {};
  /// The built-in client interprets responses by matching them against rules. This holds a response that matched a rule except for the
  /// value of one field, which suggests that the rule is too strict. The key is the field's name, such as "term".
  ByName<std::string> changed_fields = {};

  /// Counts one operation of a single run. `asked` are the nodes that received the request, and `answering` are those that responded.
  void count(std::string_view kind, Outcome outcome, const Names& asked, const Names& answering, bool final = false);
  /// Records which value a single run used for a setting. `its` is that value, and `all` lists the possible values.
  void count_value(const std::string& setting, const Names& all, const std::string& its);
  void count_unusable(const std::string& reason, std::uint64_t times = 1);
  void count_unmatched(const std::string& response, std::uint64_t times = 1);
  void count_leader_line(const std::string& line, std::uint64_t times = 1);
  /// Moves a role from `nodes` to `left_out` if clients contacted none of its nodes, as with a back end that only other servers use.
  void drop_unasked_roles(const Cluster& cluster);
  void add(const Coverage& other);
  [[nodiscard]] Share all_operations() const;
  friend bool operator==(const Coverage&, const Coverage&) = default;
};

/// Computes the coverage of a run from its history, except for `gaps`. `nodes` holds the node names. `contacts` returns the nodes that took
/// part in an operation. If it returns none, the operation is attributed to the node that the history records for it, if any.
[[nodiscard]] Coverage coverage_of(const History& history, std::span<const std::string> nodes = {},
                                   const std::function<Contacts(OpId)>& contacts = {});

}  // namespace clio::run
